import { unreachable } from "../../../raft/index.ts";
import type { FlightPicture, PanelPicture } from "../protocol/protocol.ts";

/** What a message that matters is called on the ring. Empty for a heartbeat and its reply, which stay dots. */
export function messageName(flight: FlightPicture, { nodes }: Pick<PanelPicture, "nodes">): string {
  const { kind, from, to, success, entry, matchIndex = 0 } = flight;
  switch (kind) {
    case "AppendEntries":
      return entry?.text ?? "";
    case "AppendEntriesReply": {
      const receiver = nodes.find(({ id }) => id === to);
      // A stale leader learns the newer term from this reply.
      const isItsLeader = receiver?.role === "leader" && receiver.currentTerm === flight.term;
      if (success === false) return isItsLeader ? "no match" : `no: term ${flight.term}`;
      const known = receiver?.peers?.[from]?.matchIndex ?? Infinity;
      return matchIndex > known ? "ok" : "";
    }
    case "RequestVote":
      return "vote?";
    case "PreVote":
      return "pre-vote?";
    case "ReadIndex":
      return "read?";
    case "RequestVoteReply":
    case "PreVoteReply":
    case "ReadIndexReply":
      return success === true ? "yes" : "no";
    case "InstallSnapshot":
      return "snapshot";
    case "InstallSnapshotReply":
      return "ok";
    case "TimeoutNow":
      return "take over";
    default:
      return unreachable(kind);
  }
}
