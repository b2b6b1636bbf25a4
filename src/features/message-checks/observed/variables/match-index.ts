import type { LogIndex, Term } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { replyClue } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { needsReplicaCounts } from "../model/detector-needs.ts";
import { indexText, variableWriteClue } from "../model/node-variables.ts";
import { Acknowledgements, lastAcknowledgedIndex } from "./acknowledgements.ts";

/** So many more writes must name the acknowledged entry than the one after it, before we trust that count. */
const enoughExact = 3;

/**
 * Figure 2: matchIndex is the highest entry known to be replicated. A value up to a committed entry can commit
 * nothing new, and a leader may reset the value as late as its first request to the follower.
 */
export const matchIndexIsAcknowledged: ObservedDetector = {
  id: "match-index-is-acknowledged",
  needs: { ...needsReplicaCounts, variables: ["currentTerm", "commitIndex", "matchIndex"] },
  watch(cluster) {
    const { variables } = cluster;
    const acknowledgements = new Acknowledgements(cluster);
    const replies = new LastReplies();
    /** The event in which each leader has last changed its value for each follower. */
    const written = new Map<string, TraceEvent>();
    let exactWrites = 0;
    return (fact, found, at) => {
      acknowledgements.take(fact);
      replies.take(fact);
      const step = variables.stepIn(fact);
      const { matchIndex, indexShift } = step?.now ?? {};
      if (step === undefined || matchIndex === undefined || indexShift === undefined) return;
      const { node: leader } = step;
      const term = variables.termIn(step.now);
      const hasOneForEachNode = matchIndex.value.length === cluster.members;
      if (term === undefined || !hasOneForEachNode || !variables.knows("commitIndex")) return;
      const followers = acknowledgements.followersOf(leader, term);
      for (const [node, value] of matchIndex.value.entries()) {
        const [index, reply] = [value + indexShift, replies.of(leader, node)];
        const isChanged = value !== step.before.matchIndex?.value[node];
        if (isChanged) written.set(`${leader} ${node}`, at);
        // Go's zero may stand for "no entry" in a program that counts from 0, too.
        if (value <= 0 || !followers.includes(node)) continue;
        if (isChanged && reply?.reply?.isGranted === true) {
          exactWrites +=
            Number(index === lastAcknowledgedIndex(reply)) -
            Number(index === lastAcknowledgedIndex(reply) + 1);
        }
        const isCommitted = index <= variables.committed;
        if (isCommitted || acknowledgements.isKnownToHold(node, index, leader, term)) continue;
        const mayNameNextEntry =
          exactWrites < enoughExact &&
          (index - 1 <= variables.committed ||
            acknowledgements.isKnownToHold(node, index - 1, leader, term));
        if (mayNameNextEntry) continue;
        const accepted = acknowledgements.acceptedBy(node, leader, term);
        const known = accepted === 0 ? "no entry" : `only up to entry ${accepted}`;
        const write = written.get(`${leader} ${node}`) ?? at;
        const sends = replyClue(reply ?? { method: "AppendEntries" }, ["matchIndex"]);
        found({
          about: `${leader} ${term}`,
          text: `node ${leader} leads term ${term} with ${matchIndex.name} ${indexText(value, index)} for node ${node}, which has acknowledged ${known} in this term`,
          ...reasonFor(index, term, isChanged ? reply : undefined),
          call: null,
          node: leader,
          because: [isChanged ? reply?.replyEvent : write],
          clues: [isChanged ? variableWriteClue(matchIndex.name, at, node) : sends],
        });
      }
    };
  },
};

/** `reply` has come just before the value was written. */
function reasonFor(
  index: LogIndex,
  term: Term,
  reply: Call | undefined,
): Omit<MistakeDescription, "text"> {
  const isOfEarlierTerm = reply !== undefined && reply.request.term < term;
  if (isOfEarlierTerm && lastAcknowledgedIndex(reply) === index) {
    return {
      reason: "late-reply",
      cause: `it acts on the reply to its ${reply.method} of term ${reply.request.term}`,
      advice: "After each call, it must check that currentTerm is still the term of the request",
    };
  }
  return {
    advice:
      "matchIndex is reset in each term, and advances only to the last entry of a request that the follower has accepted",
  };
}

/** The last reply to entries or to a snapshot that each node has got from each other one. */
class LastReplies {
  readonly #calls = new Map<string, Call>();

  of(leader: NodeNumber, follower: NodeNumber): Call | undefined {
    return this.#calls.get(`${leader} ${follower}`);
  }

  take(fact: ClusterFact): void {
    if (fact.kind !== "returned" || fact.call.returned?.isOk !== true) return;
    const { from, to, request } = fact.call;
    const isAboutLog = request.kind === "AppendEntries" || request.kind === "InstallSnapshot";
    if (isAboutLog) this.#calls.set(`${from} ${to}`, fact.call);
  }
}
