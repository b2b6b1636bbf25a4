import type { Millis } from "../../../../raft/index.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { endsWithComplaint, needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import type { RpcWaitFault } from "../model/program-faults.ts";
import {
  progressTimeoutMillis,
  type CalmPeriod,
  type ObservedExchange,
} from "../model/recent-calls.ts";
import { faultsIn } from "../model/test-end.ts";
import { awaitedNodesIn, durationText, observedNodesText } from "../progress/stall.ts";
import { blameOnLines, functionText } from "./blamed-lines.ts";
import { waitText } from "./hangs.ts";

const isStalled = endsWithComplaint("noLeader", "noAgreement", "leaderChanges");

/**
 * A leader or a candidate falls silent while one of its calls is lost, and its loop waits for its calls. A correct
 * Raft may have such a goroutine, but is never silent. No stack shows that this very call is awaited: it is a hint.
 */
export const lostCallsAreNotAwaited: ObservedDetector = {
  id: "lost-calls-are-not-awaited",
  needs: needsMessages({ all: ["PreVote", "otherMessage"], ending: isStalled }),
  watch: (cluster) => (fact, found) => {
    if (!isStalled(fact)) return;
    const { calm } = cluster.past;
    if (calm === undefined) return;
    const [longest] = faultsIn(fact, "callWait")
      .filter(({ node }) => calm.nodes.includes(node))
      .flatMap((wait) => silencesOf(wait.node, calm, cluster).map((each) => ({ wait, ...each })))
      .toSorted((one, other) => other.duration - one.duration);
    if (longest !== undefined) found(explained(longest.wait, longest));
  },
};

interface Silence {
  /** The node's last call before it. */
  readonly last: ObservedExchange;
  readonly duration: Millis;
  /** The nodes that are cut off, and whose calls have not returned meanwhile. */
  readonly awaited: readonly NodeNumber[];
}

/** The long times in which the node has sent no request, although nothing has reset its election timer. */
function silencesOf(
  node: NodeNumber,
  calm: CalmPeriod,
  cluster: ObservedCluster,
): readonly Silence[] {
  const exchanges = cluster.past.exchanges.filter(({ sent }) => sent <= calm.until);
  const own = exchanges.filter(({ call }) => call.from === node);
  const signs = exchanges.filter((each) => each.call.from === node || resetsTimerOf(node, each));
  return signs.flatMap(({ sent }, at) => {
    const [begin, end] = [Math.max(sent, calm.from), signs[at + 1]?.sent ?? calm.until];
    const last =
      end - begin < progressTimeoutMillis ? undefined : own.findLast((each) => each.sent <= sent);
    // The stack is from the end of the test, so it shows only the wait after the node's last kind of call.
    if (last === undefined || isOfLeader(last) !== isOfLeader(own.at(-1) ?? last)) return [];
    const ofTerm = own.filter(({ call }) => call.request.term === last.call.request.term);
    const awaited = awaitedNodesIn(ofTerm, begin + progressTimeoutMillis);
    return awaited.length === 0 ? [] : [{ last, duration: end - sent, awaited }];
  });
}

function resetsTimerOf(node: NodeNumber, exchange: ObservedExchange): boolean {
  const { to, request, reply } = exchange.call;
  if (to !== node || exchange.arrived === undefined) return false;
  return isOfLeader(exchange) ? (reply?.term ?? 0) <= request.term : reply?.isGranted === true;
}

function isOfLeader({ call: { request } }: ObservedExchange): boolean {
  return request.kind === "AppendEntries" || request.kind === "InstallSnapshot";
}

function explained(
  { node, at, wait }: RpcWaitFault,
  { last, duration, awaited }: Silence,
): ObservedFinding {
  const { term } = last.call.request;
  const [role, advice] = isOfLeader(last)
    ? [`the leader of term ${term}`, "A leader must not wait for all replies before it sends again"]
    : [
        `a candidate in term ${term}`,
        "A candidate must not wait for all replies, but count each vote when it arrives",
      ];
  const lost = `as ${role}, the node has called ${observedNodesText(awaited)}, which the tester has cut off`;
  return {
    about: "",
    text: `node ${node} sends no request for ${durationText(duration)}`,
    details: [`${lost}, and when the test fails, ${functionText(at)} ${waitText(wait)}`],
    advice,
    certainty: "likely",
    at: last.call.requestEvent,
    ...blameOnLines(node, [at]),
  };
}
