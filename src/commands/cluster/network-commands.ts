import { isolationOf } from "../../cluster/index.ts";
import type { NodeId } from "../../raft/index.ts";
import { cutLinksAmong, linkName, type DirectedLink } from "../../trace/index.ts";
import type { NetworkStanding, Refused } from "../host/command-results.ts";
import type { Host } from "../host/host.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import type { ClusterCall } from "./cluster-call.ts";
import {
  groupsArgument,
  linkArgument,
  linkFaultArgument,
  partitionSideArgument,
} from "./fault-arguments.ts";
import { linkDirections, pickLink, pickLinkDirection } from "./link-choice.ts";
import { acceptAnyNode, pickNodes, resolveNodeId } from "./node-choice.ts";
import { resolveOrPickNode } from "./node-commands.ts";
import { performAll, type ClusterControlAction } from "./perform-action.ts";
import { pickLinkFault } from "./link-fault-choice.ts";

type Result = Promise<NetworkStanding | Refused | undefined>;

/**
 * Splits the network into the given groups, or cuts some nodes off from all others. That gives exactly these two
 * sides, whichever links were cut before.
 */
export async function partition(raw: unknown, { running, host }: ClusterCall): Result {
  const members = running.cluster.members.map(({ id }) => id);
  const named = (names: readonly string[]) => names.map((name) => resolveNodeId(name, running));
  const given = groupsArgument(raw)?.map(named);
  if (given !== undefined)
    return changeNetwork([{ kind: "partition", groups: given }], running, host);
  const side = partitionSideArgument(raw);
  const title = "Partition Network";
  const placeholder = "Which nodes should be cut off? On the panel, Shift+click them.";
  const nodes =
    side === null
      ? await pickNodes({ title, placeholder, running }, host)
      : [...new Set(named(side))];
  if (nodes === undefined) return undefined;
  const others = members.filter((id) => !nodes.includes(id));
  if (nodes.length === 0 || others.length === 0) {
    return host.refuse("A partition has two sides. Choose some of the nodes, but not all of them.");
  }
  const isApart = (from: NodeId, to: NodeId) => nodes.includes(from) !== nodes.includes(to);
  const cuts = isolationActions(nodes, running);
  const healsLinks = networkStatus(running).cutLinks.some(({ from, to }) => !isApart(from, to));
  if (healsLinks) {
    dropMessagesOnCutLinks(({ from, to }) => !isApart(from, to), running);
    return changeNetwork([{ kind: "partition", groups: [nodes, others] }], running, host);
  }
  return cuts.length > 0
    ? changeNetwork(cuts, running, host)
    : host.refuse("These nodes are already cut off from the others.");
}

/** Cuts all links of a node. The other links stay as they are. */
export async function isolateNode(raw: unknown, { running, host }: ClusterCall): Result {
  const node = await resolveOrPickNode(raw, running, host, {
    title: "Isolate Node",
    among: acceptAnyNode,
    none: "The cluster has no nodes.",
  });
  if (typeof node !== "string") return node;
  const actions = isolationActions([node], running);
  if (actions.length > 0) return changeNetwork(actions, running, host);
  const name = running.format.nameOf(node);
  return host.refuse(
    running.cluster.members.length === 1
      ? `${name} is the only node, so there is nothing to cut it off from.`
      : `${name} is already isolated.`,
  );
}

/** The changes that cut these nodes off from all others. Empty if they are cut off already. */
function isolationActions(nodes: readonly NodeId[], { cluster, watch }: RunningCluster) {
  const members = cluster.members.map(({ id }) => id);
  return nodes.every((node) => members.includes(node))
    ? isolationOf(nodes, members, watch.view)
    : // The cluster does not know one of the nodes. It refuses the action, and the user is told.
      [{ kind: "partition", groups: [nodes] } as const];
}

/** Heals all cut links, and ends all delay and loss. */
export function healEverything(_raw: unknown, { running, host }: ClusterCall): Result {
  dropMessagesOnCutLinks(() => true, running);
  return changeNetwork([{ kind: "healAll" }], running, host);
}

/**
 * A cut link loses a message only when it would arrive. So without this, a message that the user has seen leave
 * over a cut link would arrive after the link is healed. One that lands first is refused, which does no harm.
 */
function dropMessagesOnCutLinks(
  isHealed: (link: DirectedLink) => boolean,
  running: RunningCluster,
): void {
  const { history, isOwnProgram } = running;
  if (isOwnProgram) return;
  const { inFlight, view } = history.moment(history.count);
  for (const [id, { message }] of inFlight) {
    if (view.cutLinks.has(linkName(message.from, message.to)) && isHealed(message))
      void running.perform({ kind: "dropMessage", message: id }, new AbortController().signal);
  }
}

export function cutLink(raw: unknown, call: ClusterCall): Result {
  return changeLink(raw, call, {
    kind: "cutLink",
    title: "Cut Link",
    none: "Every link is already cut.",
  });
}

export function healLink(raw: unknown, call: ClusterCall): Result {
  return changeLink(raw, call, { kind: "healLink", title: "Heal Link", none: "No link is cut." });
}

/** Delays or loses messages, on one link or on all. */
export async function disturbNetwork(raw: unknown, { running, host }: ClusterCall): Result {
  const title = "Delay or Lose Messages";
  const given = linkArgument(raw);
  const linkFault = linkFaultArgument(raw);
  const all = "All links";
  const link =
    given ??
    (linkFault === null ? await pickLink({ title, running, among: () => true, all }, host) : null);
  if (link === undefined) return undefined;
  const chosen = linkFault ?? (await pickLinkFault(title, running, host));
  if (chosen === undefined) return undefined;
  const directions =
    link === null ? [{ from: null, to: null }] : linkDirections(resolveLink(link, running));
  return changeNetwork(
    directions.map((direction) => ({ kind: "disturb", ...direction, ...chosen })),
    running,
    host,
  );
}

interface LinkChange {
  readonly kind: "cutLink" | "healLink";
  readonly title: string;
  /** Tells the user that there is no link to choose. */
  readonly none: string;
}

/** Cuts or heals a link. It does so in both directions, unless only one is meant. */
async function changeLink(
  raw: unknown,
  { running, host }: ClusterCall,
  options: LinkChange,
): Result {
  const { kind, title, none } = options;
  const needsChange = ({ from, to }: DirectedLink) => {
    return running.watch.view.cutLinks.has(linkName(from, to)) === (kind === "healLink");
  };
  const change = (links: readonly DirectedLink[]) => {
    const isChosen = ({ from, to }: DirectedLink) =>
      links.some((link) => link.from === from && link.to === to);
    if (kind === "healLink") dropMessagesOnCutLinks(isChosen, running);
    return changeNetwork(links.map(withKind(kind)), running, host);
  };
  const given = linkArgument(raw);
  if (given !== null) {
    const link = resolveLink(given, running);
    const directions = linkDirections(link);
    const left = directions.filter(needsChange);
    // If there is nothing left to change, the cluster still gets the request. It refuses it, and the user
    // learns the reason.
    return change(left.length === 0 ? directions.slice(0, 1) : left);
  }
  const isChangeable = (link: DirectedLink) => linkDirections(link).some(needsChange);
  const { members } = running.cluster;
  const hasAny = members.some((one) =>
    members.some((other) => one !== other && isChangeable({ from: one.id, to: other.id })),
  );
  if (!hasAny) return host.refuse(none);
  const link = await pickLink({ title, running, among: isChangeable }, host);
  if (link === undefined || link === null) return undefined;
  const directions = linkDirections(link).filter(needsChange);
  const chosen =
    directions.length < 2 ? directions : await pickLinkDirection({ title, running, link }, host);
  return chosen && change(chosen);
}

function withKind(kind: LinkChange["kind"]): (link: DirectedLink) => ClusterControlAction {
  return ({ from, to }) => ({ kind, from, to });
}

function resolveLink<Given extends DirectedLink>(link: Given, running: RunningCluster): Given {
  return { ...link, from: resolveNodeId(link.from, running), to: resolveNodeId(link.to, running) };
}

/** Makes these changes, and returns which links are cut or disturbed afterwards. */
async function changeNetwork(
  actions: readonly ClusterControlAction[],
  running: RunningCluster,
  host: Host,
): Result {
  const refused = await performAll(running, actions, "Changing the network", host);
  return refused ?? networkStatus(running);
}

function networkStatus({ cluster, watch }: RunningCluster): NetworkStanding {
  const { view } = watch;
  const cutLinks = cutLinksAmong(cluster.members, view);
  return { cutLinks, disturbances: view.disturbances };
}
