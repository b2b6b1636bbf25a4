import { unreachable } from "../../../raft/index.ts";
import type { FlightPicture } from "../protocol/protocol.ts";
import { isLostFlight } from "../ring/message-position.ts";
import type { Scale, TimeSpan } from "./model.ts";

/** A message between two lanes, as a line with a sign at its end. */
export interface TimelineMessage {
  readonly flight: FlightPicture;
  readonly start: { readonly x: number; readonly y: number };
  readonly end: { readonly x: number; readonly y: number };
  readonly look: MessageLook;
  readonly isLost: boolean;
}

export type MessageLook = "entries" | "heartbeat" | "request" | "reply";

interface MessageContext {
  readonly scale: Scale;
  readonly window: TimeSpan;
  /** The middle of a node's lane; undefined if we do not know the node. */
  readonly laneOf: (id: string) => number | undefined;
  /** How far the messages still under way have come. */
  readonly time: number;
}

/**
 * The distance from the middle of a lane at which the line of a message begins, and at which it
 * ends.
 */
const [leaving, reaching] = [5, 6];

/** Null if the message is outside the window, or if one of its nodes has no lane. */
export function timelineMessageOf(
  flight: FlightPicture,
  context: MessageContext,
): TimelineMessage | null {
  const { scale, window, laneOf, time } = context;
  const { from, to, sent, arrival, end } = flight;
  const until = Math.max(sent, end?.time ?? arrival ?? time);
  const [fromLane, toLane] = [laneOf(from), laneOf(to)];
  if (until < window.from || sent > window.to) return null;
  if (fromLane === undefined || toLane === undefined) return null;
  const direction = toLane > fromLane ? 1 : -1;
  const startY = fromLane + direction * leaving;
  const endY = toLane - direction * reaching;
  // The line of a lost message ends on its way, where the message was when it was lost.
  const isLost = isLostFlight(flight);
  const whole = Math.max(1e-6, (isLost ? (arrival ?? until + (until - sent)) : until) - sent);
  // A message to a node that is down may fail at once. It ends near that node, or its sender would look broken.
  const part = end?.how === "down" ? 1 : Math.max(0.1, Math.min(0.85, (until - sent) / whole));
  return {
    flight,
    start: { x: scale.at(sent), y: startY },
    end: { x: scale.at(until), y: isLost ? startY + (endY - startY) * part : endY },
    look: lookOf(flight),
    isLost,
  };
}

function lookOf({ kind, entries }: FlightPicture): MessageLook {
  switch (kind) {
    case "RequestVote":
    case "PreVote":
    case "TimeoutNow":
    case "ReadIndex":
      return "request";
    case "InstallSnapshot":
      return "entries";
    case "AppendEntries":
      return entries === 0 ? "heartbeat" : "entries";
    case "RequestVoteReply":
    case "PreVoteReply":
    case "AppendEntriesReply":
    case "ReadIndexReply":
    case "InstallSnapshotReply":
      return "reply";
    default:
      return unreachable(kind);
  }
}

/** The line of a message, as a part of an SVG path. */
export function messageLinePath({ start, end }: TimelineMessage): string {
  return `M${round(start.x)} ${round(start.y)}L${round(end.x)} ${round(end.y)}`;
}

/**
 * The sign at the end of a message's line, as a part of an SVG path: a bar for a lost message, an
 * arrowhead for `request`, else a circle.
 */
export function messageTipPath({ start, end, look, isLost }: TimelineMessage): string {
  const [x, y] = [end.x, end.y];
  if (isLost) return `M${round(x - 4)} ${round(y)}h8`;
  if (look === "request") {
    const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
    const [along, across] = [(end.x - start.x) / length, (end.y - start.y) / length];
    const [baseX, baseY] = [x - along * 7, y - across * 7];
    const [wideX, wideY] = [-across * 3.6, along * 3.6];
    return `M${round(x)} ${round(y)}L${round(baseX + wideX)} ${round(baseY + wideY)}L${round(baseX - wideX)} ${round(baseY - wideY)}Z`;
  }
  const radius = look === "entries" ? 3 : look === "reply" ? 2.6 : 2;
  return `M${round(x - radius)} ${round(y)}a${radius} ${radius} 0 1 1 ${2 * radius} 0a${radius} ${radius} 0 1 1 ${-2 * radius} 0Z`;
}

/** Where a message is on its line at a given time; null while it is not on its way. */
export function positionOnMessageLine(
  { start, end, flight, isLost }: TimelineMessage,
  time: number,
): { readonly x: number; readonly y: number } | null {
  const until = flight.end?.time ?? flight.arrival;
  if (isLost || until === null || time <= flight.sent || time >= until) return null;
  const part = (time - flight.sent) / Math.max(until - flight.sent, 1e-6);
  return { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part };
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
