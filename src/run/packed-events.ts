import type { Entry } from "../raft/index.ts";
import type { TraceEvent } from "../trace/index.ts";

// A leader sends its log again and again to a node that does not answer, and every event is copied on
// its way to another thread. So each entry is sent once, and later events name it by its number.

/** An event without its entries, and the numbers of these entries. */
export interface PackedEvent {
  readonly event: TraceEvent;
  readonly entries: Uint32Array | null;
}

export interface EventBatch {
  readonly events: readonly PackedEvent[];
  /** The entries that no earlier batch contained. */
  readonly entries: readonly Entry[];
  /** True if later batches name none of the entries so far. Their numbers begin at 0 again. */
  readonly isLastToName: boolean;
}

/** A run may go on all day. Both threads would keep every entry that was ever sent. */
const maxNumbers = 100_000;

/** Packs events in the thread that makes them. */
export class EventPacker {
  readonly #numbers = new Map<Entry, number>();
  #newEntries: Entry[] = [];
  #events: PackedEvent[] = [];
  #weight = 0;

  /** How much work the waiting events and entries will be for the other thread. */
  get weight(): number {
    return this.#weight;
  }

  add(event: TraceEvent): void {
    const entries = entriesOf(event);
    this.#weight += 1 + entries.length / entriesPerEvent;
    const hasNoEntries = entries.length === 0;
    this.#events.push({
      event: hasNoEntries ? event : withEntries(event, []),
      entries: hasNoEntries ? null : Uint32Array.from(entries, (entry) => this.#numberOf(entry)),
    });
  }

  /** The events that were added since the last call, and their new entries. */
  take(): EventBatch {
    const isLastToName = this.#numbers.size > maxNumbers;
    const batch = { events: this.#events, entries: this.#newEntries, isLastToName };
    if (isLastToName) this.#numbers.clear();
    this.#events = [];
    this.#newEntries = [];
    this.#weight = 0;
    return batch;
  }

  #numberOf(entry: Entry): number {
    const known = this.#numbers.get(entry);
    if (known !== undefined) return known;
    const number = this.#numbers.size;
    this.#numbers.set(entry, number);
    this.#newEntries.push(entry);
    return number;
  }
}

/** This number of entries costs as much work as one event. */
const entriesPerEvent = 50;

/** Unpacks events in the thread that shows them. It needs every batch, in order. */
export class EventUnpacker {
  readonly #entries: Entry[] = [];

  *unpack({ events, entries, isLastToName }: EventBatch): Iterable<TraceEvent> {
    for (const entry of entries) this.#entries.push(entry);
    for (const { event, entries: numbers } of events) {
      yield numbers === null ? event : withEntries(event, this.#resolveEntries(numbers));
    }
    if (isLastToName) this.#entries.length = 0;
  }

  #resolveEntries(numbers: Uint32Array): readonly Entry[] {
    const found: Entry[] = [];
    for (const number of numbers) {
      const entry = this.#entries[number];
      if (entry !== undefined) found.push(entry);
    }
    return found;
  }
}

function entriesOf(event: TraceEvent): readonly Entry[] {
  if (event.kind === "appended" || event.kind === "applied") return event.entries;
  if (event.kind !== "sent" || event.message.kind !== "AppendEntries") return [];
  return event.message.entries;
}

function withEntries(event: TraceEvent, entries: readonly Entry[]): TraceEvent {
  if (event.kind === "appended" || event.kind === "applied") return { ...event, entries };
  if (event.kind !== "sent" || event.message.kind !== "AppendEntries") return event;
  return { ...event, message: { ...event.message, entries } };
}
