import { entryAt, lastIndex, type Entry, type NodeId, type Term } from "../../raft/index.ts";
import type { ActionId, TraceEvent } from "../../trace/index.ts";
import { logEventKinds, type Check } from "./check.ts";
import { quotedCommand, quotedEntry } from "./entry-text.ts";

interface Request {
  readonly command: string;
  readonly event: TraceEvent;
}

/** §8: a response to a client must be true for the whole cluster, not only for the node that gives it. */
export const acknowledgedIsCommitted: Check = {
  id: "acknowledged-is-committed",
  needs: [...logEventKinds, "committed", "requested", "answered"],
  watch(tracker) {
    /** For each node, the requests that it has not answered yet. */
    const pending = new Map<NodeId, Map<ActionId, Request>>();

    return {
      started: (event) => void pending.set(event.node, new Map()),
      requested(event) {
        const requests = pending.get(event.node);
        for (const { id, command } of event.requests) requests?.set(id, { command, event });
      },
      unanswered: (event) => void pending.get(event.node)?.delete(event.action),
      answered(event, report) {
        const { node, action, answer } = event;
        const request = pending.get(node)?.get(action);
        pending.get(node)?.delete(action);
        if (answer.kind !== "committed" && answer.kind !== "superseded") return;
        if (tracker.now === undefined) return;

        const { index } = answer;
        if (index <= tracker.forgotten) return;
        const entry = entryAt(tracker.committed, index);
        const requestEvents = request === undefined ? [] : [request.event];
        if (entry === undefined) {
          const last = lastIndex(tracker.committed);
          const commit = tracker.commitOf(last);
          report({
            about: index,
            text: `${node} told a client that entry ${index} is committed, but the cluster has committed only up to ${last}.`,
            because: commit === undefined ? requestEvents : [...requestEvents, commit.event],
          });
        } else if (answer.kind === "committed" && !isRequestedEntry(entry, answer.term, request)) {
          const commit = tracker.commitOf(index);
          const what = request === undefined ? "a command" : quotedCommand(request.command);
          report({
            about: index,
            text: `${node} told a client that ${what} is committed at index ${index} in term ${answer.term}, but the entry committed there is ${quotedEntry(entry)}.`,
            because: commit === undefined ? requestEvents : [...requestEvents, commit.event],
          });
        }
      },
    };
  },
};

/**
 * Whether `entry` is the one that the client asked for. If the request is unknown, only the term is compared.
 */
function isRequestedEntry(entry: Entry, term: Term, request: Request | undefined): boolean {
  if (entry.kind !== "command" || entry.term !== term) return false;
  return request === undefined || request.command === entry.command;
}
