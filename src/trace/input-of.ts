import type { Input } from "../raft/index.ts";
import type { ClientRequest, TraceEvent } from "./event.ts";
import type { MessageLookup } from "./in-flight-messages.ts";

/** The input that a node got with this event. Undefined if the event is no input. */
export function inputOf(event: TraceEvent, messageOf: MessageLookup): Input | undefined {
  switch (event.kind) {
    case "received": {
      const message = messageOf(event.id);
      return message === undefined ? undefined : { kind: "receive", message };
    }
    case "woke":
      return { kind: "wake" };
    case "timedOut":
      return { kind: "timeOut" };
    case "disconnected":
      return { kind: "disconnect", from: event.from };
    case "requested":
      return proposalOf(event.requests);
    case "transferRequested":
      return { kind: "transfer", to: event.to };
    case "membershipRequested":
      return { kind: "changeMembership", add: event.add, remove: event.remove, as: event.as };
    case "snapshotTaken":
      return { kind: "compact", index: event.index, data: event.data, keep: event.keep };
    case "saved": {
      const { currentTerm, index, term } = event;
      return { kind: "saved", currentTerm, index, term };
    }
    case "readRequested":
      return { kind: "read", ids: event.reads.map(({ id }) => id) };
    default:
      return undefined;
  }
}

/** The input for the commands that the node proposes. Undefined if it proposes none of them. */
export function proposalOf(requests: readonly ClientRequest[]): Input | undefined {
  const proposed = requests.filter(({ withheld }) => withheld === undefined);
  if (proposed.length === 0) return undefined;
  const commands = proposed.map(({ command, session }) =>
    session === undefined ? { command } : { command, session },
  );
  return { kind: "propose", commands };
}
