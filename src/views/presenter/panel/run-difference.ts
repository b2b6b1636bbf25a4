import type { History } from "../../../run/history/index.ts";
import { isSameHappening, type TraceEvent } from "../../../trace/index.ts";

/** The first event that is different in two runs. */
export interface RunDifference {
  readonly here: TraceEvent;
  /** What happened in the other run instead. */
  readonly there: TraceEvent;
}

/** How many events are compared in one go, so that a long run does not block the host. */
const batchSize = 1000;

/**
 * Finds where two runs first differ. Up to the moment `from`, they were the same run.
 *
 * Both runs may still go on. Events that only one of them has reached do not count as a difference.
 */
export class DifferenceSearch {
  readonly #here: EventCursor;
  readonly #there: EventCursor;
  #found: RunDifference | undefined;

  constructor(here: History, there: History, from: number) {
    const start = Math.max(from, here.start.seq, there.start.seq);
    this.#here = new EventCursor(here, start);
    this.#there = new EventCursor(there, start);
  }

  /** Compares some more events. Undefined while no difference is found. */
  compareNextBatch(): RunDifference | undefined {
    for (let i = 0; i < batchSize && this.#found === undefined; i++) {
      const [here, there] = [this.#here.peek(), this.#there.peek()];
      if (here === undefined || there === undefined) return undefined;
      if (isSameHappening(here, there)) {
        this.#here.advance();
        this.#there.advance();
      } else this.#found = { here, there };
    }
    return this.#found;
  }
}

/**
 * The events of one run, one after the other. Events that pause the cluster or change its speed are
 * left out.
 */
class EventCursor {
  readonly #history: History;
  #seq: number;
  #events: readonly TraceEvent[] = [];
  #position = 0;

  constructor(history: History, seq: number) {
    this.#history = history;
    this.#seq = seq;
  }

  peek(): TraceEvent | undefined {
    for (;;) {
      if (this.#position === this.#events.length && !this.#load()) return undefined;
      const event = this.#events[this.#position];
      if (event === undefined || !clockEventKinds.has(event.kind)) return event;
      this.#position++;
    }
  }

  advance(): void {
    this.#position++;
  }

  #load(): boolean {
    this.#seq += this.#events.length;
    this.#events = this.#history.events(this.#seq, this.#seq + batchSize);
    this.#position = 0;
    return this.#events.length > 0;
  }
}

const clockEventKinds: ReadonlySet<TraceEvent["kind"]> = new Set([
  "paused",
  "resumed",
  "speedSet",
] satisfies TraceEvent["kind"][]);
