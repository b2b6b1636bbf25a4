import type { NodePicture } from "../../panel/index.ts";
import { unreachable, type NodeId, type Role } from "../../../raft/index.ts";
import type { Words } from "./words.ts";
import { entriesText } from "./entry-text.ts";

/** The values of Figure 2 for a node, as lines of text that the user can paste into a report. */
export function nodeText(node: NodePicture, words: Words): string {
  const name = (id: NodeId | null) => (id === null ? words.say("nobody") : words.nameOf(id));
  const what = node.life === "running" ? roleText(node.role, words) : words.say("down");
  const peers = Object.entries(node.peers ?? {});
  // A node that goes down loses what it keeps in memory.
  const inMemory = (index: number) => (node.life === "running" ? index : words.say("lost"));
  return [
    words.say("{0}: {1}", words.nameOf(node.id), what),
    `currentTerm  ${node.currentTerm}`,
    `votedFor     ${name(node.votedFor)}`,
    `log[]        ${words.say("{0}, the last from term {1}", entriesText(node.lastLogIndex, words), node.lastLogTerm)}`,
    `commitIndex  ${inMemory(node.commitIndex)}`,
    `lastApplied  ${inMemory(node.lastApplied)}`,
    ...peers.map(([id, { nextIndex, matchIndex }]) => {
      return `${words.nameOf(id)}: nextIndex ${nextIndex}, matchIndex ${matchIndex}`;
    }),
  ].join("\n");
}

export function roleText(role: Role["kind"], { say }: Pick<Words, "say">): string {
  switch (role) {
    case "follower":
      return say("follower");
    case "candidate":
      return say("candidate");
    case "leader":
      return say("leader");
    default:
      return unreachable(role);
  }
}
