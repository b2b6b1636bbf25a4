import type { Message, Millis } from "../raft/index.ts";
import type { MessageId, OriginalMessage, TraceEvent } from "./event.ts";

/** A message that is under way. */
export interface InFlightMessage {
  readonly message: Message;
  readonly sent: Millis;
  /** When the network plans to deliver the message. Null if it never will; then `dropped` follows. */
  readonly arrival: Millis | null;
  /** Only in a recording: the message as the student's program sent it. */
  readonly original?: OriginalMessage;
}

interface EndedMessage {
  readonly id: MessageId;
  readonly message: Message;
}

/** Finds a message by its id. */
export type MessageLookup = (id: MessageId) => Message | undefined;

/** The state to start from, if the first event to follow is not event 0. */
export interface InFlightOptions {
  readonly inFlight?: ReadonlyMap<MessageId, InFlightMessage>;
  /**
   * Finds any message of the trace. Without this function, `InFlightMessages` remembers the messages that ended
   * last.
   */
  readonly messageOf?: MessageLookup;
}

/** The messages under way. Each event updates them. */
export class InFlightMessages {
  readonly #flights: Map<MessageId, InFlightMessage>;
  readonly #messageOf: MessageLookup | undefined;
  /** Messages that ended a short while ago, in a ring. The network can still copy them. */
  readonly #recentlyEnded: EndedMessage[] = [];
  #endedCount = 0;

  constructor({ inFlight, messageOf }: InFlightOptions = {}) {
    this.#flights = new Map(inFlight);
    this.#messageOf = messageOf;
  }

  get inFlight(): ReadonlyMap<MessageId, InFlightMessage> {
    return this.#flights;
  }

  /** The message with this id, if it is under way. */
  message(id: MessageId): Message | undefined {
    return this.#flights.get(id)?.message;
  }

  take(event: TraceEvent): void {
    switch (event.kind) {
      case "sent": {
        const { message, arrival, time: sent, original } = event;
        const flight = { message, sent, arrival };
        this.#flights.set(event.id, original === undefined ? flight : { ...flight, original });
        return;
      }
      case "duplicated": {
        // We ask `messageOf` for the copy, because it may have forgotten the original.
        const message = this.message(event.id) ?? this.#findEnded(event.id, event.copy);
        if (message === undefined) return;
        this.#flights.set(event.copy, { message, sent: event.time, arrival: event.arrival });
        return;
      }
      case "delayed": {
        const flight = this.#flights.get(event.id);
        if (flight !== undefined) {
          this.#flights.set(event.id, { ...flight, arrival: event.arrival });
        }
        return;
      }
      case "received":
      case "dropped":
        return this.#markEnded(event.id);
      case "testBegan":
        this.#flights.clear();
        return;
      default:
    }
  }

  #findEnded(id: MessageId, copy: MessageId): Message | undefined {
    if (this.#messageOf !== undefined) return this.#messageOf(copy);
    return this.#recentlyEnded.find((ended) => ended.id === id)?.message;
  }

  #markEnded(id: MessageId): void {
    const flight = this.#flights.get(id);
    if (flight === undefined) return;
    this.#flights.delete(id);
    if (this.#messageOf !== undefined) return;
    this.#recentlyEnded[this.#endedCount++ % maxRememberedMessages] = {
      id,
      message: flight.message,
    };
  }
}

/** The network can copy a message until this many other messages have ended after it. */
export const maxRememberedMessages = 1024;

/** The panel shows a lost message for this long after its loss, in the cluster's time. */
export const lostShownMillis = 700;
