import { getOrInsert } from "../../../../platform/index.ts";
import { counted } from "../../../../cluster/index.ts";
import { majorityOf, type LogIndex, type Millis, type Term } from "../../../../raft/index.ts";
import {
  indexedAppendIn,
  isHeartbeat,
  isIndexedAppend,
  type IndexedAppend,
} from "../model/calls.ts";
import { possibleCause } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import type { Panic } from "../model/program-faults.ts";
import { sentValue } from "../model/sent-value-text.ts";
import { lastIndexOfSlice } from "../model/rebuilt-log.ts";
import { faultsIn } from "../model/test-end.ts";

/** A success that has reached a leader, for a request of an earlier term in which it led, too. */
interface OldSuccess {
  readonly call: IndexedAppend;
  /** The last index of the request. */
  readonly index: LogIndex;
}

/** What has passed between a leader and one follower in the leader's present term. */
interface Follower {
  /** The last request with entries. Some programs send heartbeats from another index than nextIndex. */
  lastRequest?: IndexedAppend;
  /** The prevLogIndex of the first requests. A program may send any of them again. */
  readonly tried: Set<LogIndex>;
  /** How many other replies than old successes the leader has got. Each may change nextIndex. */
  otherReplies: number;
  /** Whether the first of them has moved nextIndex back, and so cannot move it again. */
  hasSteppedBack: boolean;
  hasFailedCall: boolean;
  /** The last index that the follower has accepted, whether or not the leader got the reply. */
  accepted: LogIndex;
  oldSuccesses: readonly OldSuccess[];
}

interface Leadership {
  readonly term: Term;
  readonly followers: Map<NodeNumber, Follower>;
}

const maxOld = 50;

/** We trust nextIndex as evidence after it has stayed where it was for so many requests, although calls have failed. */
const minSteady = 3;

/** A leader uses nextIndex within a heartbeat. */
const beforePanic: Millis = 500;

/**
 * A leader's variables cannot be seen, but its next request shows nextIndex, and its leaderCommit shows what
 * it has counted. We speak only if nothing but an old success explains them.
 */
export const oldRepliesAreDropped: ObservedDetector = {
  id: "old-replies-are-dropped",
  needs: needsMessages({
    assumptions: ["success", "entries", "leaderCommit"],
    occasions: ["entries"],
  }),
  watch(cluster) {
    const leaderships = new Leaderships();
    /** The last old success of each leader for entries beyond its log. */
    const beyondLog = new Map<NodeNumber, SuccessBeyondLog>();
    let hasSnapshots = false;

    function noteOldSuccess(old: OldSuccess, time: Millis): void {
      const { from } = old.call;
      const last = cluster.logOf(from)?.lastIndex;
      if (last === undefined || old.index <= last) return;
      beyondLog.set(from, { old, last, term: cluster.termOf(from), time });
    }

    return (fact, found) => {
      hasSnapshots ||= fact.kind === "snapshotTaken" || fact.kind === "snapshotSaved";
      const old = leaderships.take(fact);
      if (old !== undefined) noteOldSuccess(old, fact.time);
      for (const panic of faultsIn(fact, "panic")) {
        const cause = [...beyondLog.values()].find((each) =>
          explainsPanic(each, panic, fact.time, cluster),
        );
        if (cause !== undefined) found(panickedByOld(cause));
      }
      const call = indexedAppendIn(fact, "called");
      const leadership = call && leaderships.of(call);
      if (call === undefined || leadership === undefined) return;
      const follower = followerIn(leadership, call.to);
      const moved = leaderships.isSteady ? movedByOld(call, follower, hasSnapshots) : undefined;
      const finding = moved ?? committedByOld(call, leadership, cluster);
      if (finding !== undefined) found(finding);
      leaderships.noteRequest(call, follower);
    };
  },
};

/** Follows the present term of each leader. */
class Leaderships {
  readonly #leaderships = new Map<NodeNumber, Leadership>();
  #steadyRequests = 0;
  #movesWithoutReply = false;

  /** Whether only replies move nextIndex. Some programs move it when they send, or when a call fails. */
  get isSteady(): boolean {
    return !this.#movesWithoutReply && this.#steadyRequests >= minSteady;
  }

  /** The leadership in which the request is sent; undefined if its sender has led a later term since. */
  of({ from, request: { term } }: Call): Leadership | undefined {
    const leadership = this.#leaderships.get(from);
    return leadership?.term === term ? leadership : undefined;
  }

  /** Gets every fact. Returns a result if it is an old success. */
  take(fact: ClusterFact): OldSuccess | undefined {
    if (fact.kind === "crashed") this.#leaderships.delete(fact.node);
    if (!("call" in fact)) return undefined;
    const { from, to, request } = fact.call;
    if (request.kind === "RequestVote" || request.kind === "PreVote") return undefined;
    const leadership = this.#leaderships.get(from);
    const isSent = fact.kind === "called" && request.kind === "AppendEntries";
    if (isSent && request.term > (leadership?.term ?? 0)) {
      this.#leaderships.set(from, { term: request.term, followers: new Map() });
    }
    if (leadership === undefined) return undefined;
    if (fact.kind === "answered") noteReply(fact.call, followerIn(leadership, to), leadership.term);
    if (fact.kind !== "returned") return undefined;
    return noteReturn(fact.call, followerIn(leadership, to), leadership.term);
  }

  noteRequest(call: IndexedAppend, follower: Follower): void {
    const { lastRequest, otherReplies, hasFailedCall, oldSuccesses } = follower;
    if (otherReplies <= 1) follower.tried.add(call.request.prevLogIndex);
    if (isHeartbeat(call)) return;
    follower.lastRequest = call;
    if (lastRequest === undefined || oldSuccesses.length > 0) return;
    const step = call.request.prevLogIndex - lastRequest.request.prevLogIndex;
    follower.hasSteppedBack ||= otherReplies === 1 && step < 0;
    if (otherReplies > 0) return;
    if (step !== 0) this.#movesWithoutReply = true;
    else if (hasFailedCall) this.#steadyRequests++;
  }
}

function followerIn({ followers }: Leadership, node: NodeNumber): Follower {
  return getOrInsert(followers, node, () => ({
    tried: new Set(),
    otherReplies: 0,
    hasSteppedBack: false,
    hasFailedCall: false,
    accepted: 0,
    oldSuccesses: [],
  }));
}

/** A reply that we cannot read may be a success, and a request that we cannot place may reach any index. */
function noteReply(call: Call, follower: Follower, term: Term): void {
  if (call.request.term !== term || call.reply?.isGranted === false) return;
  const reach = isIndexedAppend(call) ? lastIndexOfSlice(call.request) : Infinity;
  follower.accepted = Math.max(follower.accepted, reach);
}

/** The call returns to the leader of `term`. Returns a result if it is an old success. */
function noteReturn(call: Call, follower: Follower, term: Term): OldSuccess | undefined {
  if (call.returned?.isOk !== true) {
    follower.hasFailedCall ||= call.request.term === term;
    return undefined;
  }
  const isOldSuccess = call.request.term < term && call.reply?.isGranted === true;
  if (!isOldSuccess || !isIndexedAppend(call)) {
    follower.otherReplies++;
    return undefined;
  }
  const old = { call, index: lastIndexOfSlice(call.request) };
  follower.oldSuccesses = [...follower.oldSuccesses.slice(1 - maxOld), old];
  return old;
}

/** The leader's nextIndex jumps to the end of an old success. */
function movedByOld(
  call: IndexedAppend,
  follower: Follower,
  hasSnapshots: boolean,
): ObservedFinding | undefined {
  const { prevLogIndex: index, leaderCommit = 0, term } = call.request;
  const { lastRequest, tried, oldSuccesses } = follower;
  const success = oldSuccesses.find((each) => each.index === index);
  if (lastRequest === undefined || success === undefined || isHeartbeat(call)) return undefined;
  const isSentAgain = tried.has(index);
  const continuesLastRequest = index === lastIndexOfSlice(lastRequest.request);
  if (isSentAgain || continuesLastRequest) return undefined;
  const before = lastRequest.request.prevLogIndex;
  // A snapshot moves nextIndex up to a committed entry.
  const mayFollowSnapshot = hasSnapshots && index <= leaderCommit;
  const hasOtherReason =
    index > before
      ? mayFollowSnapshot || replyMayRaise(follower)
      : replyMayLower(follower, before, index);
  if (hasOtherReason) return undefined;
  return blamed(
    success,
    term,
    `its PrevLogIndex for this node jumps from ${sentValue(lastRequest, "prevLogIndex")} to ${sentValue(call, "prevLogIndex")}`,
  );
}

/** Any other reply may raise nextIndex, unless it is the only one and has lowered nextIndex already. */
function replyMayRaise({ otherReplies, hasSteppedBack }: Follower): boolean {
  const isOnlyReplyUsedUp = otherReplies === 1 && hasSteppedBack;
  return otherReplies > 0 && !isOnlyReplyUsedUp;
}

/** Any other reply may lower nextIndex. A leader may also take an old success for a refusal. */
function replyMayLower(
  { otherReplies, oldSuccesses }: Follower,
  from: LogIndex,
  to: LogIndex,
): boolean {
  const goesBackToBeginning = to <= 0;
  const goesBackOneForEach = from - to <= oldSuccesses.length;
  return otherReplies > 0 || goesBackToBeginning || goesBackOneForEach;
}

/** The leader commits an entry of its term, and only old successes can have made the majority. */
function committedByOld(
  { from, request }: IndexedAppend,
  { followers }: Leadership,
  cluster: ObservedCluster,
): ObservedFinding | undefined {
  const index = request.leaderCommit ?? 0;
  const lacking = [...followers.values()].filter(({ accepted }) => accepted < index);
  const olds = lacking.flatMap(
    ({ oldSuccesses }) => oldSuccesses.find((each) => each.index >= index) ?? [],
  );
  const [old] = olds;
  if (old === undefined) return undefined;
  const holders = 1 + followers.size - lacking.length;
  const hasMajority = holders >= majorityOf(cluster.members);
  const oldsMakeMajority = holders + olds.length >= majorityOf(cluster.members);
  if (hasMajority || !oldsMakeMajority) return undefined;
  // An entry of an earlier term may have been committed before this leader was elected.
  const isOfOwnTerm = cluster.logs.of(from).termAt(index) === request.term;
  if (!cluster.audit.isSound || !isOfOwnTerm) return undefined;
  const consequence = `it commits entry ${index}, which only ${counted(holders, "node")} of ${cluster.members} ${holders === 1 ? "is" : "are"} known to hold`;
  return blamed(old, request.term, consequence);
}

/** An old success for more entries than the `last` one that the leader of `term` has. */
interface SuccessBeyondLog {
  readonly old: OldSuccess;
  readonly last: LogIndex;
  readonly term: Term;
  readonly time: Millis;
}

/** Whether the leader has panicked at the position of the old success in its list of entries, or next to it. */
function explainsPanic(
  { old, time }: SuccessBeyondLog,
  panic: Panic,
  now: Millis,
  cluster: ObservedCluster,
): boolean {
  const leader = old.call.from;
  const mayBeLeader = (panic.node ?? leader) === leader;
  const isSoonAfter = now - time <= beforePanic;
  const position = old.index - (cluster.savedBy(leader)?.placed?.start ?? 0);
  const numbers = panic.message.match(/\d{1,9}/g) ?? [];
  const namesPosition = numbers.some((number) => Math.abs(Number(number) - position) <= 1);
  return mayBeLeader && isSoonAfter && namesPosition;
}

function panickedByOld({ old, last, term }: SuccessBeyondLog): ObservedFinding {
  const detail = `that reply confirms entry ${old.index}, but its log is known to reach only entry ${last}`;
  const { cause = "", ...finding } = blamed(old, term, "it panics");
  return {
    ...finding,
    details: [detail],
    possibleCauses: [possibleCause(cause)],
    certainty: "likely",
  };
}

function blamed({ call }: OldSuccess, term: Term, consequence: string): ObservedFinding {
  const { from, to, method, request, requestEvent, replyEvent } = call;
  return {
    about: `${from} ${term}`,
    text: `node ${from} leads term ${term} and gets the reply of node ${to} to its ${method} of term ${request.term}, and then ${consequence}`,
    reason: "late-reply",
    cause: "it acts on a late reply",
    advice: "After each call, it must check that currentTerm is still the term of the request",
    call,
    because: [requestEvent, replyEvent],
    node: from,
    clues: [{ kind: "reply", method, variables: ["matchIndex"] }],
  };
}
