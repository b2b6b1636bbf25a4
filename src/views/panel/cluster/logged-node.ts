import type { NodeId } from "../../../raft/index.ts";
import type { LoggedNode } from "../../../trace/index.ts";
import { roleText } from "../../wording/index.ts";
import type { NodePicture } from "../protocol/protocol.ts";

// The words for a node of a played log. They give only values that a line has given.

export function loggedRoleText(node: NodePicture, { hasRole }: LoggedNode): string {
  if (node.life !== "running") return "stopped";
  return hasRole ? roleText(node.role) : "role unknown";
}

/** The values of Figure 2 with their names. A value is null if it is unknown. */
export function loggedValues(
  { currentTerm, votedFor }: NodePicture,
  { logEnd, commitIndex, lastApplied }: LoggedNode,
  nameOf: (id: NodeId) => string,
): readonly (readonly [name: string, value: string | number | null])[] {
  return [
    ["currentTerm", currentTerm === 0 ? null : currentTerm],
    ["votedFor", votedFor === null ? null : nameOf(votedFor)],
    ["log[ ]", logEnd && logEndText(logEnd)],
    ["commitIndex", commitIndex],
    ["lastApplied", lastApplied],
  ];
}

function logEndText({ index, term }: NonNullable<LoggedNode["logEnd"]>): string {
  if (index === 0) return "empty";
  return term === null ? `last index ${index}` : `last index ${index}, from term ${term}`;
}

/** The last index and the commit index, as far as they are known. */
export function loggedIndexes({ logEnd, commitIndex }: LoggedNode): readonly string[] {
  return [
    ...(logEnd === null ? [] : [`last index ${logEnd.index}`]),
    ...(commitIndex === null ? [] : [`commit ${commitIndex}`]),
  ];
}

/** Marks a node whose own log we do not have. */
export function missingLogText(): string {
  return "log missing";
}
