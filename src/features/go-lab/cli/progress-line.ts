import type { Terminal } from "../../../hosts/cli/terminal.ts";

/** A file or a pipe gets a line of progress at most once in this time. */
const restMillis = 5000;

/** A line that wraps would take two rows, so that too few rows are erased. The terminal cuts it instead. */
const [wrapOff, wrapOn] = ["\u001B[?7l", "\u001B[?7h"];

/** Shows on stderr how far long work has come. On a screen, new lines replace the ones before them. */
export class ProgressLine {
  readonly #terminal: Terminal;
  #rows = 0;
  #last = performance.now();

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
  }

  show(...lines: readonly string[]): void {
    const { err, isErrOnScreen = false } = this.#terminal;
    const text = lines.join("\n");
    if (isErrOnScreen) {
      const isBlock = Math.max(lines.length, this.#rows) > 1;
      err(isBlock ? `${this.#erasing}${wrapOff}${text}${wrapOn}` : `\r${text}\u001B[K`);
      this.#rows = lines.length;
    } else if (performance.now() - this.#last >= restMillis) {
      err(`${text}\n`);
      this.#last = performance.now();
    }
  }

  /** Call this before anything else is printed. */
  clear(): void {
    if (this.#rows > 0) this.#terminal.err(this.#erasing);
    this.#rows = 0;
  }

  get #erasing(): string {
    return `\r\u001B[K${"\u001B[A\u001B[K".repeat(Math.max(0, this.#rows - 1))}`;
  }
}
