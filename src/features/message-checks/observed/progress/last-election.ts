import { majorityOf, type Millis } from "../../../../raft/index.ts";
import { callerClue } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { ClusterFact } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { callsByTerm, durationText } from "./stall.ts";

/** We do not know the election timeout. The time until the first election is our only measure of it. */
const longSilence = { min: 6000, firstTimeouts: 3 };

/** Nobody wins an election, and nobody begins another one. It is a hint, because a timeout may be very long. */
export const candidateTriesAgain: ObservedDetector = {
  id: "timeout-starts-election",
  needs: needsMessages({
    assumptions: ["voteGranted"],
    all: ["PreVote", "otherMessage"],
    occasions: ["elections"],
    ending: (end, cluster) => lostElection(end, cluster) !== undefined,
  }),
  watch: (cluster) => (fact, found) => {
    const lost = lostElection(fact, cluster);
    if (lost === undefined) return;
    const { call, silence } = lost;
    found({
      about: "",
      text: `nobody wins the election of term ${call.request.term}, and no node asks for votes again in the next ${durationText(silence)}`,
      advice:
        "A candidate that has not won must start a new election when its timeout passes again",
      call,
      node: call.from,
      at: call.requestEvent,
      certainty: "likely",
      clues: [callerClue(call)],
    });
  },
};

/** The last request of the run, if it is of an election that was refused, and a long silence has followed. */
function lostElection(end: ClusterFact, { past, members }: ObservedCluster) {
  const calm = end.kind === "testEnded" ? past.calm : undefined;
  const last = calm?.exchanges.at(-1);
  if (calm === undefined || last?.call.request.kind !== "RequestVote") return undefined;
  const silence: Millis = calm.until - last.sent;
  const firstTimeout = past.exchanges[0]?.sent ?? 0;
  const isLong = silence >= Math.max(longSilence.min, longSilence.firstTimeouts * firstTimeout);
  const candidacies = callsByTerm(calm.exchanges, "RequestVote").filter(({ term }) => {
    return term === last.call.request.term;
  });
  const haveAllLost = candidacies.every(({ exchanges }) => {
    const refusals = exchanges.filter(({ call }) => call.reply?.isGranted === false);
    return (
      calm.nodes.length - new Set(refusals.map(({ call }) => call.to)).size < majorityOf(members)
    );
  });
  return isLong && haveAllLost ? { call: last.call, silence } : undefined;
}
