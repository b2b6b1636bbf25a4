import { loggedRoleText, loggedValues, type NodePicture } from "../../panel/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import type { Words } from "../../wording/sentences/index.ts";
import { logLengthText, roleText } from "../../wording/index.ts";

/** The values of Figure 2 for a node, as lines of text that the user can paste into a report. */
export function nodeText(node: NodePicture, words: Words): string {
  if (node.logged !== undefined) {
    const values = loggedValues(node, node.logged, words.nameOf, words.t);
    return [
      words.t("{0}: {1}", words.nameOf(node.id), loggedRoleText(node, node.logged, words.t)),
      ...values.map(([name, value]) => `${name.padEnd(12)} ${value ?? words.t("unknown")}`),
    ].join("\n");
  }
  const name = (id: NodeId | null) => (id === null ? words.t("nobody") : words.nameOf(id));
  const what = node.life === "running" ? roleText(node.role, words.t) : words.t("down");
  const entries = logLengthText(node.lastLogIndex, node.submitted?.held ?? null, words.t);
  const peers = Object.entries(node.peers ?? {});
  // A node that goes down loses what it keeps in memory.
  const inMemory = (index: number) => (node.life === "running" ? index : words.t("lost"));
  return [
    words.t("{0}: {1}", words.nameOf(node.id), what),
    `currentTerm  ${node.currentTerm}`,
    `votedFor     ${name(node.votedFor)}`,
    `log[]        ${words.t("{0}, the last from term {1}", entries, node.lastLogTerm)}`,
    `commitIndex  ${inMemory(node.commitIndex)}`,
    `lastApplied  ${inMemory(node.lastApplied)}`,
    ...peers.map(([id, { nextIndex, matchIndex }]) => {
      return `${words.nameOf(id)}: nextIndex ${nextIndex}, matchIndex ${matchIndex}`;
    }),
  ].join("\n");
}
