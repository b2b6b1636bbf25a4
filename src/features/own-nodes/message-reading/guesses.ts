import type { RequestKind } from "./message-kind.ts";

/** What we have taken the messages of one name for. A call has the same name for its request and its reply. */
export interface MessageGuess {
  readonly name: string;
  readonly kind: RequestKind | `${RequestKind}Reply` | "other";
  readonly count: number;
  /** True if the student has said what the message is. */
  readonly isCorrected: boolean;
}

/** Further names are counted together. A program may put a key or an id into each name. */
const maxNames = 60;

/** Counts the messages by their names and kinds. */
export class MessageGuessCounter {
  readonly #guesses = new Map<
    string,
    { -readonly [Key in keyof MessageGuess]: MessageGuess[Key] }
  >();

  get list(): readonly MessageGuess[] {
    return [...this.#guesses.values()].map((guess) => ({ ...guess }));
  }

  /** Whether a request has had this name, perhaps with a type from its fields. */
  hasRequest(own: string): boolean {
    return [...this.#guesses.values()].some(({ name, kind }) => {
      return kind !== "other" && !kind.endsWith("Reply") && `${name} `.startsWith(`${own} `);
    });
  }

  /** The requests of this name were of another kind, and so were the replies that are named after them. */
  revise(request: string, before: RequestKind, kind: RequestKind): void {
    for (const [key, guess] of Array.from(this.#guesses)) {
      const isReply = guess.kind === `${before}Reply` && guess.name.startsWith(request);
      if (before === kind || !(isReply || key === `${before} ${request}`)) continue;
      this.#guesses.delete(key);
      this.count(guess.name, isReply ? `${kind}Reply` : kind, guess.isCorrected, guess.count);
    }
  }

  count(own: string, kind: MessageGuess["kind"], isCorrected: boolean, times = 1): void {
    const isKept = this.#guesses.size < maxNames || this.#guesses.has(`${kind} ${own}`);
    const name = isKept ? own : "…";
    const guess = this.#guesses.get(`${kind} ${name}`) ?? { name, kind, count: 0, isCorrected };
    guess.count += times;
    this.#guesses.set(`${kind} ${name}`, guess);
  }
}
