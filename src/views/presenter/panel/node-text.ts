import { loggedRoleText, loggedValues, type NodePicture } from "../../panel/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";
import { logLengthText, roleText } from "../../wording/index.ts";

/** The values of Figure 2 for a node, as lines of text that the user can paste into a report. */
export function nodeText(node: NodePicture, format: FormatContext): string {
  if (node.logged !== undefined) {
    const values = loggedValues(node, node.logged, format.nameOf);
    return [
      `${format.nameOf(node.id)}: ${loggedRoleText(node, node.logged)}`,
      ...values.map(([name, value]) => `${name.padEnd(12)} ${value ?? "unknown"}`),
    ].join("\n");
  }
  const name = (id: NodeId | null) => (id === null ? "nobody" : format.nameOf(id));
  const what = node.life === "running" ? roleText(node.role) : "down";
  const entries = logLengthText(node.lastLogIndex, node.submitted?.held ?? null);
  const peers = Object.entries(node.peers ?? {});
  // A node that goes down loses what it keeps in memory.
  const inMemory = (index: number) => (node.life === "running" ? index : "lost");
  return [
    `${format.nameOf(node.id)}: ${what}`,
    `currentTerm  ${node.currentTerm}`,
    `votedFor     ${name(node.votedFor)}`,
    `log[]        ${entries}, the last from term ${node.lastLogTerm}`,
    `commitIndex  ${inMemory(node.commitIndex)}`,
    `lastApplied  ${inMemory(node.lastApplied)}`,
    ...peers.map(([id, { nextIndex, matchIndex }]) => {
      return `${format.nameOf(id)}: nextIndex ${nextIndex}, matchIndex ${matchIndex}`;
    }),
  ].join("\n");
}
