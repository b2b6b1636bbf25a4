import type { Member } from "../../cluster/index.ts";
import type { History } from "./history.ts";
import type { Message } from "../../raft/index.ts";
import type { MessageId, Moment, TraceEvent } from "../../trace/index.ts";

/** The later part of a run, with everything that another history needs to start there. */
export interface Excerpt {
  /** The moment at which the excerpt begins. */
  readonly from: Moment;
  /** The members of the cluster at that moment. */
  readonly members: readonly Member[];
  /** Messages that had already arrived or were lost at that moment, but which the network copied later. */
  readonly landed: ReadonlyMap<MessageId, Message>;
  readonly events: readonly TraceEvent[];
}

/** The excerpt from the moment `seq` to the newest event. `first` are the members before event 0. */
export function excerptOf(history: History, seq: number, first: readonly Member[]): Excerpt {
  // A running history forgets its oldest events, so we copy the events now.
  const events = history.events(seq, history.count);
  const from = history.moment(seq);
  const members = history.membersAt(seq, first);
  return { from, members, landed: copiedLater(events, from, history), events };
}

function copiedLater(
  events: readonly TraceEvent[],
  from: Moment,
  history: History,
): ReadonlyMap<MessageId, Message> {
  const landed = new Map<MessageId, Message>();
  for (const event of events) {
    if (event.kind !== "duplicated" || from.inFlight.has(event.id)) continue;
    const original = history.journey(event.id);
    if (original !== undefined && original.sentSeq > from.seq) continue;
    // The original may be forgotten already, but the copy has the same content.
    const message = history.journey(event.copy)?.message;
    if (message !== undefined) landed.set(event.id, message);
  }
  return landed;
}
