import { callInFact, type CallOf } from "../model/calls.ts";
import type { ObservedFinding } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { savedLogEnd } from "../model/indexed-log.ts";

/**
 * Figure 13, steps 6 and 7: entries stay behind a snapshot only if the log has the snapshot's last entry. Terms never
 * fall within a log, so an older entry behind it proves a conflict. Returns a function that gets every fact.
 */
export function watchStaleLogTails(cluster: ObservedCluster) {
  /** The last snapshot that each node has got, if its sender's saved log confirms its index and term. */
  const received = new Map<NodeNumber, CallOf<"InstallSnapshot">>();
  /** The lines that a handler has run are known only at its reply, so a finding waits for that. */
  const unanswered = new WeakMap<Call, ObservedFinding | undefined>();
  return (fact: ClusterFact): ObservedFinding | undefined => {
    if (fact.kind === "answered") {
      const waiting = unanswered.get(fact.call);
      unanswered.delete(fact.call);
      return waiting;
    }
    const arrived = callInFact(fact, "arrived", "InstallSnapshot");
    const ofSender = arrived && cluster.savedBy(arrived.from)?.placed;
    if (arrived !== undefined && ofSender !== undefined) {
      const { lastIncludedIndex, lastIncludedTerm } = arrived.request;
      unanswered.set(arrived, undefined);
      if (ofSender.start === lastIncludedIndex && ofSender.startTerm === lastIncludedTerm)
        received.set(arrived.to, arrived);
    }
    if (fact.kind !== "saved") return undefined;
    const {
      node,
      state: { placed },
    } = fact;
    const call = received.get(node);
    if (call === undefined || placed === undefined) return undefined;
    const { lastIncludedIndex, lastIncludedTerm = 0 } = call.request;
    const isInstalled = placed.start === lastIncludedIndex;
    // A single entry may be a placeholder whose term the node never reads.
    const hasTail = placed.entries.length > 1;
    const end = savedLogEnd(placed);
    if (!isInstalled || !hasTail || end.term >= lastIncludedTerm) return undefined;
    received.delete(node);
    const finding: ObservedFinding = {
      about: `${node} ${placed.start}`,
      text: `node ${node} installs the snapshot up to entry ${placed.start} of term ${lastIncludedTerm}, but keeps entry ${end.index} of the older term ${end.term} behind it`,
      advice:
        "Unless the log has the snapshot's last entry with the same term, the whole log must be discarded (Figure 13)",
      call,
      node,
      because: [call.requestEvent],
      clues: [{ kind: "handler", method: call.method, log: "set" }],
    };
    if (!unanswered.has(call)) return finding;
    unanswered.set(call, finding);
    return undefined;
  };
}
