import type { Terminal } from "../terminal.ts";

/** A file or a pipe gets a line of progress at most once in this time. */
const restMillis = 5000;

/** Shows on stderr how far long work has come. On a screen, each line replaces the one before it. */
export class ProgressLine {
  readonly #terminal: Terminal;
  #isShown = false;
  #last = performance.now();

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
  }

  show(text: string): void {
    const { err, isErrOnScreen = false } = this.#terminal;
    if (isErrOnScreen) {
      err(`\r${text}\u001B[K`);
      this.#isShown = true;
    } else if (performance.now() - this.#last >= restMillis) {
      err(`${text}\n`);
      this.#last = performance.now();
    }
  }

  /** Call this before anything else is printed. */
  clear(): void {
    if (this.#isShown) this.#terminal.err("\r\u001B[K");
    this.#isShown = false;
  }
}
