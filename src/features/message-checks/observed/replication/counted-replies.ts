import { getOrInsert } from "../../../../platform/index.ts";
import { majorityOf, type LogIndex, type Term } from "../../../../raft/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import {
  acceptedAppendsIn,
  callInFact,
  indexedAppendIn,
  type IndexedAppend,
  mayCarryEntries,
} from "../model/calls.ts";
import { possibleCause, replyClue } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { needsReplicaCounts } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { lastIndexOfSlice } from "../model/rebuilt-log.ts";
import { logSliceOfCall } from "../model/rebuilt-logs.ts";
import { earlyCommitText, highMatchIndexCause, wrongMajorityCountCause } from "./early-commit.ts";

/** What a follower has told the leader of one term. */
interface Replies {
  /** The last index that it has said success to, whether or not the leader got the reply. */
  accepted: LogIndex;
  /** The last call that has returned to the leader. */
  returned?: Call;
  /** The last index of all requests whose refusal the leader has got. */
  refused: LogIndex;
}

/**
 * A leader can know that an entry of its own term is stored on a follower only from a success in this term.
 * If the successes are too few, the other replies say what the leader has counted instead.
 */
export const onlySuccessIsCounted: ObservedDetector = {
  id: "only-success-is-counted",
  needs: needsReplicaCounts,
  watch(cluster) {
    const leaders = new Map<NodeNumber, { term: Term; replies: Map<NodeNumber, Replies> }>();

    function repliesTo({ from, to, request: { term } }: Call): Replies | undefined {
      let leader = leaders.get(from);
      if (term > (leader?.term ?? 0)) leaders.set(from, (leader = { term, replies: new Map() }));
      if (leader?.term !== term) return undefined;
      return getOrInsert(leader.replies, to, () => ({ accepted: 0, refused: 0 }));
    }

    function noteSuccess(call: Call): void {
      const replies = repliesTo(call);
      if (replies !== undefined) replies.accepted = Math.max(replies.accepted, reachOf(call));
    }

    function noteReturn(call: Call): void {
      const replies = repliesTo(call);
      if (replies === undefined) return;
      replies.returned = call;
      if (call.reply?.isGranted === false)
        replies.refused = Math.max(replies.refused, reachOf(call));
    }

    return (fact, found) => {
      const answered =
        callInFact(fact, "answered", "AppendEntries") ??
        callInFact(fact, "answered", "InstallSnapshot");
      // A reply that we cannot read may be a success.
      if (answered !== undefined && answered.reply?.isGranted !== false) noteSuccess(answered);
      for (const accepted of acceptedAppendsIn(fact)) noteSuccess(accepted);
      const returned = indexedAppendIn(fact, "returned");
      if (returned?.returned?.isOk === true) noteReturn(returned);
      const call = indexedAppendIn(fact, "called");
      const leader = call && leaders.get(call.from);
      if (call === undefined || leader?.term !== call.request.term) return;
      const finding = miscounted(call, leader.replies, cluster);
      if (finding !== undefined) found(finding);
    };
  },
};

/** The request commits an entry of its own term, and only replies that do not confirm it make the majority. */
function miscounted(
  call: IndexedAppend,
  followers: ReadonlyMap<NodeNumber, Replies>,
  cluster: ObservedCluster,
): ObservedFinding | undefined {
  const { term, leaderCommit: index = 0 } = call.request;
  const holders = 1 + [...followers.values()].filter(({ accepted }) => accepted >= index).length;
  const hasMajority = holders >= majorityOf(cluster.members);
  if (hasMajority || !cluster.audit.isSound) return undefined;
  const isOfOwnTerm = cluster.logs.of(call.from).termAt(index) === term;
  const others = [...followers].filter(
    ([, each]) => each.accepted < index && each.returned !== undefined,
  );
  const othersMakeMajority = holders + others.length >= majorityOf(cluster.members);
  const other = others.find(([, { refused }]) => refused >= index) ?? others[0];
  if (!isOfOwnTerm || !othersMakeMajority || other === undefined) return undefined;
  const [node, replies] = other;
  const text = earlyCommitText(call, index, holders, cluster.members);
  const because = [replies.returned?.replyEvent];
  const blame = { about: `${call.from} ${term}`, call, node: call.from, because };
  const { text: reply, ...why } = whatWasCounted(call, index, node, replies);
  return { ...blame, text: text + reply, ...why };
}

function whatWasCounted(
  call: Call,
  index: LogIndex,
  node: NodeNumber,
  replies: Replies,
): MistakeDescription {
  const [high, count] = [highMatchIndexCause(call, index), wrongMajorityCountCause(index)];
  // Where replies are messages, nothing shows how the leader counts. It may simply commit alone.
  const showsCounting = replies.returned?.reply?.mayGrant === undefined;
  if (replies.refused >= index && showsCounting) {
    const refusal = {
      ...high,
      ...possibleCause("a refusal raises matchIndex", replyClue(call)),
    };
    return { text: `; node ${node} has refused it`, possibleCauses: [refusal, high, count] };
  }
  const text =
    replies.accepted === 0
      ? ""
      : `; node ${node} has replied with success only up to entry ${replies.accepted}`;
  if (!showsCounting) {
    const advice = "A leader must wait until a majority has the entry";
    return { text, advice, clues: [...count.clues, ...high.clues] };
  }
  return { text, possibleCauses: [high, count] };
}

/** The last index that a request gives to its receiver; Infinity if that is not known. */
function reachOf(call: Call): LogIndex {
  if (call.request.kind === "InstallSnapshot") return call.request.lastIncludedIndex ?? Infinity;
  const slice = logSliceOfCall(call);
  if (slice !== undefined) return lastIndexOfSlice(slice);
  return mayCarryEntries(call.request) ? Infinity : 0;
}
