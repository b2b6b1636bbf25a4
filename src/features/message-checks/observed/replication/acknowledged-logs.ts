import { majorityOf, type LogIndex, type Term } from "../../../../raft/index.ts";
import {
  indexedAppendIn,
  isHeartbeat,
  isIndexedAppend,
  requestsGrantedBy,
  type IndexedAppend,
} from "../model/calls.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { isMoreUpToDate, type LogEnd } from "../model/rebuilt-log.ts";

/** A success, or a leader's own request, that shows that the node's log reaches `end`. */
export interface Acknowledgement {
  readonly end: LogEnd;
  readonly call: Call;
  /** The term of the newest leader that is known to hold the entry, too. */
  leaderTerm: Term;
  /** A request that ended earlier, and that the node got afterwards. A careless follower cuts its log there. */
  shorter?: LogIndex;
}

interface Bounds {
  /** Undefined once a later leader may have replaced the entry. */
  acknowledged: Acknowledgement | undefined;
  /** The node has held the entries up to this index, and they are committed. */
  committed: LogIndex;
  /** The newest entry that the node has got or sent. It has refused those of a term before `asked`. */
  newest: LogEnd;
  /** The newest term whose leader has reached the node, or that the node has led. */
  leaderTerm: Term;
  /** The newest term in which the node has asked for votes since its start. */
  asked: Term;
  election: { readonly term: Term; readonly voters: Set<NodeNumber> };
  /** The newest term in which the node may have appended entries of its own. */
  won: Term;
  /** True from a restart until the node accepts entries again. */
  hasRestarted: boolean;
}

/**
 * The least and the most that each node's log can hold. Unlike `RebuiltLogs`, this needs no reply to every
 * request, and no log that begins empty.
 */
export class AcknowledgedLogs {
  readonly #nodes = new Map<NodeNumber, Bounds>();
  /** Entries of other terms come from an earlier run, and any node may have them on its disk. */
  readonly #ledTerms = new Set<Term>();
  #members = 0;

  of(node: NodeNumber): Readonly<Bounds> {
    return this.#of(node);
  }

  /** The node's log must reach this index. */
  minIndexOf(node: NodeNumber): LogIndex {
    const { committed, acknowledged } = this.#of(node);
    return Math.max(committed, acknowledged?.end.index ?? 0);
  }

  /** The log of the sender of this RequestVote is at most as up-to-date as this. */
  candidacyIn({ from, request }: Call): LogEnd {
    const { newest, won } = this.#of(from);
    if (request.kind !== "RequestVote") return newest;
    const { lastLogIndex, lastLogTerm: term = Math.max(won, newest.term) } = request;
    // Entries that a leader has never sent are in no voter's log, so only their term matters.
    const claim = { term, index: lastLogIndex ?? (term > newest.term ? Infinity : 0) };
    return isMoreUpToDate(claim, newest) ? claim : newest;
  }

  take(fact: ClusterFact): void {
    if (fact.kind === "appeared") this.#members = Math.max(this.#members, fact.members);
    if (fact.kind === "crashed") this.#crash(fact.node);
    if (!("call" in fact)) return;
    const { call } = fact;
    const { kind } = call.request;
    if (fact.kind === "returned" && call.returned?.isOk === true) this.#count(call);
    if (fact.kind === "called" && kind === "RequestVote")
      this.#of(call.from).asked = call.request.term;
    if (kind !== "AppendEntries" && kind !== "InstallSnapshot") return;
    if (fact.kind === "called") this.#send(call);
    if (fact.kind === "arrived") this.#receive(call);
    const answered = indexedAppendIn(fact, "answered");
    if (answered?.reply?.isGranted === true) this.#acknowledge(answered);
  }

  #crash(node: NodeNumber): void {
    const own = this.#of(node);
    own.hasRestarted = true;
    own.asked = 0;
    // A leader may send an entry before it has saved it.
    if (own.acknowledged?.call.from === node) own.acknowledged = undefined;
  }

  #count(call: Call): void {
    const own = this.#of(call.from);
    for (const { to, request } of requestsGrantedBy(call, "RequestVote")) {
      const { term } = request;
      if (term > own.election.term) own.election = { term, voters: new Set([call.from]) };
      if (term < own.election.term) continue;
      if (own.election.voters.add(to).size >= majorityOf(this.#members)) own.won = term;
    }
  }

  #send(call: Call): void {
    const { from, request } = call;
    const own = this.#of(from);
    this.#ledTerms.add(request.term);
    own.won = Math.max(own.won, request.term);
    if (isMoreUpToDate(lastEntryIn(call), own.newest)) own.newest = lastEntryIn(call);
    if (request.kind !== "AppendEntries") return;
    own.committed = Math.max(own.committed, request.leaderCommit ?? 0);
    if (!isIndexedAppend(call) || isHeartbeat(call) || request.term < own.leaderTerm) return;
    const end = lastEntryIn(call);
    own.leaderTerm = request.term;
    const isNewest = own.acknowledged === undefined || isMoreUpToDate(end, own.acknowledged.end);
    if (isNewest && end.term === request.term)
      own.acknowledged = { end, call, leaderTerm: request.term };
  }

  #receive(call: Call): void {
    const { to, request } = call;
    const own = this.#of(to);
    const last = lastEntryIn(call);
    if (request.term >= own.asked && isMoreUpToDate(last, own.newest)) own.newest = last;
    own.leaderTerm = Math.max(own.leaderTerm, request.term);
    const { acknowledged } = own;
    if (acknowledged === undefined) return;
    if (request.term > acknowledged.leaderTerm) {
      if (followsEntry(call, acknowledged.end)) acknowledged.leaderTerm = request.term;
      else own.acknowledged = undefined;
    }
    if (request.term !== acknowledged.leaderTerm || request.kind !== "AppendEntries") return;
    const end = (request.prevLogIndex ?? Infinity) + (request.entries?.length ?? Infinity);
    if (end < (acknowledged.shorter ?? acknowledged.end.index)) acknowledged.shorter = end;
  }

  #acknowledge(call: IndexedAppend): void {
    const { term, leaderCommit = 0 } = call.request;
    const own = this.#of(call.to);
    const end = lastEntryIn(call);
    // Many followers say success to a heartbeat without looking at their log.
    if (isHeartbeat(call)) return;
    const mayBeReplaced = term < own.leaderTerm;
    const isOfEarlierRun = !this.#ledTerms.has(end.term);
    if (mayBeReplaced || isOfEarlierRun) return;
    own.hasRestarted = false;
    own.committed = Math.max(own.committed, Math.min(leaderCommit, end.index));
    if (end.index >= (own.acknowledged?.end.index ?? 0))
      own.acknowledged = { end, call, leaderTerm: term };
    else if (own.acknowledged !== undefined) own.acknowledged.shorter ??= end.index;
  }

  #of(node: NodeNumber): Bounds {
    let bounds = this.#nodes.get(node);
    if (bounds === undefined) {
      const election = { term: 0, voters: new Set([node]) };
      const numbers = { committed: 0, leaderTerm: 0, asked: 0, won: 0 };
      const newest = { index: 0, term: 0 };
      bounds = { ...numbers, newest, election, acknowledged: undefined, hasRestarted: false };
      this.#nodes.set(node, bounds);
    }
    return bounds;
  }
}

/** Whether the request shows that its sender holds the entry. That leader then never replaces it. */
function followsEntry({ request }: Call, { index, term }: LogEnd): boolean {
  if (request.kind !== "AppendEntries") return false;
  return request.prevLogTerm === term && (request.prevLogIndex ?? 0) >= index;
}

/** The newest entry that a request may bring. */
function lastEntryIn({ request }: Call): LogEnd {
  if (request.kind !== "AppendEntries" || request.entries === undefined)
    return { index: Infinity, term: request.term };
  const last = request.entries.at(-1);
  if (last === undefined) return { index: 0, term: 0 };
  if (request.prevLogIndex === undefined) return { index: Infinity, term: request.term };
  return { index: request.prevLogIndex + request.entries.length, term: last.term };
}
