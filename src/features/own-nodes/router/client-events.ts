import { objectText, reformat } from "../../../cluster/index.ts";
import { unreachable, type NodeId } from "../../../raft/index.ts";
import type { Answer, NodeHappening } from "../../../trace/index.ts";
import type { ObservedClientRequest, RouterObservation } from "./observation.ts";

/** The event in which a node gets a client's request. */
export function clientRequestHappening({
  action: id,
  operation,
}: ObservedClientRequest): NodeHappening {
  if (operation.kind === "read")
    return { kind: "readRequested", reads: [{ id, name: operation.key }] };
  const { key, from, value } = operation;
  const members: readonly (readonly [string, string])[] =
    from === undefined
      ? [[key, value]]
      : [
          ["cas", key],
          ["from", from],
          ["to", value],
        ];
  const command = objectText(new Map(members.map(([name, text]) => [name, jsonOf(text)])));
  return { kind: "requested", requests: [{ id, command }] };
}

/** The event in which the client gets the response, or stops waiting for it. */
export function clientResponseHappening(
  {
    question: { action, operation },
    outcome,
    isFollowed,
  }: Extract<RouterObservation, { readonly kind: "told" }>,
  nodes: readonly NodeId[],
): NodeHappening {
  const isRead = operation.kind === "read";
  const answered = (answer: Answer): NodeHappening => ({
    kind: "answered",
    action,
    answer,
    ...(isFollowed && { isFollowed }),
  });
  switch (outcome.kind) {
    case "ok": {
      const { value = null } = outcome;
      return answered({
        kind: "confirmed",
        ...(isRead && { value: value === null ? null : jsonOf(value) }),
      });
    }
    // The command has been carried out, and has changed nothing.
    case "differs":
      return answered({ kind: "confirmed" });
    case "refused": {
      const leaderId = nodes[outcome.leader ?? -1] ?? null;
      return answered({ kind: isRead ? "readRefused" : "notLeader", leaderId });
    }
    case "unknown":
      return { kind: "unanswered", action };
    default:
      return unreachable(outcome);
  }
}

/** A client has only texts. A text that is JSON, such as `7`, is shown as that. */
function jsonOf(text: string): string {
  return reformat(text) ?? reformat(JSON.stringify(text)) ?? '""';
}
