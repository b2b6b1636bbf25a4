import { addToGroup } from "../../../../platform/index.ts";
import { callInFact, type CallOf } from "../model/calls.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { endsWithComplaint, needsMessages } from "../model/detector-needs.ts";
import { hasTesterComplaint } from "../model/test-end.ts";

/**
 * A node receives a snapshot, and applies an older one that no request has brought. A node that has just restarted
 * may apply its saved snapshot first, so it is reported only if the tester complains before the right one comes.
 */
export const receivedSnapshotIsApplied: ObservedDetector = {
  id: "received-snapshot-is-applied",
  needs: needsMessages({
    assumptions: ["lastIncluded"],
    occasions: ["snapshots"],
    ending: endsWithComplaint("badSnapshot", "applyOrder"),
  }),
  watch({ services }) {
    /** The requests that each node has got since it last applied a snapshot, one for each index. */
    const received = new Map<NodeNumber, CallOf<"InstallSnapshot">[]>();
    const suspects = new Map<NodeNumber, { finding: ObservedFinding; isEmpty: boolean }>();
    return (fact, found, at) => {
      const call = callInFact(fact, "arrived", "InstallSnapshot");
      if (
        call !== undefined &&
        !received.get(call.to)?.some((each) => endOf(each) === endOf(call))
      ) {
        addToGroup(received, call.to, call);
      }
      if (fact.kind === "appeared" || fact.kind === "snapshotDeclined") suspects.delete(fact.node);
      if (fact.kind === "appeared") received.delete(fact.node);
      if (fact.kind === "restored") {
        const { node, index, snapshot } = fact;
        const { lastApplied, snapshotIndex } = services.of(node);
        const calls = received.get(node) ?? [];
        // A request may count its indexes from 0, while the tester counts from 1.
        const wasBrought = calls.some((each) => Math.abs(endOf(each) - index) <= 1);
        const newer = calls.findLast((each) => endOf(each) > Math.max(lastApplied, index));
        const isOwn = index <= snapshotIndex;
        received.delete(node);
        suspects.delete(node);
        if (newer !== undefined && isOwn && !wasBrought) {
          const isEmpty = snapshot?.size === 0;
          const text = `node ${node} receives the snapshot up to entry ${endOf(newer)} from node ${newer.from}, but then applies a snapshot with SnapshotIndex ${index}${isEmpty ? " and no data" : ""}`;
          const advice = "The ApplyMsg must have the index, the term and the data of the request";
          const because = [newer.requestEvent];
          const finding = { about: `${node}`, text, advice, call: newer, node, at, because };
          suspects.set(node, { finding, isEmpty });
        }
      }
      if (fact.kind !== "testEnded") return;
      const order = fact.complaints.find((each) => each.kind === "applyOrder");
      for (const [node, { finding, isEmpty }] of suspects) {
        if (order?.node === node || (isEmpty && hasTesterComplaint(fact, "badSnapshot")))
          found(finding);
      }
    };
  },
};

/** -1 if the index is not known, so that such a request is never the newer one. */
function endOf({ request }: CallOf<"InstallSnapshot">): number {
  return request.lastIncludedIndex ?? -1;
}
