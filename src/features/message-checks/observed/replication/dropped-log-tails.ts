import type { Entry, LogIndex } from "../../../../raft/index.ts";
import { callInFact, type CallOf } from "../model/calls.ts";
import { createBoundedMap } from "../model/create-bounded-map.ts";
import type { ObservedFinding } from "../model/detector.ts";
import type { ClusterFact } from "../model/facts.ts";
import { savedTermAt } from "../model/indexed-log.ts";
import { hasCommand } from "../model/log-mistakes.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";

interface DroppedEntry {
  readonly entry: Entry;
  readonly call: CallOf<"InstallSnapshot">;
}

/**
 * Figure 13, step 6: a log that has the snapshot's last entry keeps the entries after it. The indexes of a saved log
 * are not certain after a snapshot, so a loss is reported only when the dropped command and another one have both
 * been applied at its index. Returns a function that gets every fact.
 */
export function watchDroppedLogTails(cluster: ObservedCluster) {
  const dropped = createBoundedMap<LogIndex, DroppedEntry>();
  const applied = createBoundedMap<LogIndex, string>();

  function noteInstalled(call: DroppedEntry["call"]): void {
    const { lastIncludedIndex: end, lastIncludedTerm } = call.request;
    const states = cluster.statesDuring(call);
    const [before, after] = [states[0]?.placed, states.at(-1)?.log];
    if (before === undefined || after === undefined || end === undefined) return;
    if (lastIncludedTerm === undefined || savedTermAt(before, end) !== lastIncludedTerm) return;
    for (const [at, entry] of before.entries.slice(end - before.start).entries())
      if (!after.some((each) => each.entry === entry)) dropped.set(end + 1 + at, { entry, call });
  }

  return (fact: ClusterFact): ObservedFinding | undefined => {
    const installed = callInFact(fact, "answered", "InstallSnapshot");
    if (installed !== undefined) noteInstalled(installed);
    if (fact.kind !== "applied") return undefined;
    const { index, command } = fact;
    const first = applied.get(index) ?? command;
    applied.set(index, first);
    const { entry, call } = dropped.get(index) ?? {};
    if (call === undefined || hasCommand(entry, first) === hasCommand(entry, command))
      return undefined;
    return {
      about: `${call.to} ${index}`,
      text: `node ${call.to} has accepted entry ${index}, but removes it when it gets the snapshot up to entry ${call.request.lastIncludedIndex}`,
      reason: "snapshot-drops-tail",
      advice:
        "If the log has the snapshot's last entry with the same term, the entries after it must stay (Figure 13)",
      call,
      node: call.to,
      at: call.replyEvent,
      because: [call.requestEvent],
      clues: [{ kind: "handler", method: call.method, log: "set" }],
    };
  };
}
