import { callInFact, indexedAppendIn } from "../model/calls.ts";
import { persistenceAdvice, possibleCause, restartClues } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { loggedEntryText } from "../model/sent-value-text.ts";
import { isMoreUpToDate, type LogEnd } from "../model/rebuilt-log.ts";
import { AcknowledgedLogs, type Acknowledgement } from "./acknowledged-logs.ts";

// These detectors hold a node to what it has said in its messages. They need no saved state.

/**
 * Mostly a hint, because a node may have another reason to refuse, or may compare logs wrongly. It is an error
 * if a node that has kept its term calls its own log empty, in a program whose candidates otherwise name theirs.
 */
export const restartKeepsLog: ObservedDetector = {
  id: "log-survives-restart",
  needs: needsMessages({
    assumptions: ["voteGranted", "lastLog", "success", "entries"],
    occasions: ["restarts", "entries"],
  }),
  watch(cluster) {
    const votes = new OlderVotes(cluster);
    let namesLogs = false;
    return (fact, found) => {
      namesLogs ||= (candidacyIn(fact)?.request.lastLogIndex ?? 0) > 0;
      const older = votes.take(fact);
      const loss =
        older === undefined
          ? lossIn(fact, votes.logs)
          : { ...older, node: older.call.to, act: "it votes for a log without that entry" };
      if (loss === undefined || !votes.logs.of(loss.node).hasRestarted) return;
      const { node, call, held, act } = loss;
      const text = `node ${node} had entry ${held.index}, but after its restart ${act}`;
      const blame = { about: `${node}`, text, advice: persistenceAdvice, call, node };
      if (call.hasKeptTerm === true && call.from === node && namesLogs) {
        const cause = "it has kept its term, but not its log";
        return found({ ...blame, reason: "log-forgotten", cause, clues: restartClues });
      }
      const possibleCauses = [possibleCause("it has started without its log", ...restartClues)];
      found({ ...blame, possibleCauses, certainty: "likely" });
    };
  },
};

function candidacyIn(fact: ClusterFact) {
  return callInFact(fact, "called", "RequestVote") ?? callInFact(fact, "called", "PreVote");
}

/** A message that shows that its sender lacks an entry that it has held. */
function lossIn(fact: ClusterFact, logs: AcknowledgedLogs) {
  const asked = candidacyIn(fact);
  if (asked !== undefined) {
    const index = logs.minIndexOf(asked.from);
    // Some candidates name one entry too few, so only an empty log in place of two entries or more counts.
    const claimsEmptyLog = asked.request.lastLogIndex === 0;
    if (!claimsEmptyLog || index < 2) return undefined;
    const act = "it asks for votes with an empty log";
    return { node: asked.from, call: asked, held: { index }, act };
  }
  const call = indexedAppendIn(fact, "answered");
  if (call === undefined) return undefined;
  const { prevLogIndex: index, term } = call.request;
  const isRefusedForLog = call.reply?.isGranted === false && call.reply.term === term;
  const hasHeldPrevious = index !== 0 && index <= logs.minIndexOf(call.to);
  const isOfNewestLeader = term >= logs.of(call.to).leaderTerm;
  if (!isRefusedForLog || !hasHeldPrevious || !isOfNewestLeader) return undefined;
  return { node: call.to, call, held: { index }, act: "it refuses what follows that entry" };
}

export const voteRespectsAcknowledged: ObservedDetector = {
  id: "vote-for-up-to-date-log",
  needs: needsMessages({
    assumptions: ["voteGranted", "lastLog", "success", "entries"],
    occasions: ["votes", "entries"],
  }),
  watch(cluster) {
    const votes = new OlderVotes(cluster);
    return (fact, found) => {
      const older = votes.take(fact);
      if (older === undefined || votes.logs.of(older.call.to).hasRestarted) return;
      const { call, held, theirs, acknowledged } = older;
      const { from, to, method, request } = call;
      const log =
        theirs.index === 0 ? "is empty" : `goes no further than ${loggedEntryText(theirs)}`;
      const hasSent = acknowledged.call.from === to;
      const text = `node ${to} votes for node ${from} in term ${request.term}, although node ${from}'s log ${log} and node ${to} has ${hasSent ? "sent" : "acknowledged"} ${loggedEntryText(held)}`;
      const shown = hasSent ? acknowledged.call.requestEvent : acknowledged.call.replyEvent;
      const because = [shown, call.requestEvent];
      const blame = { about: `${to} ${request.term}`, text, call, because, node: to };
      const votesClue = { kind: "handler", method } as const;
      const mayBeCut = (acknowledged.shorter ?? Infinity) <= theirs.index;
      if (!mayBeCut) {
        const advice = "A voter must refuse a log that is older than its own";
        return found({ ...blame, advice, clues: [votesClue] });
      }
      const append = acknowledged.call.method;
      const possibleCauses = [
        possibleCause("it does not compare the logs", votesClue),
        possibleCause(`a late ${append} has made it remove entries that did not conflict`, {
          kind: "handler",
          method: append,
        }),
      ];
      found({ ...blame, possibleCauses });
    };
  },
};

interface OlderVote {
  readonly call: Call;
  readonly acknowledged: Acknowledgement;
  readonly held: LogEnd;
  readonly theirs: LogEnd;
}

/** Finds the votes for a log that is older than the voter has acknowledged. */
class OlderVotes {
  readonly logs = new AcknowledgedLogs();
  readonly #cluster: ObservedCluster;
  /** What the voter had acknowledged before we gave it the request. */
  readonly #before = new WeakMap<Call, Acknowledgement | undefined>();

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
  }

  take(fact: ClusterFact): OlderVote | undefined {
    this.logs.take(fact);
    const arrived = callInFact(fact, "arrived", "RequestVote");
    if (arrived !== undefined) this.#before.set(arrived, this.logs.of(arrived.to).acknowledged);
    const call = callInFact(fact, "answered", "RequestVote");
    if (call?.reply?.isGranted !== true || this.#cluster.knowsAsLeader(call)) return undefined;
    const acknowledged = this.#before.get(call);
    // A later leader may have changed the log while the request waited.
    if (acknowledged?.leaderTerm !== this.logs.of(call.to).leaderTerm) return undefined;
    const [held, theirs] = [acknowledged.end, this.logs.candidacyIn(call)];
    return isMoreUpToDate(held, theirs) ? { call, acknowledged, held, theirs } : undefined;
  }
}
