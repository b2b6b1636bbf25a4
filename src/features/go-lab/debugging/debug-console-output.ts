/** A Raft may print thousands of lines in a moment, and a console chokes on them. It gets this much at a time. */
const maxCharacters = 50_000;
const flushMillis = 250;

/** Passes on what the program prints. Each run of the seed prints the same, so only the first one is heard. */
export class DebugConsoleOutput {
  readonly #show: (text: string) => void;
  readonly #printNotice: (sentence: string) => void;
  /** How many characters of the seed's output have been passed on. */
  #forwarded = 0;
  #waiting = "";
  #timer: NodeJS.Timeout | undefined;

  constructor(show: (text: string) => void, printNotice: (sentence: string) => void) {
    [this.#show, this.#printNotice] = [show, printNotice];
  }

  /** Takes the output of one run. After a value was set by hand, all that the run prints is new. */
  listenerFor(isAltered: () => boolean): (text: string) => void {
    let offset = 0;
    return (text) => {
      this.#waiting += isAltered() ? text : text.slice(Math.max(this.#forwarded - offset, 0));
      offset += text.length;
      if (!isAltered()) this.#forwarded = Math.max(this.#forwarded, offset);
      if (this.#waiting !== "") this.#timer ??= setTimeout(() => this.flush(), flushMillis);
    };
  }

  flush(): void {
    clearTimeout(this.#timer);
    const text = this.#waiting;
    [this.#timer, this.#waiting] = [undefined, ""];
    const from =
      text.length > maxCharacters ? text.indexOf("\n", text.length - maxCharacters) + 1 : 0;
    if (from > 0) {
      const lines = (text.slice(0, from).split("\n").length - 1).toLocaleString("en-US");
      this.#printNotice(
        `The test prints too fast for this console. Lines left out here: ${lines}.`,
      );
    }
    if (from < text.length) this.#show(text.slice(from));
  }
}
