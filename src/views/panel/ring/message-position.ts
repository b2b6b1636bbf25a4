import { unreachable, type Millis } from "../../../raft/index.ts";
import { lostShownMillis } from "../../../trace/index.ts";
import type { FlightPicture } from "../protocol/protocol.ts";

/** Where a message is at a given time. */
export interface MessagePosition {
  /** From 0 at the sender to 1 at the receiver. */
  readonly part: number;
  /** The message was lost at this position. */
  readonly isLost: boolean;
  /** How strongly the message is drawn: 1 while it flies, then down to 0 after it was lost. */
  readonly strength: number;
}

/** The part of its way at which a single link is drawn as cut. */
export const linkCutFraction = 0.56;

/** If the arrival of a message is unknown, we assume that it travels for this long, in milliseconds. */
const guessedTravelMillis = 500;

/**
 * Where a message is drawn; null before it is sent, and after it has arrived. A lost message stays
 * visible for `fadeMillis`. `cutAt` is the part of the way at which the link is cut now.
 *
 * The network drops a message on a cut link only when it would arrive. Until then it waits at the cut.
 * It may drop a message to a crashed node at once. That message still travels, or the link would look cut.
 */
export function messagePosition(
  flight: Pick<FlightPicture, "sent" | "arrival" | "end">,
  time: number,
  fadeMillis: Millis = lostShownMillis,
  cutAt: number | null = null,
): MessagePosition | null {
  const { sent, arrival, end } = flight;
  if (time < sent) return null;
  const lost = end !== null && end.how !== "received" ? end : null;
  const arrives = end?.how === "received" ? end.time : arrival;
  const travelMillis = Math.max(1, (arrives ?? sent + guessedTravelMillis) - sent);
  // The link may have healed since it stopped the message, or may heal before the message arrives.
  const max = end?.how === "received" ? 1 : (cutAt ?? (end?.how === "cut" ? linkCutFraction : 1));
  const isToDownNode = lost?.how === "down";
  const lostAt = isToDownNode ? Math.max(lost.time, arrival ?? 0) : lost?.time;
  if (lostAt !== undefined && time >= lostAt) {
    const faded = (time - lostAt) / fadeMillis;
    if (faded >= 1) return null;
    const part = Math.min(max, isToDownNode ? 1 : Math.max(0.12, (lostAt - sent) / travelMillis));
    return { part, isLost: true, strength: 1 - faded };
  }
  if (arrives !== null && time >= arrives) return null;
  return { part: Math.min(max, (time - sent) / travelMillis), isLost: false, strength: 1 };
}

/**
 * Where a message stands if it hops and does not glide: at one sixth, one half, then five sixths of
 * its way.
 */
export function steppedProgress(part: number): number {
  return (Math.min(2, Math.floor(part * 3)) * 2 + 1) / 6;
}

/** The short text beside the mark of a message: `AE t4 14`, `✓ 13`, `RV t5`. */
export function flightCaption({ kind, term, label, success }: FlightPicture): string {
  switch (kind) {
    case "RequestVote":
      return `RV t${term}`;
    case "RequestVoteReply":
      return success === true ? `✓ t${term}` : `✗ t${term}`;
    case "PreVote":
      return `PV t${term}`;
    case "PreVoteReply":
      return success === true ? `✓ PV` : `✗ PV`;
    case "TimeoutNow":
      return `TN t${term}`;
    case "InstallSnapshot":
      return `IS t${term} ${label}`;
    case "InstallSnapshotReply":
      return `✓ ${label}`;
    case "AppendEntries":
      return `AE t${term} ${label}`;
    case "AppendEntriesReply":
      return `${success === true ? "✓" : "✗"} ${label}`;
    case "ReadIndex":
      return `RI t${term}`;
    case "ReadIndexReply":
      return success === true ? `✓ RI` : `✗ RI`;
    default:
      return unreachable(kind);
  }
}

/** Whether the message is known never to arrive. */
export function isLostFlight({ end }: Pick<FlightPicture, "end">): boolean {
  return end !== null && end.how !== "received";
}
