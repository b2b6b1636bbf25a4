import type { Millis } from "../../raft/index.ts";
import type {
  ClusterView,
  Replacement,
  ReplacementTracker,
  TraceEvent,
} from "../../trace/index.ts";
import { firstIndexAfter, SlidingList } from "./sliding-list.ts";

/** A replacement, and when its fate became certain. */
export interface DatedReplacement extends Replacement {
  /** The first moment at which it is certain. */
  readonly seq: number;
  readonly time: Millis;
}

/** Remembers which commands were replaced, for the part of the trace that is kept. */
export class ReplacementHistory {
  readonly #tracker: ReplacementTracker;
  readonly #found: SlidingList<DatedReplacement>;

  constructor(replacements: ReplacementTracker, found: readonly DatedReplacement[] = []) {
    this.#tracker = replacements;
    this.#found = new SlidingList(found);
  }

  /** What `upTo` needs to continue from the present moment. */
  cut(): ReplacementTracker {
    return this.#tracker.copy();
  }

  /** A copy as it was at the moment `seq`, at which `cut` was made. */
  upTo(seq: number, cut: ReplacementTracker): ReplacementHistory {
    return new ReplacementHistory(cut.copy(), this.between(0, seq));
  }

  take(event: TraceEvent, before: ClusterView, after: ClusterView): void {
    for (const replacement of this.#tracker.take(event, before, after)) {
      this.#found.push({ ...replacement, seq: event.seq + 1, time: event.time });
    }
  }

  /** The replacements that the events between two moments have decided. */
  between(from: number, to: number): readonly DatedReplacement[] {
    return this.#found.items.slice(this.#countUpTo(from), this.#countUpTo(to));
  }

  forgetBefore(seq: number): void {
    this.#found.forgetFirst(this.#countUpTo(seq));
  }

  #countUpTo(moment: number): number {
    return firstIndexAfter(this.#found.items, ({ seq }) => seq > moment);
  }
}
