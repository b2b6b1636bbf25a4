import { lastIndex, membersIn, type LogIndex, type NodeId, type Term } from "../../raft/index.ts";
import { logEventKinds, type Check, type ReportCheckFinding } from "./check.ts";
import type { EventOf } from "../../trace/index.ts";

type Sent = EventOf<"sent">;

/**
 * The message with which a follower acknowledged its leader's log, and the last index that it acknowledged.
 */
interface Acknowledged {
  readonly index: LogIndex;
  readonly event: Sent;
}

/** The acknowledgements that a leader got in its term. */
interface Acknowledgements {
  readonly term: Term;
  readonly byFollower: Map<NodeId, Acknowledged>;
}

/** If this many other messages are sent before an acknowledgement arrives, it is forgotten. */
const maxInFlight = 1024;

/**
 * Figure 2: a leader's matchIndex for a follower is less than its nextIndex, and both are within the leader's
 * log. A trace contains neither of them. But the acknowledgements show matchIndex, and the later requests
 * show nextIndex.
 *
 * An acknowledgement counts when it has arrived. If the network delivers it twice, the copy changes nothing.
 */
export const progressInOrder: Check = {
  id: "progress-in-order",
  needs: [
    ...logEventKinds,
    "termChanged",
    "roleChanged",
    "configurationChanged",
    "sent",
    "received",
  ],
  watch(tracker) {
    /**
     * Acknowledgements that are under way. Their slot is the remainder of their id, divided by
     * `maxInFlight`.
     */
    const inFlight: (Sent | undefined)[] = [];
    const byLeader = new Map<NodeId, Acknowledgements>();

    function checkAcknowledgement(event: Sent, index: LogIndex, report: ReportCheckFinding): void {
      inFlight[event.id % maxInFlight] = event;
      const { node, message } = event;
      const leader = tracker.nodes.get(message.to);
      if (leader?.role !== "leader" || leader.currentTerm !== message.term) return;
      const last = lastIndex(leader.log);
      if (index <= last) return;
      report({
        about: `${node} ${message.term}`,
        text: `${node} acknowledged entry ${index} to ${leader.id}, whose log ends at ${last}.`,
        because: [leader.logSince],
      });
    }

    return {
      sent(event, report) {
        const { node, message } = event;
        if (message.kind === "AppendEntriesReply") {
          const { outcome } = message;
          if (outcome.success) checkAcknowledgement(event, outcome.matchIndex, report);
        }
        if (message.kind !== "AppendEntries") return;
        const { term, to, prevLogIndex } = message;
        const known = byLeader.get(node);
        const acknowledged = known?.term === term ? known.byFollower.get(to) : undefined;
        if (acknowledged === undefined || prevLogIndex >= acknowledged.index) return;
        report({
          about: `${node} ${term}`,
          text: `${node} sent ${to} the entries after index ${prevLogIndex}, although ${to} had already acknowledged entry ${acknowledged.index}.`,
          because: [acknowledged.event],
        });
      },

      received({ id, node }) {
        const event = inFlight[id % maxInFlight];
        if (event?.id !== id) return;
        inFlight[id % maxInFlight] = undefined;
        const { message } = event;
        if (message.kind !== "AppendEntriesReply" || !message.outcome.success) return;
        const { term, from, outcome } = message;
        let known = byLeader.get(node);
        if (known === undefined || known.term < term) {
          byLeader.set(node, (known = { term, byFollower: new Map() }));
        }
        const index = outcome.matchIndex;
        const before = known.byFollower.get(from);
        if (known.term > term || (before !== undefined && before.index >= index)) return;
        known.byFollower.set(from, { index, event });
      },

      /** If a node leaves the cluster and comes back, the leader knows nothing about it any more. */
      configurationChanged({ node }) {
        const { before } = tracker;
        const known = byLeader.get(node);
        if (before === undefined || known === undefined) return;
        const members = membersIn(before.configuration);
        for (const follower of known.byFollower.keys()) {
          if (!members.includes(follower)) known.byFollower.delete(follower);
        }
      },
    };
  },
};
