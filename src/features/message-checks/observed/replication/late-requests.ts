import type { LogIndex } from "../../../../raft/index.ts";
import { indexedAppendIn } from "../model/calls.ts";
import { possibleCause } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import { AcknowledgedLogs } from "./acknowledged-logs.ts";

/**
 * A follower acknowledges an entry, gets a request that ends before it, and then refuses what follows the entry.
 * The finding is a hint, because a node may have another reason to refuse.
 */
export const lateRequestKeepsAcknowledged: ObservedDetector = {
  id: "late-request-keeps-log",
  needs: needsMessages({ assumptions: ["success", "entries"], occasions: ["entries"] }),
  watch() {
    const logs = new AcknowledgedLogs();
    /** The requests that follow an acknowledged entry, each with the end of the shorter request before it. */
    const afterShorter = new WeakMap<Call, LogIndex>();
    return (fact, found) => {
      const arrived = indexedAppendIn(fact, "arrived");
      if (arrived !== undefined) {
        const { acknowledged, hasRestarted } = logs.of(arrived.to);
        const { term, prevLogIndex } = arrived.request;
        const follows =
          acknowledged?.call.request.term === term && acknowledged.end.index === prevLogIndex;
        if (follows && acknowledged.shorter !== undefined && !hasRestarted)
          afterShorter.set(arrived, acknowledged.shorter);
      }
      logs.take(fact);
      const call = indexedAppendIn(fact, "answered");
      const shorter = call && afterShorter.get(call);
      if (call === undefined || shorter === undefined) return;
      const { to: node, method, request, reply } = call;
      const isRefusedForLog = reply?.isGranted === false && reply.term === request.term;
      if (!isRefusedForLog) return;
      const text = `node ${node} has acknowledged entry ${request.prevLogIndex}, then gets a late ${method} that ends with entry ${shorter}, and then refuses what follows entry ${request.prevLogIndex}`;
      const cut = possibleCause("it has cut its log although no entry conflicts", {
        kind: "handler",
        method,
      });
      const possibleCauses = [cut, possibleCause("it has appended the same entries again")];
      found({ about: `${node}`, text, possibleCauses, call, node, certainty: "likely" });
    };
  },
};
