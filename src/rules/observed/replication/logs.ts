import type { Entry } from "../../../raft/index.ts";
import type { Call, ClusterFact, NodeNumber, PlacedLog } from "../model/facts.ts";
import { isSameCommand } from "../model/log-mistakes.ts";
import { remembered } from "../model/remembered.ts";
import {
  lastIndexOf,
  placedAppendIn,
  savedTermAt,
  type ObservedDetector,
  type PlacedAppend,
  type ObservedCluster,
} from "../model/rule.ts";

export const observedLogMatching: ObservedDetector = {
  id: "log-matching",
  watch() {
    /** A whole call, with its reply and its other entries, would take many times the memory. */
    const known = remembered<
      string,
      { readonly entry: Entry } & Pick<Call, "from" | "requestEvent">
    >();
    /** The last entry sent at each index. Most entries are sent again, and need no second check. */
    const newest: Entry[] = [];
    return (fact, found) => {
      const call = placedAppendIn(fact, "called");
      if (call === undefined) return;
      let index = call.request.prevLogIndex;
      for (const entry of call.request.entries) {
        index++;
        if (newest[index] === entry) continue;
        newest[index] = entry;
        const about = `${index} ${entry.term}`;
        const before = known.get(about);
        if (before === undefined) {
          known.set(about, {
            entry,
            from: call.from,
            ...(call.requestEvent && { requestEvent: call.requestEvent }),
          });
        } else if (!isSameCommand(before.entry, entry)) {
          const text = `entry ${index} of term ${entry.term} is ${commandOf(before.entry)} on node ${before.from}, but ${commandOf(entry)} on node ${call.from}`;
          const clues = [
            { kind: "caller", method: call.method, mentions: ["PrevLogIndex", "Entries"] },
            { kind: "handler", method: call.method, mentions: ["append(", "Entries"] },
          ] as const;
          found({ about, text, call, because: [before.requestEvent], node: call.from, clues });
        }
      }
    };
  },
};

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

export const observedStateMachineSafety: ObservedDetector = {
  id: "state-machine-safety",
  watch() {
    const applied = remembered<number, { readonly command: string; readonly node: NodeNumber }>();
    return (fact, found) => {
      if (fact.kind !== "applied") return;
      const { index, node, command } = fact;
      const before = applied.get(index);
      if (before === undefined) applied.set(index, { command, node });
      else if (before.command !== command) {
        const text = `node ${node} applies ${command} as entry ${index}, but node ${before.node} has applied ${before.command} there`;
        found({ about: `${index}`, text, call: null, node });
      }
    };
  },
};

function commandOf(entry: Entry): string {
  return entry.kind === "command" ? entry.command : "empty";
}
