import type { Millis, NodeId, Term } from "../../../raft/index.ts";
import { isDoomedAt, voteTallies } from "../cluster/node-status.ts";
import { ownConfiguration, talliesOf } from "../cluster/voting.ts";
import type { LessonParts } from "../lesson-parts.ts";
import { clusterCommitIndex, isInheritedTerm } from "../log-table/model.ts";
import type { NewestCommand, NodePicture, PanelPicture } from "../protocol/protocol.ts";

/** What a node wears: the result of the messages that it has got. It depends only on the moment shown. */
export type NodeBadge =
  /** A candidate's votes, or those with which a leader has just won. */
  | { readonly kind: "votes"; readonly granted: number; readonly needed: number }
  /** A follower has voted, and knows of no commit in this term yet. */
  | { readonly kind: "vote"; readonly candidate: NodeId }
  /** The newest command in its log, while that is news. `unknown` is older than the run, and may have been committed before it. */
  | {
      readonly kind: "entry";
      readonly command: string;
      readonly term: Term;
      readonly status: "uncommitted" | "committed" | "doomed" | "unknown";
      /** This node's own commitIndex has reached the entry. */
      readonly knowsCommit: boolean;
    }
  /** It has just deleted this command from its log. */
  | { readonly kind: "deleted"; readonly command: string; readonly term: Term };

/** How long a node wears an entry whose fate is settled, in heartbeat intervals, so that this fits every timing. */
const shownHeartbeats = { committed: 4, deleted: 6 };

/**
 * Undefined if there is nothing to wear. Another program's votes and entries are known only in part. A beat shows
 * only what it speaks of, because a badge could answer its question.
 */
export function nodeBadge(
  node: NodePicture,
  picture: PanelPicture,
  lesson: LessonParts | undefined,
  time: Millis,
): NodeBadge | undefined {
  if (picture.logTable.newest === undefined) return undefined;
  if (picture.beat === null) return electionBadge(node, picture) ?? entryBadge(node, picture, time);
  const isAsking = picture.beat.choices.length > 0;
  return lesson?.hasVotes === true && !isAsking ? electionBadge(node, picture) : undefined;
}

function electionBadge(node: NodePicture, picture: PanelPicture): NodeBadge | undefined {
  const { id, life, role, votedFor, currentTerm, lastLogTerm, lastLogIndex, commitIndex, peers } =
    node;
  if (life !== "running") return undefined;
  const hasCommandOfTerm = picture.logTable.newest?.[id]?.term === currentTerm;
  if (role === "follower") {
    const isNews = !hasCommandOfTerm && (lastLogTerm < currentTerm || commitIndex < lastLogIndex);
    return isNews && votedFor !== null && votedFor !== id
      ? { kind: "vote", candidate: votedFor }
      : undefined;
  }
  const [tally, old] =
    role === "candidate"
      ? voteTallies(node, picture)
      : talliesOf(ownConfiguration(node, picture), () => true);
  // Joint consensus needs two majorities, which the label counts.
  if (old !== undefined) return undefined;
  const { counted, needed } = tally;
  if (role === "candidate") return { kind: "votes", granted: Math.min(counted, needed), needed };
  const hasJustWon =
    commitIndex < lastLogIndex &&
    node.isChangingMembers !== true &&
    Object.values(peers ?? {}).every(({ matchIndex }) => matchIndex === 0) &&
    !hasCommandOfTerm;
  return hasJustWon ? { kind: "votes", granted: needed, needed } : undefined;
}

function entryBadge(node: NodePicture, picture: PanelPicture, time: Millis): NodeBadge | undefined {
  const { id, life, deleted } = node;
  if (
    deleted !== undefined &&
    time < deleted.time + shownHeartbeats.deleted * picture.timing.heartbeatMillis
  )
    return { kind: "deleted", command: deleted.command, term: deleted.term };
  const newest = picture.logTable.newest?.[id];
  if (newest === undefined) return undefined;
  const { index, term, command, isValid } = newest;
  const isDecided = index <= clusterCommitIndex(picture);
  const isDoomed = isDoomedAt(node, index, picture);
  const open = isInheritedTerm(term, picture) ? "unknown" : "uncommitted";
  const status = isDecided && isValid ? "committed" : isDoomed ? "doomed" : open;
  const knowsCommit = life === "running" && index <= node.commitIndex;
  const isOver = status === "committed" && isOldNews(newest, picture, time);
  return isOver ? undefined : { kind: "entry", command, term, status, knowsCommit };
}

/** All nodes take off a committed entry together, a while after the last running holder has learnt of the commit. */
function isOldNews(
  { index, term }: NewestCommand,
  { nodes, logTable, timing }: PanelPicture,
  time: Millis,
): boolean {
  const shownMillis = shownHeartbeats.committed * timing.heartbeatMillis;
  return nodes
    .filter(
      ({ id, life }) =>
        life === "running" &&
        logTable.newest?.[id]?.index === index &&
        logTable.newest[id].term === term,
    )
    .every(
      ({ commitIndex, committedAt = -Infinity }) =>
        commitIndex > index || (commitIndex === index && time >= committedAt + shownMillis),
    );
}
