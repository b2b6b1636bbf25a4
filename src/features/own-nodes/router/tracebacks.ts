/** The first line of an uncaught error in Python, Java, Rust, Ruby or a handler in Go. */
const beginning =
  /Traceback \(most recent call last\)|^Exception in thread "|^thread .{1,200} panicked at|terminated with exception|http: panic serving/;

/** Our own cuts and crashes cause these errors, and a right program may print them. */
const ofNetwork = /BrokenPipe|connect|RpcError|URLError|HTTPError|Timeout|timed out/i;

/** A process that dies of its error has ended by then, and gets another warning. */
const livesOnMillis = 2000;

const maxLines = 12;

type TracebackListener = (lines: readonly string[], isAfterTrial: boolean) => void;

/** Watches what one process prints for the first error that it survives. One that we may have caused hides no other. */
export class TracebackDetector {
  readonly #report: TracebackListener;
  readonly #mayBeOurFault: () => boolean;
  #isAfterTrial = false;
  #lines: string[] = [];
  /** Python names the error below its frames, and the other languages above them. */
  #state: "waiting" | "python" | "other" | "complete" = "waiting";
  #timer: NodeJS.Timeout | undefined;

  constructor(report: TracebackListener, mayBeOurFault: () => boolean) {
    this.#report = report;
    this.#mayBeOurFault = mayBeOurFault;
  }

  add(line: string): void {
    if (this.#state === "complete") return;
    if (this.#state === "waiting") {
      if (!beginning.test(line)) return;
      this.#state = line.includes("Traceback") ? "python" : "other";
      this.#lines = [line];
      this.#isAfterTrial = this.#mayBeOurFault();
      if (this.#state === "other" && ofNetwork.test(line)) return this.forget();
      this.#timer = setTimeout(() => this.flush(), livesOnMillis);
      return;
    }
    if (this.#lines.push(line) > maxLines) this.#lines.shift();
    if (this.#state === "other") {
      if (this.#lines.length >= maxLines / 2) this.#state = "complete";
    } else if (/^[\w.]{1,200}(?::|$)/.test(line)) {
      if (ofNetwork.test(line)) this.forget();
      else this.#state = "complete";
    }
  }

  /** Tells of the error now, if one was printed. */
  flush(): void {
    clearTimeout(this.#timer);
    const lines = this.#lines.splice(0);
    if (lines.length === 0) return;
    this.#state = this.#isAfterTrial ? "waiting" : "complete";
    this.#report(lines, this.#isAfterTrial);
  }

  forget(): void {
    clearTimeout(this.#timer);
    this.#lines = [];
    this.#state = "waiting";
  }
}
