import { isVoter, type NodeId } from "../../../raft/index.ts";
import { namesOrCount } from "../../wording/index.ts";
import { noteOf, type HeadlineNote } from "./headline-note.ts";
import { formatLinkConditions, linkConditionsOf, linkCssClasses } from "./link-status.ts";
import { isLagging, nodeNameLookup } from "./node-status.ts";
import type { NodePicture, PanelPicture } from "../protocol/protocol.ts";

// Sentences that say what cut and faulty links mean for the cluster.

/**
 * Names the nodes that cannot hear the leader, or that the leader cannot hear. Empty if the cluster
 * has split into sides, because the sentence about the leader then tells it.
 */
export function describeUnreachableNodes(
  picture: PanelPicture,
  leader: NodePicture | undefined,
): readonly HeadlineNote[] {
  const { sides, configuration } = picture.facts;
  if (leader === undefined || sides.length > 0) return [];
  const nameOf = nodeNameLookup(picture);
  const leading = nameOf(leader.id);
  return picture.nodes.flatMap((node) => {
    const { id, life } = node;
    if (id === leader.id || life !== "running" || !isVoter(configuration, id)) return [];
    const isDeaf = isDeadLink(picture, leader.id, id);
    const isUnheard = isDeadLink(picture, id, leader.id);
    if (isDeaf) return noteOf("deaf", `${nameOf(id)} gets no messages from ${leading}.`);
    // If the node lags, `laggardNotes` already names this as the reason.
    return isUnheard && !isLagging(node, leader)
      ? noteOf("unheard", `${leading} gets no replies from ${nameOf(id)}.`)
      : [];
  });
}

/** Says where messages are late or lost; empty if nowhere. */
export function describeLinkFaults(picture: PanelPicture): string {
  if (picture.disturbances.length === 0) return "";
  const nameOf = nodeNameLookup(picture);
  const ids = picture.members.map(({ id }) => id);
  const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
  const faulty = pairs.flatMap(({ from, to }) => {
    const directions = [
      linkConditionsOf(picture, { from, to }),
      linkConditionsOf(picture, { from: to, to: from }),
    ];
    const open = directions.filter(({ isCut }) => !isCut);
    const direction = open.find((each) => linkCssClasses(each) !== "");
    if (direction === undefined) return [];
    const isAlike = open.every(
      (each) => formatLinkConditions(each) === formatLinkConditions(direction),
    );
    return [{ from, to, text: formatLinkConditions(direction), isAlike }];
  });
  const [first] = faulty;
  if (first === undefined) return "";
  const { from, to, text } = first;
  if (faulty.length === 1) {
    return `Messages between ${nameOf(from)} and ${nameOf(to)}: ${text}.`;
  }
  const isEverywhere =
    faulty.length === pairs.length && faulty.every((each) => each.isAlike && each.text === text);
  return isEverywhere
    ? `Messages on all links: ${text}.`
    : `Messages on ${faulty.length} links are late or lost.`;
}

/** Says how dead links keep the leader from committing; empty if they do not. */
export function describeIsolatedLeader(picture: PanelPicture): string {
  const { id = "", obstacle } = picture.facts.leader ?? {};
  const nameOf = nodeNameLookup(picture);
  const name = nameOf(id);
  if (obstacle?.kind === "reachesTooFew") return `Too few voters can answer ${name}.`;
  if (obstacle?.kind !== "apart") return "";
  const others = namesOrCount(obstacle.others.map(nameOf));
  return others === "" ? `${name} is cut off.` : `${name} is cut off with ${others}.`;
}

/** Names the voters whose newer term keeps the leader from a majority; empty if the reason is another. */
export function describeNewerTerms(picture: PanelPicture): string {
  const obstacle = picture.facts.leader?.obstacle;
  if (obstacle?.kind !== "newerTerms") return "";
  return `A newer term has begun on ${namesOrCount(obstacle.nodes.map(nodeNameLookup(picture)))}.`;
}

/** Says what further crashes would do. */
export function describeCrashTolerance({ facts, nodes }: PanelPicture): readonly HeadlineNote[] {
  if (facts.tolerance === null)
    return noteOf("noMajority", "Without a majority, nothing can be committed.");
  const { crashes, mayBeMore } = facts.tolerance;
  const isOneDown = nodes.some(({ life }) => life !== "running");
  if (crashes === 0) {
    return noteOf(
      "fragile",
      isOneDown ? "One more crash can stop all commits." : "One crash can stop all commits.",
    );
  }
  if (mayBeMore) return noteOf("survives", "The cluster can survive at least 1 crash.");
  return noteOf("survives", survivalText(crashes, isOneDown));
}

function survivalText(crashes: number, isOneDown: boolean): string {
  if (crashes === 1)
    return isOneDown ? "The cluster can survive 1 more crash." : "The cluster can survive 1 crash.";
  return isOneDown
    ? `The cluster can survive ${crashes} more crashes.`
    : `The cluster can survive ${crashes} crashes.`;
}

export function isDeadLink({ facts }: PanelPicture, from: NodeId, to: NodeId): boolean {
  return facts.deadLinks.some((link) => link.from === from && link.to === to);
}
