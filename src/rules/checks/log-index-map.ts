import type { LogIndex } from "../../raft/index.ts";
import type { ClusterTracker } from "./cluster-tracker.ts";

/** Holds what a check knows about each entry. It forgets an entry when `ClusterTracker` does. */
export class LogIndexMap<Value> {
  readonly #tracker: Pick<ClusterTracker, "forgotten">;
  readonly #values: (Value | undefined)[] = [];
  /** The index before the first value. */
  #start: LogIndex = 0;

  constructor(tracker: Pick<ClusterTracker, "forgotten">) {
    this.#tracker = tracker;
  }

  get(index: LogIndex): Value | undefined {
    return this.#values[index - this.#start];
  }

  set(index: LogIndex, value: Value): void {
    const { forgotten } = this.#tracker;
    if (index <= forgotten) return;
    if (forgotten > this.#start) {
      this.#values.splice(0, forgotten - this.#start);
      this.#start = forgotten;
    }
    this.#values[index - this.#start] = value;
  }
}
