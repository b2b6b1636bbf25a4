import { isQuorum, isVoter, type NodeId } from "../../../raft/index.ts";
import { namesOrCount } from "../../wording/index.ts";
import { noteOf, type HeadlineNote } from "./headline-note.ts";
import { formatLinkConditions, linkConditionsOf, linkCssClasses } from "./link-status.ts";
import { isLagging, nodeNameLookup } from "./node-status.ts";
import { partitionSides, tolerableFailures } from "./partition.ts";
import type { NodePicture, PanelPicture } from "../protocol/protocol.ts";
import { configurationOf } from "./voting.ts";

// Sentences that say what cut and faulty links mean for the cluster.

/** How cut links keep a leader from a majority. */
type Isolation =
  /** The leader is on a side without a majority, together with the running `others`, or alone. */
  | { readonly kind: "apart"; readonly others: readonly NodeId[] }
  /** The leader's side has a majority, but the leader itself can talk with too few voters. */
  | { readonly kind: "reachesTooFew" };

/** Undefined if the leader reaches a majority, or if too few nodes are up for a majority even without cuts. */
function isolationOf(node: NodePicture, picture: PanelPicture): Isolation | undefined {
  const { nodes, cutLinks } = picture;
  const cutOff = new Set(
    cutLinks.flatMap(({ from, to }) => (from === node.id ? [to] : to === node.id ? [from] : [])),
  );
  const configuration = configurationOf(picture);
  const running = new Set(nodes.filter(({ life }) => life === "running").map(({ id }) => id));
  if (!isQuorum(configuration, (id) => running.has(id))) return undefined;
  const isReached = (id: NodeId) => running.has(id) && !cutOff.has(id);
  if (isQuorum(configuration, isReached)) return undefined;
  const side = partitionSides(picture, configuration).find((each) => each.nodes.includes(node.id));
  if (side === undefined || side.isMajority) return { kind: "reachesTooFew" };
  return { kind: "apart", others: side.nodes.filter((id) => id !== node.id && running.has(id)) };
}

/**
 * Names the nodes that cannot hear the leader, or that the leader cannot hear. Empty if the cluster
 * has split into sides, because the sentence about the leader then tells it.
 */
export function describeUnreachableNodes(
  picture: PanelPicture,
  leader: NodePicture | undefined,
): readonly HeadlineNote[] {
  if (leader === undefined || partitionSides(picture).length > 0) return [];
  const nameOf = nodeNameLookup(picture);
  const leading = nameOf(leader.id);
  return picture.nodes.flatMap((node) => {
    const { id, life } = node;
    if (id === leader.id || life !== "running" || !isVoter(configurationOf(picture), id)) return [];
    const isDeaf = linkConditionsOf(picture, { from: leader.id, to: id }).isCut;
    const isUnheard = linkConditionsOf(picture, { from: id, to: leader.id }).isCut;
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

/** Says how cut links keep a leader from committing; empty if they do not. */
export function describeIsolatedLeader(leader: NodePicture, picture: PanelPicture): string {
  const isolation = isolationOf(leader, picture);
  if (isolation === undefined) return "";
  const nameOf = nodeNameLookup(picture);
  const name = nameOf(leader.id);
  if (isolation.kind === "reachesTooFew") return `Too few voters can answer ${name}.`;
  const others = namesOrCount(isolation.others.map(nameOf));
  return others === "" ? `${name} is cut off.` : `${name} is cut off with ${others}.`;
}

/** The running nodes that can answer a node, including itself. */
function nodesInReach({ id: own }: NodePicture, picture: PanelPicture): readonly NodePicture[] {
  const isCut = (from: NodeId, to: NodeId) =>
    from !== to && linkConditionsOf(picture, { from, to }).isCut;
  return picture.nodes.filter(
    ({ id, life }) => life === "running" && !isCut(own, id) && !isCut(id, own),
  );
}

function areQuorum(nodes: readonly NodePicture[], picture: PanelPicture): boolean {
  return isQuorum(configurationOf(picture), (voter) => nodes.some(({ id }) => id === voter));
}

export function reachesOwnMajority(node: NodePicture, picture: PanelPicture): boolean {
  const inReach = nodesInReach(node, picture);
  return isQuorum(node.configuration, (voter) => inReach.some(({ id }) => id === voter));
}

/** Whether a majority can store the leader's entries. A node in a newer term rejects them (§5.1). */
export function canLeaderCommit(leader: NodePicture, picture: PanelPicture): boolean {
  const willing = nodesInReach(leader, picture).filter(
    ({ currentTerm }) => currentTerm <= leader.currentTerm,
  );
  return areQuorum(willing, picture);
}

/** Names the voters whose newer term keeps the leader from a majority; empty if the reason is another. */
export function describeNewerTerms(leader: NodePicture, picture: PanelPicture): string {
  const inReach = nodesInReach(leader, picture);
  if (!areQuorum(inReach, picture) || canLeaderCommit(leader, picture)) return "";
  const nameOf = nodeNameLookup(picture);
  const names = inReach
    .filter(({ currentTerm }) => currentTerm > leader.currentTerm)
    .map(({ id }) => nameOf(id));
  return `A newer term has begun on ${namesOrCount(names)}.`;
}

/** Says what further crashes would do. */
export function describeCrashTolerance(picture: PanelPicture): readonly HeadlineNote[] {
  const spare = tolerableFailures(picture, configurationOf(picture));
  if (spare < 0) return noteOf("noMajority", "Without a majority, nothing can be committed.");
  const isUneven = picture.cutLinks.length > cutsBetweenSides(picture);
  const crashes = isUneven ? Number(survivesAnyCrash(picture)) : spare;
  const isOneDown = picture.nodes.some(({ life }) => life !== "running");
  if (crashes === 0) {
    return noteOf(
      "fragile",
      isOneDown ? "One more crash can stop all commits." : "One crash can stop all commits.",
    );
  }
  // `survivesAnyCrash` tries only one crash.
  if (isUneven && tolerableFailures({ ...picture, cutLinks: [] }, configurationOf(picture)) > 1)
    return noteOf("survives", "The cluster can survive at least 1 crash.");
  return noteOf("survives", survivalText(crashes, isOneDown));
}

function survivalText(crashes: number, isOneDown: boolean): string {
  if (crashes === 1)
    return isOneDown ? "The cluster can survive 1 more crash." : "The cluster can survive 1 crash.";
  return isOneDown
    ? `The cluster can survive ${crashes} more crashes.`
    : `The cluster can survive ${crashes} crashes.`;
}

function cutsBetweenSides(picture: PanelPicture): number {
  const all = picture.members.length;
  return partitionSides(picture).reduce(
    (sum, { nodes }) => sum + nodes.length * (all - nodes.length),
    0,
  );
}

/** With single links cut, it matters which node crashes: one node may be the only one that reaches the others. */
function survivesAnyCrash(picture: PanelPicture): boolean {
  const configuration = configurationOf(picture);
  const running = picture.nodes.filter(({ life }) => life === "running").map(({ id }) => id);
  const cut = new Set(
    picture.cutLinks.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]),
  );
  return running.every((crashed) => {
    const left = new Set(running.filter((id) => id !== crashed));
    const canLead = (node: NodeId) =>
      isVoter(configuration, node) &&
      isQuorum(configuration, (id) => left.has(id) && !cut.has(`${node} ${id}`));
    return [...left].some(canLead);
  });
}

/** The same picture, in which a link that loses every message is cut. */
export function withDeadLinksCut(picture: PanelPicture): PanelPicture {
  if (picture.disturbances.every(({ loss }) => loss < 1)) return picture;
  const ids = picture.members.map(({ id }) => id);
  const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })));
  const cutLinks = links.filter((link) => {
    const { isCut, loss } = linkConditionsOf(picture, link);
    return isCut || loss >= 1;
  });
  return { ...picture, cutLinks };
}
