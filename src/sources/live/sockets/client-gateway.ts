import { reformat, type Action, type ClientActionOutcome } from "../../../cluster/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import type { ActionId, TraceEvent } from "../../../trace/index.ts";
import type { Connection } from "./connection.ts";
import type { ClientFrame } from "./frames.ts";

interface PendingRequest {
  readonly connection: Connection;
  /** The id that the client gave to its request. */
  readonly id: ActionId;
}

/** Passes the requests of clients on sockets to the cluster, and sends each client its response. */
export class ClientGateway {
  readonly #act: (id: ActionId, action: Action) => void;
  readonly #portOf: (node: NodeId) => number | null;
  readonly #pendingRequests = new Map<ActionId, PendingRequest>();
  #count = 0;

  constructor(
    act: (id: ActionId, action: Action) => void,
    portOf: (node: NodeId) => number | null,
  ) {
    this.#act = act;
    this.#portOf = portOf;
  }

  /** Takes a client's request to `node`: a write or a read. */
  readonly requested = (node: NodeId, connection: Connection, request: ClientFrame): void => {
    // Two clients may use the same id, so each request gets a new one here.
    const action = `client-${++this.#count}`;
    this.#pendingRequests.set(action, { connection, id: request.id });
    if (request.kind === "read") {
      return this.#act(action, { kind: "read", node, name: request.name });
    }
    // We pass on a command that is not JSON as it is. The cluster then refuses it and tells the client why.
    const command = reformat(request.command) ?? request.command;
    const { session } = request;
    const submission = { kind: "submit", node, command } as const;
    this.#act(action, session === undefined ? submission : { ...submission, session });
  };

  handleEvent(event: TraceEvent): void {
    switch (event.kind) {
      case "answered":
        return this.#respond(event.action, event.answer);
      case "unanswered":
        return this.#respond(event.action, { kind: "unanswered" });
      case "refused":
        return this.#respond(event.action, { kind: "refused", reason: event.reason });
      default:
    }
  }

  #respond(action: ActionId, answer: ClientActionOutcome): void {
    const open = this.#pendingRequests.get(action);
    if (open === undefined) return;
    this.#pendingRequests.delete(action);
    const leaderPort = "leaderId" in answer ? this.#portOf(answer.leaderId ?? "") : null;
    const frame = { kind: "answer", id: open.id, answer } as const;
    open.connection.send(leaderPort === null ? frame : { ...frame, leaderPort });
  }
}
