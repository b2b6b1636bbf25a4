import { getOrInsert } from "../../../../platform/index.ts";
import { majorityOf, type LogIndex, type Term } from "../../../../raft/index.ts";
import { isHeartbeat, isIndexedAppend } from "../model/calls.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { lastIndexOfSlice } from "../model/rebuilt-log.ts";

interface Follower {
  /** The last index to which it has said success, whether or not the leader got the reply. */
  accepted: LogIndex;
  /** Its handlers that still run. Another reply may already tell of their entries. */
  readonly open: Set<Call>;
  hasRefused: boolean;
}

/** What each follower has answered to each leader in each term. In doubt, it has acknowledged. */
export class Acknowledgements {
  readonly #cluster: ObservedCluster;
  /** By candidate and term. A follower is listed from the first request that it is sent as a follower. */
  readonly #terms = new Map<string, Map<NodeNumber, Follower>>();

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
  }

  /** The nodes to which the node has sent a request as the leader of this term. */
  followersOf(leader: NodeNumber, term: Term): readonly NodeNumber[] {
    return [...(this.#terms.get(`${leader} ${term}`)?.keys() ?? [])];
  }

  acceptedBy(node: NodeNumber, leader: NodeNumber, term: Term): LogIndex {
    const { accepted = 0, open = [] } = this.#terms.get(`${leader} ${term}`)?.get(node) ?? {};
    return Math.max(accepted, ...[...open].map(lastAcknowledgedIndex));
  }

  /** Whether the leader can know from a reply of this term that the node holds the entry. */
  isKnownToHold(node: NodeNumber, index: LogIndex, leader: NodeNumber, term: Term): boolean {
    if (this.acceptedBy(node, leader, term) >= index) return true;
    // A refusal may name the follower's last entry. If the leader has the same one, their logs match (§5.3).
    const hasRefused = this.#terms.get(`${leader} ${term}`)?.get(node)?.hasRefused === true;
    const [theirs, own] = [node, leader].map((each) => this.#cluster.logOf(each)?.entryAt(index));
    return hasRefused && theirs !== undefined && theirs.term === own?.term;
  }

  /** The highest index that a majority has accepted. The leader itself is one of the majority. */
  onMajority(leader: NodeNumber, term: Term): LogIndex {
    const accepted = this.followersOf(leader, term).map((node) => {
      return this.acceptedBy(node, leader, term);
    });
    const highestFirst = [Infinity, ...accepted.toSorted((one, other) => other - one)];
    return highestFirst[majorityOf(this.#cluster.members) - 1] ?? 0;
  }

  take(fact: ClusterFact): void {
    if (!("call" in fact) || fact.call.request.kind === "PreVote") return;
    const { call } = fact;
    const key = `${call.from} ${call.request.term}`;
    if (call.request.kind === "RequestVote") {
      return void getOrInsert(this.#terms, key, () => new Map());
    }
    const followers = this.#terms.get(key);
    if (followers === undefined) return;
    const follower = getOrInsert(followers, call.to, () => {
      return { accepted: 0, open: new Set<Call>(), hasRefused: false };
    });
    if (fact.kind === "arrived") follower.open.add(call);
    if (fact.kind === "called" || fact.kind === "arrived" || !follower.open.delete(call)) return;
    if (call.reply?.isGranted === false) follower.hasRefused = true;
    else follower.accepted = Math.max(follower.accepted, lastAcknowledgedIndex(call));
  }
}

/** The last index that a success confirms; Infinity if that is not known. */
export function lastAcknowledgedIndex(call: Call): LogIndex {
  const { request } = call;
  if (request.kind === "InstallSnapshot") return request.lastIncludedIndex ?? Infinity;
  if (isIndexedAppend(call)) return lastIndexOfSlice(call.request);
  return isHeartbeat(call) && (request.sent?.prevLogIndex ?? 0) <= 0 ? 0 : Infinity;
}
