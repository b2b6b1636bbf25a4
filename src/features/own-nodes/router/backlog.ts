import { setImmediate as nextTurn } from "node:timers/promises";
import type { Millis } from "../../../raft/index.ts";
import type { MessageId } from "../../../trace/index.ts";
import type { WireMessage } from "../wire.ts";
import type { RouterLimits } from "./limits.ts";
import type { RouterObservation } from "./observation.ts";

interface Waiting {
  readonly observation: RouterObservation;
  readonly time: Millis;
  readonly bytes: number;
  next?: Waiting;
}

/** A message that comes during a slice of reading waits for its end, so slices are short. */
const sliceMillis = 0.5;

/**
 * If this much waits, a slice reads this much, which takes some 10 ms. It is better to slow the nodes a little
 * than to miss messages.
 */
const hurryCount = 500;

/** What the router has seen and nobody has read yet. It keeps reading out of the way of the messages. */
export class ObservationBacklog {
  readonly #limits: RouterLimits;
  readonly #now: () => Millis;
  #first: Waiting | undefined;
  #last: Waiting | undefined;
  #count = 0;
  #bytes = 0;
  /** From an overflow until all that waited is read. So the panel shows whole stretches of the run. */
  #isSkipping = false;
  readonly #skipped = { messages: 0, lines: 0, since: 0 };
  #closedAt: Millis | undefined;
  #wake: (() => void) | undefined;

  constructor(limits: RouterLimits, now: () => Millis) {
    this.#limits = limits;
    this.#now = now;
  }

  /** Says what found no room; undefined if everything did. */
  get gapText(): string | undefined {
    const { messages, lines, since } = this.#skipped;
    if (messages === 0 && lines === 0) return undefined;
    if (messages === 0)
      return "The nodes printed faster than Raft Lab could read, so some lines are missing in their output.";
    const count = messages.toLocaleString("en");
    return `The nodes sent messages faster than Raft Lab could read them. It routed all of them, but did not read ${count}, so it cannot check the messages after ${(since / 1000).toFixed(1)} s. Look for a loop that sends without waiting.`;
  }

  /** Everything before this time has been read. */
  get readTime(): Millis {
    return this.#first?.time ?? this.#closedAt ?? this.#now();
  }

  /** Adds something that is never left out. */
  add(observation: RouterObservation, time = this.#now(), bytes = 0): void {
    if (this.#closedAt !== undefined) return;
    const waiting = { observation, time, bytes };
    if (this.#last === undefined) this.#first = waiting;
    else this.#last.next = waiting;
    this.#last = waiting;
    this.#count++;
    this.#bytes += bytes;
    this.#wake?.();
  }

  /** Returns false if there is no room. */
  addMessage(id: MessageId, sent: WireMessage, time: Millis, arrival: Millis | null): boolean {
    if (this.#hasRoom()) {
      // The wire's message holds its connection and its bytes, so only these fields are kept.
      const { from, to, name, values, replyTo, bytes } = sent;
      const message = { id, from, to, name, values, replyTo, arrival };
      this.add({ kind: "sent", message }, time, bytes);
      return true;
    }
    if (this.#skipped.messages++ === 0) {
      this.#skipped.since = time;
      this.add({ kind: "overflowed" }, time);
    }
    return false;
  }

  addLine(node: number, line: string): void {
    if (this.#hasRoom()) this.add({ kind: "printed", node, line }, this.#now(), line.length);
    else this.#skipped.lines++;
  }

  /** Nothing is added from now on. */
  close(): void {
    this.#closedAt = this.#now();
    this.#wake?.();
  }

  /** Gives all observations to `take`, in order. Resolves when the backlog is closed and empty. */
  async read(
    take: (observation: RouterObservation, time: Millis) => void,
    rest: () => Promise<void> | undefined,
  ): Promise<void> {
    while (this.#first !== undefined || this.#closedAt === undefined) {
      if (this.#first === undefined) await new Promise<void>((wake) => (this.#wake = wake));
      this.#wake = undefined;
      await nextTurn();
      const end = this.#count < hurryCount ? performance.now() + sliceMillis : Infinity;
      for (let taken = 0; taken < hurryCount; taken++) {
        const next = this.#shift();
        if (next !== undefined) take(next.observation, next.time);
        if (next === undefined || performance.now() >= end) break;
      }
      await rest();
    }
  }

  #hasRoom(): boolean {
    const { unread, unreadBytes } = this.#limits;
    this.#isSkipping ||= this.#count >= unread || this.#bytes >= unreadBytes;
    return !this.#isSkipping;
  }

  #shift(): Waiting | undefined {
    const first = this.#first;
    if (first === undefined) return undefined;
    this.#first = first.next;
    this.#count--;
    this.#bytes -= first.bytes;
    if (this.#first === undefined) [this.#last, this.#isSkipping] = [undefined, false];
    return first;
  }
}
