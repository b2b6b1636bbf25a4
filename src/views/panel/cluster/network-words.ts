import type { NodeId } from "../../../raft/index.ts";
import { joined, type Say } from "../../wording/index.ts";
import { lookOfWay, wayOf, wayText } from "./link-look.ts";
import { isLagging, nameIn } from "./node-look.ts";
import { sidesOf } from "./partition.ts";
import type { NodePicture, Picture } from "../protocol/protocol.ts";
import { configurationOf, talliesOf } from "./voting.ts";

// Sentences that say what cut and disturbed links mean for the cluster.

/** How cut links keep a leader from a majority. */
export type Stranding =
  /** The leader is on a side without a majority, together with `others`, or alone. */
  | { readonly kind: "apart"; readonly others: readonly NodeId[] }
  /** The leader can talk with only `counted` of the `of` voters, itself included. */
  | { readonly kind: "reaches"; readonly counted: number; readonly of: number };

/** Undefined if the leader reaches a majority, or if no link of the leader is cut. */
export function strandingOf(node: NodePicture, picture: Picture): Stranding | undefined {
  const { nodes, cutLinks } = picture;
  const cutOff = new Set(
    cutLinks.flatMap(({ from, to }) => (from === node.id ? [to] : to === node.id ? [from] : [])),
  );
  if (cutOff.size === 0) return undefined;
  const configuration = configurationOf(picture);
  const running = new Set(nodes.filter(({ life }) => life === "running").map(({ id }) => id));
  const isReached = (id: NodeId) => running.has(id) && !cutOff.has(id);
  const lacking = talliesOf(configuration, isReached).find(
    ({ counted, needed }) => counted < needed,
  );
  if (lacking === undefined) return undefined;
  const side = sidesOf(picture, configuration).find((each) => each.nodes.includes(node.id));
  if (side === undefined || side.isMajority) {
    return { kind: "reaches", counted: lacking.counted, of: lacking.of };
  }
  return { kind: "apart", others: side.nodes.filter((id) => id !== node.id) };
}

/**
 * Names the nodes that cannot hear the leader, or that the leader cannot hear. Empty if the cluster
 * has split into sides, because the sentence about the leader then tells it.
 */
export function deafnessOf(
  picture: Picture,
  leader: NodePicture | undefined,
  say: Say,
): readonly string[] {
  if (leader === undefined || sidesOf(picture).length > 0) return [];
  const nameOf = nameIn(picture);
  const leading = nameOf(leader.id);
  const told = picture.nodes.flatMap((node) => {
    const { id, life } = node;
    if (id === leader.id || life !== "running") return [];
    const isDeaf = wayOf(picture, { from: leader.id, to: id }).isCut;
    const isUnheard = wayOf(picture, { from: id, to: leader.id }).isCut;
    if (isDeaf)
      return [say("{0} gets no messages from {1}, so it will time out", nameOf(id), leading)];
    // If the node lags, `laggardsOf` already names this as the reason.
    return isUnheard && !isLagging(node, leader)
      ? [say("{0} gets no replies from {1}", leading, nameOf(id))]
      : [];
  });
  return told.length > 2 ? [say("{0} nodes have a cut link to {1}", told.length, leading)] : told;
}

/** Says where messages are late or lost; empty if nowhere. */
export function disturbedText(picture: Picture, say: Say): string {
  if (picture.disturbances.length === 0) return "";
  const nameOf = nameIn(picture);
  const ids = picture.members.map(({ id }) => id);
  const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
  const disturbed = pairs.flatMap(({ from, to }) => {
    const ways = [wayOf(picture, { from, to }), wayOf(picture, { from: to, to: from })];
    const open = ways.filter(({ isCut }) => !isCut);
    const way = open.find((each) => lookOfWay(each) !== "");
    if (way === undefined) return [];
    const isAlike = open.every((each) => wayText(each, say) === wayText(way, say));
    return [{ from, to, text: wayText(way, say), isAlike }];
  });
  const [first] = disturbed;
  if (first === undefined) return "";
  const { from, to, text } = first;
  if (disturbed.length === 1) {
    return say("Messages between {0} and {1}: {2}.", nameOf(from), nameOf(to), text);
  }
  const isEverywhere =
    disturbed.length === pairs.length &&
    disturbed.every((each) => each.isAlike && each.text === text);
  return isEverywhere
    ? say("Messages on all links: {0}.", text)
    : say("{0} links are slow or lose messages.", disturbed.length);
}

/** The end of the sentence about the current leader: what it can no longer do, and why. */
export function strandedText(stranding: Stranding, picture: Picture, say: Say): string {
  if (stranding.kind === "reaches") {
    const { counted, of } = stranding;
    return say("it reaches only {0} of {1} voters, so it cannot commit anything new.", counted, of);
  }
  const others = joined(stranding.others.map(nameIn(picture)), say);
  return others === ""
    ? say("it is cut off from all other nodes, so it cannot commit anything new.")
    : say("it is cut off with {0}, so it cannot commit anything new.", others);
}

/** The same for a leader of an older term. The text follows `node1 still believes it leads`. */
export function staleText(node: NodePicture, picture: Picture, say: Say): string {
  const stranding = strandingOf(node, picture);
  if (stranding?.kind !== "apart") return say("but cannot commit anything.");
  const others = joined(stranding.others.map(nameIn(picture)), say);
  return others === ""
    ? say("but is cut off from all other nodes and cannot commit anything.")
    : say("but is cut off with {0} and cannot commit anything.", others);
}
