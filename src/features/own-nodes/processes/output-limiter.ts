/** A longer line is cut. */
export const maxPrintedLineBytes = 2000;

/** A node may print this many lines at once, and then `linesPerSecond`. */
const burstLines = 1000;
const linesPerSecond = 200;
const lastLinesKept = 12;
const stackLinesKept = 100;

/** A blank line, or a frame of a stack in Java or JavaScript. The error stands above many of those. */
const tellsNothing = /^\s{0,80}$|^\s{1,8}at /;

/** The lines that one process prints. It passes them on within a limit, and remembers the last ones. */
export class ProcessOutputLimiter {
  readonly #pass: (line: string) => void;
  readonly #last: string[] = [];
  readonly #tail: string[] = [];
  #allowance = burstLines;
  #countedAt = performance.now();
  #leftOut = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(pass: (line: string) => void) {
    this.#pass = pass;
  }

  /** The last lines that say something, also those that were left out. */
  get last(): readonly string[] {
    return this.#last.map(withoutColours);
  }

  /** Enough of the last lines to hold a stack, with its frames. */
  get tail(): readonly string[] {
    return this.#tail.map(withoutColours);
  }

  add(text: string, isCut: boolean): void {
    const line = isCut ? `${text}… (the rest of this line is left out)` : text;
    if (!tellsNothing.test(line) && this.#last.push(line) > lastLinesKept) this.#last.shift();
    if (this.#tail.push(line) > stackLinesKept) this.#tail.shift();
    const now = performance.now();
    const earned = ((now - this.#countedAt) * linesPerSecond) / 1000;
    this.#allowance = Math.min(burstLines, this.#allowance + earned);
    this.#countedAt = now;
    if (this.#leftOut === 0 && this.#allowance >= 1) {
      this.#allowance--;
      this.#pass(withoutColours(line));
    } else if (this.#leftOut++ === 0) this.#timer = setTimeout(() => this.endGap(), 1000);
  }

  /** Says how many lines were left out, if any were. */
  endGap(): void {
    clearTimeout(this.#timer);
    const count = this.#leftOut;
    this.#leftOut = 0;
    if (count === 0) return;
    const lines = count === 1 ? "1 line is" : `${count} lines are`;
    this.#pass(`… ${lines} left out here: the node prints more than ${linesPerSecond} a second.`);
  }
}

function withoutColours(line: string): string {
  // oxlint-disable-next-line no-control-regex -- a terminal's colours begin with the escape character
  return line.replaceAll(/\u001b\[[\d;]{0,30}[A-Za-z]/g, "");
}
