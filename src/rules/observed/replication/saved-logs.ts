import { isHeartbeat, placedAppendIn, type PlacedAppend } from "../model/calls.ts";
import { handlerClue } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, PlacedLog } from "../model/facts.ts";
import { ofSavedLogs } from "../model/needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { lastIndexOf, savedTermAt } from "../model/placed-log.ts";
import { endOf } from "../model/rebuilt-log.ts";

interface AcceptedAppend {
  readonly call: PlacedAppend;
  /**
   * The logs that the receiver had on its disk while it handled the request, oldest first. A log is
   * undefined if its indexes are not known.
   */
  readonly logs: readonly (PlacedLog | undefined)[];
  /** The last of these logs, which the receiver had when it replied. */
  readonly last: PlacedLog;
}

/** If the fact is a reply that accepts entries: the request, and the logs of the node that replied. */
function acceptedAppendIn(fact: ClusterFact, cluster: ObservedCluster): AcceptedAppend | undefined {
  const call = placedAppendIn(fact, "answered");
  if (call?.reply?.isGranted !== true) return undefined;
  const logs = cluster.statesDuring(call).map(({ placed }) => placed);
  const last = logs.at(-1);
  return last && { call, logs, last };
}

/** Blames the node that has handled the call. */
function inHandler(call: Call, mentions: readonly string[]) {
  return {
    call,
    because: [call.requestEvent],
    node: call.to,
    clues: [handlerClue(call, mentions)],
  };
}

/** Figure 2: if an existing entry conflicts with a new one, delete it and all that follow it. */
export const conflictIsRemoved: ObservedDetector = {
  id: "conflict-is-removed",
  needs: ofSavedLogs,
  watch(cluster) {
    return (fact, found) => {
      const accepted = acceptedAppendIn(fact, cluster);
      if (accepted === undefined) return;
      const { call, logs, last } = accepted;
      const { from, to, request } = call;
      const first = request.prevLogIndex + 1;
      const conflictIn = (log: PlacedLog): number =>
        request.entries.findIndex(
          ({ term }, at) => (savedTermAt(log, first + at) ?? term) !== term,
        );
      // Other handlers may have saved the log meanwhile, so one log without the conflict is enough.
      const conflictsThroughout = logs.every((log) => log !== undefined && conflictIn(log) !== -1);
      if (!conflictsThroughout) return;
      const at = conflictIn(last);
      const text = `node ${to} says that it took entry ${first + at} of term ${request.entries[at]?.term} from node ${from}, but it has kept an entry of term ${savedTermAt(last, first + at)} there`;
      found({ about: `${to} ${first + at}`, text, ...inHandler(call, ["[:", "Entries", "Term"]) });
    };
  },
};

/** Figure 2: the log is updated on stable storage before responding to RPCs. */
export const entriesAreSaved: ObservedDetector = {
  id: "entries-are-saved",
  needs: ofSavedLogs,
  watch(cluster) {
    return (fact, found) => {
      const accepted = acceptedAppendIn(fact, cluster);
      if (accepted === undefined || isHeartbeat(accepted.call)) return;
      const { call, logs, last } = accepted;
      const { from, to, request } = call;
      const index = endOf(request);
      const isShortThroughout = logs.every((log) => log !== undefined && lastIndexOf(log) < index);
      if (!isShortThroughout) return;
      const text = `node ${to} says that it holds entry ${index} from node ${from}, but it has saved only up to entry ${lastIndexOf(last)}: a crash now would lose it`;
      found({ about: `${to} ${index}`, text, ...inHandler(call, ["append(", "Entries"]) });
    };
  },
};

/**
 * A follower may get a late request that has fewer entries than its log has by now. It must not remove
 * the entries that came since.
 */
export const lateRequestKeepsLog: ObservedDetector = {
  id: "late-request-keeps-log",
  needs: ofSavedLogs,
  watch(cluster) {
    return (fact, found) => {
      const accepted = acceptedAppendIn(fact, cluster);
      if (accepted === undefined || !cluster.isAlone(accepted.call)) return;
      const { call, logs, last: after } = accepted;
      const { from, to, request } = call;
      const [before] = logs;
      const hasSavedMeanwhile = logs.length > 1;
      if (before === undefined || !hasSavedMeanwhile) return;
      const first = request.prevLogIndex + 1;
      const hadAllEntries = request.entries.every(
        (entry, at) => savedTermAt(before, first + at) === entry.term,
      );
      const lost = lastIndexOf(after) + 1;
      // Only this leader can make entries of its term. It may already have counted this follower as a
      // holder of the lost entry.
      const hasLostLeadersEntry = savedTermAt(before, lost) === request.term;
      if (!hadAllEntries || !hasLostLeadersEntry) return;
      const text = `node ${to} removes entry ${lost} and all after it when it gets an older ${call.method} from node ${from}, but no entry in that request conflicts with them`;
      found({ about: `${to} ${lost}`, text, ...inHandler(call, ["[:", "PrevLogIndex"]) });
    };
  },
};
