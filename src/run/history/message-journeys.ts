import type { Message, Millis } from "../../raft/index.ts";
import {
  causeOfLoss,
  initialMoment,
  type LossCause,
  type MessageId,
  type MessageLookup,
  type Moment,
  type OriginalMessage,
  type TraceEvent,
} from "../../trace/index.ts";
import { firstIndexAfter, SlidingList } from "./sliding-list.ts";

/** The way of one message from its sender to its end. A copy that the network makes has its own journey. */
export interface MessageJourney {
  readonly id: MessageId;
  readonly message: Message;
  readonly sent: Millis;
  /** The first moment at which the message is under way. */
  readonly sentSeq: number;
  /** When the network plans to deliver the message. Null if it never will. */
  readonly arrival: Millis | null;
  /** Only in a recording: the message as the student's program sent it. */
  readonly original?: OriginalMessage;
  /** Null while the message is under way. */
  readonly end: JourneyEnd | null;
}

export interface JourneyEnd {
  readonly time: Millis;
  /** The first moment after the message has ended. */
  readonly seq: number;
  readonly how: "received" | LossCause;
}

/** Asks for at most `limit` messages from a period, those nearest to `time` first. */
export interface NearbyMessagesQuery {
  readonly from: Millis;
  readonly time: Millis;
  readonly to: Millis;
  readonly limit: number;
}

type MutableJourney = Omit<MessageJourney, "arrival" | "end"> & MutableFields;

/** The parts of a journey that can change after the message was sent. */
interface MutableFields {
  arrival: Millis | null;
  end: JourneyEnd | null;
}

/** All messages in the part of the trace that is kept. */
export class MessageJourneys {
  readonly #byId = new Map<MessageId, MutableJourney>();
  readonly #inOrder = new SlidingList<MutableJourney>();
  /** Messages that were sent before the kept part of the trace, but were still under way when it began. */
  #older: readonly MessageId[] = [];
  /** The newest messages that ended before the kept part of the trace. The network can still copy them. */
  readonly #landed: Map<MessageId, Message>;

  /**
   * The first argument is the moment before the first event. `landed` are messages that had ended by
   * then.
   */
  constructor({ seq, inFlight }: Moment, landed: ReadonlyMap<MessageId, Message> = new Map()) {
    this.#landed = new Map(landed);
    for (const [id, flight] of inFlight) {
      this.#byId.set(id, { id, ...flight, sentSeq: seq, end: null });
    }
    this.#older = [...this.#byId.keys()];
  }

  /** A copy of all journeys as they were at the moment `seq`. */
  upTo(seq: number): MessageJourneys {
    const journeys = new MessageJourneys(initialMoment, this.#landed);
    const remember = (journey: MutableJourney): MutableJourney => {
      const isOver = journey.end !== null && journey.end.seq <= seq;
      // A message that was still under way can end differently in each branch of the run.
      const then = isOver ? journey : { ...journey, end: null };
      journeys.#byId.set(then.id, then);
      return then;
    };
    journeys.#older = this.#older;
    for (const id of this.#older) {
      const journey = this.#byId.get(id);
      if (journey !== undefined) remember(journey);
    }
    for (const journey of this.#inOrder.items) {
      if (journey.sentSeq > seq) break;
      journeys.#inOrder.push(remember(journey));
    }
    return journeys;
  }

  message(id: MessageId): Message | undefined {
    return this.#byId.get(id)?.message ?? this.#landed.get(id);
  }

  of(id: MessageId): MessageJourney | undefined {
    return this.#byId.get(id);
  }

  /** `inFlight` finds the messages that are under way after the event. */
  take(event: TraceEvent, inFlight: MessageLookup): void {
    switch (event.kind) {
      case "sent":
        return this.#start(event, event);
      case "duplicated": {
        const message = inFlight(event.copy);
        const { copy: id, arrival } = event;
        if (message !== undefined) this.#start(event, { id, message, arrival });
        return;
      }
      case "delayed": {
        const journey = this.#byId.get(event.id);
        if (journey !== undefined) journey.arrival = event.arrival;
        return;
      }
      case "received":
        return this.#end(event, event.id, "received");
      case "dropped":
        return this.#end(event, event.id, causeOfLoss(event));
      case "testBegan":
        for (const [id, { end }] of this.#byId) {
          if (end === null) this.#end(event, id, "disconnected");
        }
        return;
      default:
    }
  }

  /** The newest `limit` messages that were sent between two moments, oldest first. */
  sentBetween(seq: number, to: number, limit: number): readonly MessageJourney[] {
    const { items } = this.#inOrder;
    const first = firstIndexAfter(items, ({ sentSeq }) => sentSeq > seq);
    const last = firstIndexAfter(items, ({ sentSeq }) => sentSeq > to);
    return items.slice(Math.max(first, last - limit), last);
  }

  /**
   * The messages that were under way between `from` and `to`, oldest first. If there are more than
   * `limit`, the ones that were sent nearest to `time`.
   */
  around({ from, time, to, limit }: NearbyMessagesQuery): readonly MessageJourney[] {
    const { items } = this.#inOrder;
    const middle = firstIndexAfter(items, ({ sent }) => sent > time);
    const found: MutableJourney[] = [];
    let [before, after] = [middle - 1, middle];
    while (found.length < limit) {
      const [earlier, later] = [items[before], items[after]];
      const hasEarlier = earlier !== undefined && earlier.sent >= from - maxFlightMillis;
      const hasLater = later !== undefined && later.sent <= to;
      if (hasLater && !(hasEarlier && time - earlier.sent <= later.sent - time)) {
        found.push(later);
        after++;
      } else if (hasEarlier) {
        if ((earlier.end?.time ?? to) >= from) found.push(earlier);
        before--;
      } else {
        break;
      }
    }
    return found.toSorted((one, other) => one.sentSeq - other.sentSeq);
  }

  /**
   * Forgets all journeys that began before the moment `seq`, except those that are still needed. The messages
   * of the newest `keepLanded` ones stay.
   */
  forgetBefore(seq: number, keepLanded: number, isNeeded: (id: MessageId) => boolean): void {
    const { items } = this.#inOrder;
    const count = firstIndexAfter(items, ({ sentSeq }) => sentSeq > seq);
    const older = [...this.#older, ...items.slice(0, count).map(({ id }) => id)];
    this.#older = older.filter((id) => isNeeded(id));
    for (const id of older) {
      const journey = this.#byId.get(id);
      if (journey === undefined || isNeeded(id)) continue;
      this.#byId.delete(id);
      this.#landed.set(id, journey.message);
    }
    for (const oldest of this.#landed.keys()) {
      if (this.#landed.size <= keepLanded) break;
      this.#landed.delete(oldest);
    }
    this.#inOrder.forgetFirst(count);
  }

  #start(
    { time: sent, seq }: TraceEvent,
    {
      id,
      message,
      arrival,
      original,
    }: Pick<MessageJourney, "id" | "message" | "arrival" | "original">,
  ): void {
    const begun = { id, message, sent, sentSeq: seq + 1, arrival, end: null };
    const journey = original === undefined ? begun : { ...begun, original };
    this.#byId.set(id, journey);
    this.#inOrder.push(journey);
  }

  #end({ time, seq }: TraceEvent, id: MessageId, how: JourneyEnd["how"]): void {
    const journey = this.#byId.get(id);
    if (journey !== undefined) journey.end = { time, seq: seq + 1, how };
  }
}

/** In milliseconds. `around` does not find messages that were sent longer than this before its period. */
const maxFlightMillis = 5000;
