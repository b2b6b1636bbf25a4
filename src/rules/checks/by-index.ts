import type { LogIndex } from "../../raft/index.ts";
import type { Seen } from "./seen.ts";

/** Holds what a check knows about each entry. It forgets an entry when `Seen` does. */
export class ByIndex<Value> {
  readonly #seen: Pick<Seen, "forgotten">;
  readonly #values: (Value | undefined)[] = [];
  /** The index before the first value. */
  #start: LogIndex = 0;

  constructor(seen: Pick<Seen, "forgotten">) {
    this.#seen = seen;
  }

  get(index: LogIndex): Value | undefined {
    return this.#values[index - this.#start];
  }

  set(index: LogIndex, value: Value): void {
    const { forgotten } = this.#seen;
    if (index <= forgotten) return;
    if (forgotten > this.#start) {
      this.#values.splice(0, forgotten - this.#start);
      this.#start = forgotten;
    }
    this.#values[index - this.#start] = value;
  }
}
