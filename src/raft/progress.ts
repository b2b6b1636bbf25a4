import type { LeaderRole, Progress } from "./state.ts";
import type { LogIndex, Millis, NodeId } from "./units.ts";

/** The progress of a peer about which the leader knows nothing yet. */
export function initialProgress(peer: NodeId, nextIndex: LogIndex, now: Millis): Progress {
  return {
    peer,
    nextIndex,
    matchIndex: 0,
    isProbing: true,
    underWay: 0,
    installing: null,
    heard: now,
  };
}

/** The progress of a peer; undefined if the node is no peer, or has left the cluster. */
export function progressOf(
  { progress }: Pick<LeaderRole, "progress">,
  peer: NodeId,
): Progress | undefined {
  return progress.find((each) => each.peer === peer);
}
