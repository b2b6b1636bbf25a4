import type { Member } from "../../cluster/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { excerptOf, type Excerpt } from "./excerpt.ts";
import { History } from "./history.ts";

/**
 * Holds about the newest `keep` events, for a source that learns only at the end which of them are worth
 * showing. A short run costs only an array.
 */
export class NewestEvents {
  readonly #keep: number;
  #buffer: TraceEvent[] = [];
  #history: History | undefined;

  constructor(keep: number) {
    this.#keep = keep;
  }

  take(event: TraceEvent): void {
    if (this.#history === undefined && this.#buffer.length < this.#keep) {
      this.#buffer.push(event);
      return;
    }
    if (this.#history === undefined) {
      this.#history = new History({ keep: this.#keep });
      for (const each of this.#buffer) this.#history.take(each);
      this.#buffer = [];
    }
    this.#history.take(event);
  }

  /** The events that are held. `members` are those before event 0. */
  excerpt(members: readonly Member[]): Pick<Excerpt, "events" | "members"> & Partial<Excerpt> {
    if (this.#history === undefined) return { members, events: this.#buffer };
    return excerptOf(this.#history, this.#history.start.seq, members);
  }
}
