import { majorityOf, type LogIndex, type Millis, type Term } from "../../../raft/index.ts";
import { callIn, placedAppendIn, type PlacedAppend } from "../model/calls.ts";
import { countedText, type ObservedDetector, type ObservedFinding } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { faultsIn } from "../model/test-end.ts";

/** A success that has reached a leader, for a request of an earlier term in which it led, too. */
interface OldSuccess {
  readonly call: PlacedAppend;
  /** The last index of the request. */
  readonly index: LogIndex;
}

/** What has passed between a leader and one follower in the leader's present term. */
interface Dealings {
  /** The last request with entries. Some programs send heartbeats from another index than nextIndex. */
  last?: PlacedAppend;
  /** The prevLogIndex of the first requests. A program may send any of them again. */
  readonly tried: Set<LogIndex>;
  /** How many other replies than old successes the leader has got. Each may change nextIndex. */
  heard: number;
  /** Whether the first of them has moved nextIndex back, and so cannot move it again. */
  isSpent: boolean;
  hasFailed: boolean;
  /** The last index that the follower has accepted, whether or not the leader got the reply. */
  accepted: LogIndex;
  old: readonly OldSuccess[];
}

interface Office {
  readonly term: Term;
  readonly followers: Map<NodeNumber, Dealings>;
}

const mostOld = 50;

/** We trust nextIndex as evidence after it has stayed where it was for so many requests, although calls have failed. */
const leastSteady = 3;

/** A leader uses nextIndex within a heartbeat. */
const beforePanic: Millis = 500;

/**
 * A leader's variables cannot be seen, but its next request shows nextIndex, and its leaderCommit shows what
 * it has counted. We speak only if nothing but an old success explains them.
 */
export const oldRepliesAreDropped: ObservedDetector = {
  id: "old-replies-are-dropped",
  watch(cluster) {
    const offices = new Offices();
    /** The last old success of each leader for entries beyond its log. */
    const beyond = new Map<NodeNumber, Overreach>();
    let hasSnapshots = false;
    return (fact, found) => {
      hasSnapshots ||= fact.kind === "snapshotTaken" || fact.kind === "snapshotSaved";
      const old = offices.take(fact);
      const last = old && cluster.logOf(old.call.from)?.lastIndex;
      if (old !== undefined && last !== undefined && old.index > last) {
        const { from } = old.call;
        beyond.set(from, { old, last, term: cluster.termOf(from), time: fact.time });
      }
      for (const { node, message } of faultsIn(fact, "panic")) {
        const suspect = [...beyond.values()].find((each) => {
          const isNode = (node ?? each.old.call.from) === each.old.call.from;
          return (
            isNode && fact.time - each.time <= beforePanic && namesIndex(message, each, cluster)
          );
        });
        if (suspect !== undefined) found(overreached(suspect));
      }
      const call = placedAppendIn(fact, "called");
      const office = call && offices.of(call);
      if (call === undefined || office === undefined) return;
      const dealings = dealingsWith(call.to, office);
      const finding =
        (offices.isSteady ? movedByOld(call, dealings, hasSnapshots) : undefined) ??
        committedByOld(call, office, cluster);
      if (finding !== undefined) found(finding);
      offices.noteRequest(call, dealings);
    };
  },
};

/** Follows the present term of each leader. */
class Offices {
  readonly #offices = new Map<NodeNumber, Office>();
  #steady = 0;
  #wanders = false;

  /** Whether only replies move nextIndex. Some programs move it when they send, or when a call fails. */
  get isSteady(): boolean {
    return !this.#wanders && this.#steady >= leastSteady;
  }

  /** The office in which the request is sent; undefined if its sender has led a later term since. */
  of({ from, request: { term } }: Call): Office | undefined {
    const office = this.#offices.get(from);
    return office?.term === term ? office : undefined;
  }

  /** Gets every fact. Answers if it is an old success. */
  take(fact: ClusterFact): OldSuccess | undefined {
    if (fact.kind === "crashed") this.#offices.delete(fact.node);
    const sent = callIn(fact, "called", "AppendEntries");
    if (sent !== undefined && sent.request.term > (this.#offices.get(sent.from)?.term ?? 0)) {
      this.#offices.set(sent.from, { term: sent.request.term, followers: new Map() });
    }
    if (fact.kind !== "answered" && fact.kind !== "returned") return undefined;
    const { from, to, request, reply, returned } = fact.call;
    const office = this.#offices.get(from);
    if (office === undefined || request.kind === "RequestVote" || request.kind === "PreVote") {
      return undefined;
    }
    const dealings = dealingsWith(to, office);
    const placed = placedAppendIn(fact, fact.kind);
    if (fact.kind === "answered") {
      const isAccepted = request.term === office.term && reply?.isGranted !== false;
      const reach = placed === undefined ? Infinity : lastIn(placed);
      if (isAccepted) dealings.accepted = Math.max(dealings.accepted, reach);
      return undefined;
    }
    if (returned?.isOk !== true) {
      dealings.hasFailed ||= request.term === office.term;
      return undefined;
    }
    if (placed === undefined || request.term >= office.term || reply?.isGranted !== true) {
      dealings.heard++;
      return undefined;
    }
    const old = { call: placed, index: lastIn(placed) };
    dealings.old = [...dealings.old.slice(1 - mostOld), old];
    return old;
  }

  noteRequest(call: PlacedAppend, dealings: Dealings): void {
    if (dealings.heard <= 1) dealings.tried.add(call.request.prevLogIndex);
    if (call.request.entries.length === 0) return;
    const { last, heard, hasFailed, old } = dealings;
    dealings.last = call;
    if (last === undefined || old.length > 0) return;
    const step = call.request.prevLogIndex - last.request.prevLogIndex;
    dealings.isSpent ||= heard === 1 && step < 0;
    if (heard > 0) return;
    if (step !== 0) this.#wanders = true;
    else if (hasFailed) this.#steady++;
  }
}

function dealingsWith(follower: NodeNumber, { followers }: Office): Dealings {
  const fresh = { heard: 0, isSpent: false, hasFailed: false, accepted: 0, old: [] };
  const dealings = followers.get(follower) ?? { ...fresh, tried: new Set() };
  followers.set(follower, dealings);
  return dealings;
}

function lastIn({ request }: PlacedAppend): LogIndex {
  return request.prevLogIndex + request.entries.length;
}

/** The leader's nextIndex jumps to the end of an old success. */
function movedByOld(
  { request }: PlacedAppend,
  { last, tried, heard, isSpent, old }: Dealings,
  hasSnapshots: boolean,
): ObservedFinding | undefined {
  const { prevLogIndex: index, entries, leaderCommit = 0, term } = request;
  const success = old.find((each) => each.index === index);
  if (last === undefined || success === undefined || entries.length === 0) return undefined;
  if (tried.has(index) || index === lastIn(last)) return undefined;
  const before = last.request.prevLogIndex;
  // A snapshot moves nextIndex up to a committed entry. A leader may also take a reply that it does not
  // believe for a refusal, and go back by one entry or to the beginning.
  const isJump =
    index > before
      ? (heard === 0 || (heard === 1 && isSpent)) && !(hasSnapshots && index <= leaderCommit)
      : heard === 0 && index > 0 && before - index > old.length;
  const harm = `its nextIndex for this node jumps from ${before + 1} to ${index + 1}`;
  return isJump ? blamed(success, term, harm) : undefined;
}

/** The leader commits an entry of its term, and only old successes can have made the majority. */
function committedByOld(
  { from, request }: PlacedAppend,
  { followers }: Office,
  cluster: ObservedCluster,
): ObservedFinding | undefined {
  const index = request.leaderCommit ?? 0;
  const others = [...followers.values()].filter(({ accepted }) => accepted < index);
  const holders = 1 + followers.size - others.length;
  const olds = others.flatMap(({ old }) => old.find((each) => each.index >= index) ?? []);
  const [old] = olds;
  const needed = majorityOf(cluster.members);
  if (old === undefined || holders >= needed || holders + olds.length < needed) return undefined;
  if (!cluster.audit.isSound || cluster.logs.of(from).termAt(index) !== request.term) {
    return undefined;
  }
  const harm = `it commits entry ${index}, which only ${countedText(holders, "node")} of ${cluster.members} had by then`;
  return blamed(old, request.term, harm);
}

/** An old success for more entries than the `last` one that the leader of `term` has. */
interface Overreach {
  readonly old: OldSuccess;
  readonly last: LogIndex;
  readonly term: Term;
  readonly time: Millis;
}

/** Whether a panic has the position of the old success in the leader's list of entries, or one next to it. */
function namesIndex(message: string, { old }: Overreach, cluster: ObservedCluster): boolean {
  const position = old.index - (cluster.savedBy(old.call.from)?.placed?.start ?? 0);
  const numbers = message.match(/\d{1,9}/g) ?? [];
  return numbers.some((number) => Math.abs(Number(number) - position) <= 1);
}

function overreached({ old, last, term }: Overreach): ObservedFinding {
  const harm = `that reply confirms entry ${old.index}, but its log now ends with entry ${last}, and it panics`;
  return { ...blamed(old, term, harm), certainty: "likely" };
}

function blamed({ call }: OldSuccess, term: Term, harm: string): ObservedFinding {
  const { from, to, method, request, requestEvent, replyEvent } = call;
  return {
    about: `${from} ${term}`,
    text: `node ${from} leads term ${term}, but acts on a late reply of node ${to} to its ${method} of term ${request.term}: ${harm}. After each call, it must check that currentTerm is still the term of the request`,
    call,
    because: [requestEvent, replyEvent],
    node: from,
    clues: [{ kind: "reply", method, mentions: ["Success", "matchIndex"] }],
  };
}
