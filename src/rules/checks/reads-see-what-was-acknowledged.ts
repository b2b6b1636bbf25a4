import { getOrInsert } from "../../platform/index.ts";
import type { LogIndex, NodeId } from "../../raft/index.ts";
import type { ActionId, TraceEvent } from "../../trace/index.ts";
import type { Check } from "./check.ts";

/** The last entry that clients know to be committed, and the event that told them. */
interface KnownCommit {
  readonly index: LogIndex;
  readonly event: TraceEvent | undefined;
}

interface Read {
  /** What clients knew when the read was asked for. */
  readonly floor: KnownCommit;
  readonly event: TraceEvent;
}

/**
 * §8: reads are linearizable. A client may learn that a command is committed, or see the result of a read.
 * Every read that is asked for after that must see at least the same state.
 *
 * The order of the events in the trace counts as their order in time. A read cannot be checked if the trace
 * does not contain its beginning.
 */
export const readsSeeWhatWasAcknowledged: Check = {
  id: "reads-see-what-was-acknowledged",
  needs: ["started", "readRequested", "answered"],
  watch() {
    let known: KnownCommit = { index: 0, event: undefined };
    /** For each node, the reads that it has not answered yet. */
    const pending = new Map<NodeId, Map<ActionId, Read>>();

    return {
      started: (event) => void pending.set(event.node, new Map()),
      readRequested(event) {
        const reads = getOrInsert(pending, event.node, () => new Map());
        for (const { id } of event.reads) reads.set(id, { floor: known, event });
      },
      unanswered: (event) => void pending.get(event.node)?.delete(event.action),
      answered(event, report) {
        const { node, action, answer } = event;
        const read = pending.get(node)?.get(action);
        pending.get(node)?.delete(action);
        if (answer.kind !== "committed" && answer.kind !== "read") return;
        const { index } = answer;
        if (answer.kind === "read" && read !== undefined && index < read.floor.index) {
          const { floor } = read;
          report({
            about: action,
            text: `${node} answered a read as of entry ${index}, but a client had already seen entry ${floor.index} when the read began.`,
            because: floor.event === undefined ? [read.event] : [floor.event, read.event],
          });
        }
        if (index > known.index) known = { index, event };
      },
    };
  },
};
