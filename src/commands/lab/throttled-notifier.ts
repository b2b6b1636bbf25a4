type Severity = "warning" | "error";

/** Shows one notification: the first text, and how many more texts there are. */
export type ShowNotification = (severity: Severity, text: string, more: number) => void;

/** Texts that come within this time are shown together: a start may find a problem at every node. */
const batchWindowMillis = 300;

/** The minimum time from one notification to the next of the same severity. */
export const minNotificationGapMillis = 10_000;

/**
 * Tells the user what happens in a cluster, without flooding them. Texts that come soon after a
 * notification wait and are gathered into the next one. The output shows every text.
 */
export class ThrottledNotifier {
  readonly #warnings: Queue;
  readonly #errors: Queue;

  constructor(show: ShowNotification) {
    this.#warnings = new Queue((text, more) => show("warning", text, more));
    this.#errors = new Queue((text, more) => show("error", text, more));
  }

  notify(severity: Severity, text: string): void {
    (severity === "error" ? this.#errors : this.#warnings).add(text);
  }

  /** Drops the texts that wait to be shown. */
  clear(): void {
    this.#warnings.clear();
    this.#errors.clear();
  }
}

class Queue {
  readonly #show: (text: string, more: number) => void;
  #texts: string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(show: (text: string, more: number) => void) {
    this.#show = show;
  }

  add(text: string): void {
    this.#texts.push(text);
    this.#timer ??= this.#showAfter(batchWindowMillis);
  }

  clear(): void {
    this.#texts = [];
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #showAfter(millis: number): ReturnType<typeof setTimeout> {
    return setTimeout(() => {
      this.#timer = undefined;
      const [first, ...others] = this.#texts;
      if (first === undefined) return;
      this.#texts = [];
      this.#timer = this.#showAfter(minNotificationGapMillis);
      this.#show(first, others.length);
    }, millis);
  }
}
