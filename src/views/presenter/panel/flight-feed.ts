import { isStartEntry, shortened } from "../../../cluster/index.ts";
import type { History, MessageJourney, Moment } from "../../../run/history/index.ts";
import { messageWindow, type FlightPicture, type PictureChange } from "../../panel/index.ts";
import type { Message, Millis } from "../../../raft/index.ts";
import { lostShownMillis, type MessageId } from "../../../trace/index.ts";
import { messageLabel, shortEntryText, type FormatContext } from "../../wording/sentences/index.ts";

/**
 * Of the messages that were sent since the last update, at most this many are reported, the newest
 * ones.
 */
const maxFlightsPerUpdate = 400;
/** A longer text would cover the nodes between which its entry travels. */
const maxEntryLength = 10;

/** The messages that one panel shows: first all that are on their way, then what has changed. */
export class FlightFeed {
  readonly #history: History;
  readonly #format: FormatContext;
  /** The messages that the panel shows as on their way, or as lost a short while ago. */
  #sent = new Map<MessageId, FlightPicture>();
  #sentUpTo = 0;

  constructor(history: History, format: FormatContext) {
    this.#history = history;
    this.#format = format;
  }

  /** How long a lost message is shown. The page uses the same time: see `lostMessageFadeMillis`. */
  get #lostShown(): Millis {
    return this.#history.isObserved ? lostShownMillis / 10 : lostShownMillis;
  }

  whole(moment: Moment, time: Millis): readonly FlightPicture[] {
    this.#sent = new Map();
    this.#sentUpTo = moment.seq;
    const flights: FlightPicture[] = [];
    for (const id of moment.inFlight.keys()) this.#report(id, moment, flights);
    for (const [id, { lost }] of moment.lost) {
      if (lost.time >= time - this.#lostShown) this.#report(id, moment, flights);
    }
    return flights;
  }

  /**
   * What has changed since the last call. A message may have been sent and have ended since then,
   * so it is sent with its end. If a message arrived on time, only `landed` tells its end.
   */
  change(moment: Moment, time: Millis): Pick<PictureChange, "flights" | "landed"> {
    const flights: FlightPicture[] = [];
    const landed: MessageId[] = [];
    for (const [id, was] of this.#sent) {
      const flight = moment.inFlight.get(id);
      if (flight !== undefined) {
        // The page stops drawing a message at the arrival that it knows, so it must learn of a delay.
        if (flight.arrival !== null && flight.arrival > (was.arrival ?? Infinity))
          this.#report(id, moment, flights);
        continue;
      }
      const lost = moment.lost.get(id)?.lost;
      if (lost !== undefined && lost.time >= time - this.#lostShown) {
        if (was.end === null) this.#report(id, moment, flights);
        continue;
      }
      this.#sent.delete(id);
      const journey = this.#history.journey(id);
      if (was.end === null && journey !== undefined && !isOnTime(journey, was)) {
        flights.push(flightPicture(journey, moment.seq, this.#format));
      }
      landed.push(id);
    }
    const fresh = this.#history.sentBetween(this.#sentUpTo, moment.seq, maxFlightsPerUpdate);
    for (const { id } of fresh) this.#report(id, moment, flights);
    for (const id of moment.inFlight.keys()) {
      if (!this.#sent.has(id)) this.#report(id, moment, flights);
    }
    this.#sentUpTo = moment.seq;
    return {
      ...(flights.length === 0 ? {} : { flights }),
      ...(landed.length === 0 ? {} : { landed }),
    };
  }

  /** The messages that were on their way around this time, as they were known at the moment `seq`. */
  around(time: Millis, seq: number): readonly FlightPicture[] {
    const { before, after, limit } = messageWindow;
    const around = { from: time - before, time, to: time + after, limit };
    return this.#history
      .messages(around)
      .map((journey) => flightPicture(journey, seq, this.#format));
  }

  #report(id: MessageId, { seq }: Moment, flights: FlightPicture[]): void {
    const journey = this.#history.journey(id);
    if (journey === undefined) return;
    const picture = flightPicture(journey, seq, this.#format);
    flights.push(picture);
    if (picture.end?.how !== "received") this.#sent.set(id, picture);
  }
}

function isOnTime({ end }: MessageJourney, { arrival }: FlightPicture): boolean {
  return end?.how === "received" && end.time === arrival;
}

/** A message as it was known at the moment `seq`. What happened to it later is left out. */
export function flightPicture(
  journey: MessageJourney,
  seq: number,
  format: FormatContext,
): FlightPicture {
  const { id, message, sent, end } = journey;
  // In a recording, the arrival of a message is known only after it has arrived.
  const arrival = journey.arrival ?? (end?.how === "received" ? end.time : null);
  const { kind, from, to, term } = message;
  return {
    id,
    kind,
    from,
    to,
    term,
    success: successOf(message),
    entries: message.kind === "AppendEntries" ? message.entries.length : 0,
    ...entryIn(message, format),
    ...(message.kind === "AppendEntriesReply" &&
      message.outcome.success && { matchIndex: message.outcome.matchIndex }),
    label: messageLabel(message),
    sent,
    arrival,
    end: end === null || end.seq > seq ? null : { time: end.time, how: end.how },
  };
}

function entryIn(message: Message, format: FormatContext): Pick<FlightPicture, "entry"> {
  if (message.kind !== "AppendEntries") return {};
  const { entries, prevLogIndex, leaderCommit } = message;
  const entry = entries.findLast(({ kind }) => kind === "command") ?? entries.at(-1);
  if (entry === undefined) return {};
  const index = prevLogIndex + 1 + entries.lastIndexOf(entry);
  const content = entry.kind === "noOp" ? "no-op" : shortEntryText(entry, format);
  const text = isStartEntry(entry, index) ? `term ${entry.term}` : content;
  const isCommitted = index <= leaderCommit;
  return { entry: { text: shortened(text, maxEntryLength), term: entry.term, isCommitted } };
}

function successOf(message: Message): boolean | null {
  if (message.kind === "RequestVoteReply" || message.kind === "PreVoteReply") {
    return message.voteGranted;
  }
  if (message.kind === "ReadIndexReply") return message.index !== null;
  return message.kind === "AppendEntriesReply" ? message.outcome.success : null;
}
