import { placedAppendIn, type PlacedAppend } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, PlacedLog } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { lastIndexOf, savedTermAt } from "../model/placed-log.ts";

interface AcceptedAppend {
  readonly call: PlacedAppend;
  /**
   * The logs that the receiver had on its disk while it handled the request, oldest first. A log is
   * undefined if its indexes are not known.
   */
  readonly logs: readonly (PlacedLog | undefined)[];
}

/** If the fact is a reply that accepts entries: the request, and the logs of the node that replied. */
function acceptedAppendIn(fact: ClusterFact, cluster: ObservedCluster): AcceptedAppend | undefined {
  const call = placedAppendIn(fact, "answered");
  if (call?.reply?.isGranted !== true) return undefined;
  return { call, logs: cluster.statesDuring(call).map(({ placed }) => placed) };
}

/** Blames the node that has handled the call. */
function inHandler(call: Call, mentions: readonly string[]) {
  const clues = [{ kind: "handler", method: call.method, mentions }] as const;
  return { call, because: [call.requestEvent], node: call.to, clues };
}

export const conflictIsRemoved: ObservedDetector = {
  id: "conflict-is-removed",
  watch(cluster) {
    return (fact, found) => {
      const taken = acceptedAppendIn(fact, cluster);
      const last = taken?.logs.at(-1);
      if (taken === undefined || last === undefined) return;
      const { call, logs } = taken;
      const { from, to, request } = call;
      const first = request.prevLogIndex + 1;
      // Other handlers may have saved the log meanwhile, so one log without the conflict is enough.
      const conflicts = logs.map((log) =>
        log === undefined
          ? -1
          : request.entries.findIndex((entry, at) => {
              const term = savedTermAt(log, first + at);
              return term !== undefined && term !== entry.term;
            }),
      );
      const at = conflicts.at(-1) ?? -1;
      if (conflicts.includes(-1)) return;
      const text = `node ${to} says that it took entry ${first + at} of term ${request.entries[at]?.term} from node ${from}, but it has kept an entry of term ${savedTermAt(last, first + at)} there`;
      found({ about: `${to} ${first + at}`, text, ...inHandler(call, ["[:", "Entries", "Term"]) });
    };
  },
};

export const entriesAreSaved: ObservedDetector = {
  id: "entries-are-saved",
  watch(cluster) {
    return (fact, found) => {
      const taken = acceptedAppendIn(fact, cluster);
      const last = taken?.logs.at(-1);
      if (taken === undefined || last === undefined) return;
      const { call, logs } = taken;
      const { from, to, request } = call;
      if (request.entries.length === 0) return;
      const index = request.prevLogIndex + request.entries.length;
      if (!logs.every((log) => log !== undefined && lastIndexOf(log) < index)) return;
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
  watch(cluster) {
    return (fact, found) => {
      const taken = acceptedAppendIn(fact, cluster);
      if (taken === undefined || !cluster.isAlone(taken.call)) return;
      const { call, logs } = taken;
      const { from, to, request } = call;
      const [before, after] = [logs[0], logs.at(-1)];
      if (before === undefined || after === undefined || logs.length < 2) return;
      const first = request.prevLogIndex + 1;
      const agrees = request.entries.every(
        (entry, at) => savedTermAt(before, first + at) === entry.term,
      );
      const lost = lastIndexOf(after) + 1;
      // Only this leader can make entries of its term. It may already have counted this follower as a
      // holder of the lost entry.
      if (!agrees || savedTermAt(before, lost) !== request.term) return;
      const text = `node ${to} removes entry ${lost} and all after it when it gets an older ${call.method} from node ${from}, but no entry in that request conflicts with them`;
      found({ about: `${to} ${lost}`, text, ...inHandler(call, ["[:", "PrevLogIndex"]) });
    };
  },
};
