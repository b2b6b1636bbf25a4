/**
 * Holds back the errors of the Go compiler, which Go prints below a line such as `# 6.5840/raft`. The
 * cause may be the code that the recorder adds to the lab's files. Then the tests run again without the
 * recorder, and nobody needs to see the errors.
 */
export class BuildErrorBuffer {
  readonly #onOutput: (text: string) => void;
  #held = "";
  /** Go prints its verdict after the errors, but to another pipe. On a busy computer, we may read it first. */
  #verdict = "";
  /**
   * True once the tests have begun to print. A later line that looks like a compiler error comes
   * from the tests.
   */
  #hasBegun = false;

  constructor(onOutput: (text: string) => void) {
    this.#onOutput = onOutput;
  }

  /** The errors held back; empty if the build succeeded. */
  get text(): string {
    return this.#held;
  }

  take(text: string): void {
    const isVerdict = text.startsWith("FAIL\t") && text.endsWith(" failed]\n");
    if (isVerdict && this.#held === "" && !this.#hasBegun) {
      this.#verdict += text;
      return;
    }
    const begin = this.#held === "" ? /^# \S/m.exec(text)?.index : 0;
    const before = text.slice(0, begin);
    // Before it builds, Go may print that it downloads packages.
    this.#hasBegun ||= before.split("\n").some((line) => line !== "" && !line.startsWith("go: "));
    if (begin === undefined || this.#hasBegun) return this.#onOutput(text);
    if (begin > 0) this.#onOutput(text.slice(0, begin));
    this.#held += text.slice(begin);
  }

  /** Prints the errors after all, for example if the student's own code has caused them. */
  flush(): void {
    const text = this.#held + this.#verdict;
    if (text !== "") this.#onOutput(text);
  }
}
