import type { NodeId } from "../../../raft/index.ts";
import type { LoggedNode } from "../../../trace/index.ts";
import { roleText, type Translate } from "../../wording/index.ts";
import type { NodePicture } from "../protocol/protocol.ts";

// The words for a node of a played log. They give only values that a line has given.

export function loggedRoleText(node: NodePicture, { hasRole }: LoggedNode, t: Translate): string {
  if (node.life !== "running") return t("stopped");
  return hasRole ? roleText(node.role, t) : t("role unknown");
}

/** The values of Figure 2 with their names. A value is null if it is unknown. */
export function loggedValues(
  { currentTerm, votedFor }: NodePicture,
  { logEnd, commitIndex, lastApplied }: LoggedNode,
  nameOf: (id: NodeId) => string,
  t: Translate,
): readonly (readonly [name: string, value: string | number | null])[] {
  return [
    ["currentTerm", currentTerm === 0 ? null : currentTerm],
    ["votedFor", votedFor === null ? null : nameOf(votedFor)],
    ["log[ ]", logEnd && logEndText(logEnd, t)],
    ["commitIndex", commitIndex],
    ["lastApplied", lastApplied],
  ];
}

function logEndText({ index, term }: NonNullable<LoggedNode["logEnd"]>, t: Translate): string {
  if (index === 0) return t("empty");
  return term === null
    ? t("last index {0}", index)
    : t("last index {0}, from term {1}", index, term);
}

/** The last index and the commit index, as far as they are known. */
export function loggedIndexes(
  { logEnd, commitIndex }: LoggedNode,
  t: Translate,
): readonly string[] {
  return [
    ...(logEnd === null ? [] : [t("last index {0}", logEnd.index)]),
    ...(commitIndex === null ? [] : [t("commit {0}", commitIndex)]),
  ];
}

/** Marks a node whose own log we do not have. */
export function missingLogText(t: Translate): string {
  return t("log missing");
}
