import type { Millis, Term } from "../../../../raft/index.ts";
import type { PossibleCause } from "../../../../rules/index.ts";
import { messageClues, possibleCause } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { ClusterFact, NodeNumber, Request, TesterComplaint } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import type { AssumptionName } from "../model/assumptions.ts";
import {
  exchangesOf,
  progressTimeoutMillis,
  type CalmPeriod,
  type ExchangeOf,
  type ObservedExchange,
} from "../model/recent-calls.ts";
import { faultsIn, hasTesterComplaint } from "../model/test-end.ts";

/** Says why nothing moved, and who must change; undefined if the evidence does not show this cause. */
export type StallExplanation = (
  calm: CalmPeriod,
  cluster: ObservedCluster,
  complaints: readonly TesterComplaint[],
) => Omit<ObservedFinding, "about" | "certainty"> | undefined;

/**
 * A rule that looks at the end of a test that has failed with one of these complaints. Its finding is a
 * hint, because a busy machine can slow down a correct program, too.
 */
export function stallDetector(
  id: ObservedDetector["id"],
  assumptions: readonly AssumptionName[],
  kinds: readonly TesterComplaint["kind"][],
  explain: StallExplanation,
): ObservedDetector {
  const calmBefore = (end: ClusterFact, cluster: ObservedCluster): CalmPeriod | undefined => {
    const calm = hasTesterComplaint(end, ...kinds) ? cluster.past.calm : undefined;
    return calm === undefined || hasStuckNode(calm, cluster) ? undefined : calm;
  };
  return {
    id,
    needs: needsMessages({
      assumptions,
      all: ["PreVote", "otherMessage"],
      occasions: [],
      ending: (end, cluster) => calmBefore(end, cluster) !== undefined,
    }),
    watch: (cluster) => (fact, found) => {
      if (fact.kind !== "testEnded") return;
      const calm = calmBefore(fact, cluster);
      if (calm === undefined) return;
      const cause = explain(calm, cluster, fact.complaints);
      const isBlocked = faultsIn(fact, "callWait").some(({ node }) => node === cause?.node);
      if (cause === undefined || (isBlocked && aboutTimers.includes(id))) return;
      found({ about: "", certainty: "likely", ...cause });
    },
  };
}

/** A loop that waits for its calls does not look at the election timer, so the timer is not to blame. */
const aboutTimers: readonly ObservedDetector["id"][] = [
  "refusal-keeps-timer",
  "timeout-starts-election",
];

/** A node whose handlers do not return is in a deadlock, and that explains all that it fails to do. */
function hasStuckNode({ nodes, from, until }: CalmPeriod, cluster: ObservedCluster): boolean {
  return cluster.past.exchanges.some(({ call, arrived = until, answered }) => {
    const isStuck =
      answered === undefined && arrived >= from && until - arrived >= progressTimeoutMillis;
    return isStuck && nodes.includes(call.to);
  });
}

/** The connected nodes that have not applied the tester's last command. */
export function nodesMissingLastCommand(
  { nodes }: CalmPeriod,
  cluster: ObservedCluster,
): readonly NodeNumber[] {
  return nodes.filter((node) => !cluster.services.hasAppliedLastCommand(node));
}

/** The calls of one node in one term, oldest first. */
export interface CallsInTerm<K extends Request["kind"]> {
  readonly node: NodeNumber;
  readonly term: Term;
  readonly first: ExchangeOf<K>;
  readonly exchanges: readonly ExchangeOf<K>[];
}

/** Groups the calls of these kinds by their sender and term, in the order of their first calls. */
export function callsByTerm<K extends Request["kind"]>(
  exchanges: readonly ObservedExchange[],
  ...kinds: readonly K[]
): readonly CallsInTerm<K>[] {
  const groups = new Map<string, CallsInTerm<K> & { exchanges: ExchangeOf<K>[] }>();
  for (const first of exchangesOf(exchanges, ...kinds)) {
    const [node, { term }] = [first.call.from, first.call.request];
    const group = groups.get(`${node} ${term}`) ?? { node, term, first, exchanges: [] };
    groups.set(`${node} ${term}`, group);
    group.exchanges.push(first);
  }
  return [...groups.values()];
}

/** When the node began a newer term, or was told of one; infinity if neither happened. */
export function endOfTerm(node: NodeNumber, term: Term, cluster: ObservedCluster): Millis {
  let end = Number.POSITIVE_INFINITY;
  for (const { call, sent, arrived = end, heard = end } of cluster.past.exchanges) {
    if (sent >= end) break;
    if (call.from === node && (call.reply?.term ?? 0) > term) end = Math.min(end, heard);
    if (call.request.kind === "PreVote" || call.request.term <= term) continue;
    if (call.from === node) end = Math.min(end, sent);
    if (call.to === node) end = Math.min(end, arrived);
  }
  return end;
}

/** The nodes that could not answer these calls, and whose calls had not returned at that time. */
export function awaitedNodesIn(
  exchanges: readonly ObservedExchange[],
  time: Millis,
): readonly NodeNumber[] {
  const open = exchanges.filter(({ isReachable, sent, ended = time }) => {
    return !isReachable && sent < time && ended >= time;
  });
  return [...new Set(open.map(({ call }) => call.to))].toSorted((one, other) => one - other);
}

/** A call to a node that cannot answer, for which its sender may have waited all the time from `from` to `until`. */
export function findPendingCall(
  node: NodeNumber,
  from: Millis,
  until: Millis,
  { past }: ObservedCluster,
): ObservedExchange | undefined {
  return past.exchanges.findLast(({ call, isReachable, sent, ended = until }) => {
    return call.from === node && !isReachable && sent <= from && ended >= until;
  });
}

/** The cause that an open call leaves possible. */
export function awaitedReplyCause({ call }: ObservedExchange): PossibleCause {
  return possibleCause(
    `node ${call.from} waits for the reply of node ${call.to}, which the tester has cut off`,
    ...messageClues("call", call),
  );
}

export function observedNodesText(nodes: readonly NodeNumber[]): string {
  if (nodes.length === 1) return `node ${nodes[0]}`;
  return `nodes ${nodes.slice(0, -1).join(", ")} and ${nodes.at(-1)}`;
}

export function durationText(duration: Millis): string {
  return duration < 1000 ? `${Math.round(duration)} ms` : `${Math.round(duration / 100) / 10} s`;
}
