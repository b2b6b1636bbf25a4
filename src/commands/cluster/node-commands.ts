import type { NodeId } from "../../raft/index.ts";
import { leaderIn, type NodeView } from "../../trace/index.ts";
import type { NodeChanged, Refused } from "../host/command-results.ts";
import { argumentFields, nodeArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import type { ClusterCall } from "./cluster-call.ts";
import {
  isCrashedNode,
  isRunningNode,
  nodePickItems,
  pickNode,
  resolveNodeId,
} from "./node-choice.ts";
import { performAction, performAll } from "./perform-action.ts";

export async function crashNode(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const node = await resolveOrPickNode(raw, running, host, {
    title: "Crash Node",
    among: isRunningNode,
    none: "No node is running. Restart one first.",
  });
  if (typeof node !== "string") return node;
  const title = `Crashing ${running.format.nameOf(node)}`;
  const action = { kind: "crash", node, afterWrite: true } as const;
  return (await performAction(running, action, title, host)) ?? { node };
}

export async function restartNode(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const nodes = await nodesToRestart(raw, running, host);
  if (nodes === undefined || "refused" in nodes) return nodes;
  const [node] = nodes;
  if (node === undefined) return undefined;
  const title = `Restarting ${nodes.map(running.format.nameOf).join(", ")}`;
  const actions = nodes.map((each) => ({ kind: "restart", node: each }) as const);
  return (
    (await performAll(running, actions, title, host)) ?? {
      node,
      ...(nodes.length > 1 && { nodes }),
    }
  );
}

async function nodesToRestart(
  raw: unknown,
  running: RunningCluster,
  host: Host,
): Promise<readonly NodeId[] | Refused | undefined> {
  const title = "Restart Node";
  const crashed = nodePickItems(running, isCrashedNode);
  if (nodeArgument(raw) === null && crashed.length > 1) {
    const all = { label: "All Crashed Nodes", nodes: crashed.map(({ node }) => node) };
    if (argumentFields(raw)["all"] === true) return all.nodes;
    const items = [...crashed.map((item) => ({ ...item, nodes: [item.node] })), all];
    const placeholder = "Which node?";
    return (await host.pickOne({ title, placeholder, items, active: undefined }))?.nodes;
  }
  const node = await resolveOrPickNode(raw, running, host, {
    title,
    among: isCrashedNode,
    none: "Every node is running. Crash one first.",
  });
  return typeof node === "string" ? [node] : node;
}

/** Makes a node crash in the middle of a write, so that only half of it is on the disk. */
export async function crashMidWrite(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const node = await resolveOrPickNode(raw, running, host, {
    title: "Crash Node in the Middle of a Write",
    among: isRunningNode,
    none: "No node is running. Restart one first.",
  });
  if (typeof node !== "string") return node;
  const name = running.format.nameOf(node);
  const action = { kind: "crash", node, midWrite: true } as const;
  const refused = await performAction(running, action, `Crashing ${name}`, host);
  if (refused !== undefined) return refused;
  if (running.watch.view.nodes.get(node)?.life.kind === "running") {
    host.showDoneStatus(
      `${name} will crash during its next write. Submit an entry to make it write.`,
    );
  }
  return { node };
}

/** Lets the election timeout of a node run out now, so that it stands for election. */
export async function timeOutNode(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const leader = leaderIn(running.watch.view)?.id;
  const node = await resolveOrPickNode(raw, running, host, {
    title: "Force Election Timeout",
    among: (other) => isRunningNode(other) && other.id !== leader,
    none: "No other node is running. Restart one first.",
  });
  if (typeof node !== "string") return node;
  const title = `Forcing an election timeout on ${running.format.nameOf(node)}`;
  return (
    (await performAction(running, { kind: "timeOut", node, withWrite: true }, title, host)) ?? {
      node,
    }
  );
}

/** Makes the leader hand the leadership over to another node. */
export async function transferLeadershipCommand(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const leader = leaderIn(running.watch.view)?.id;
  const node = await resolveOrPickNode(raw, running, host, {
    title: "Transfer Leadership",
    among: (other) => isRunningNode(other) && other.id !== leader,
    none: "No other node is running. Restart one first.",
  });
  if (typeof node !== "string") return node;
  const title = `Transferring leadership to ${running.format.nameOf(node)}`;
  return (await performAction(running, { kind: "transfer", to: node }, title, host)) ?? { node };
}

/** Makes a node save its state machine as a snapshot and cut its log (§7). */
export async function takeSnapshot(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const node = await resolveOrPickNode(raw, running, host, {
    title: "Take Snapshot",
    among: isRunningNode,
    none: "No node is running. Restart one first.",
  });
  if (typeof node !== "string") return node;
  const title = `Taking a snapshot of ${running.format.nameOf(node)}`;
  const refused = await performAction(running, { kind: "compact", node }, title, host);
  if (refused !== undefined) return refused;
  const start = running.watch.view.nodes.get(node)?.logStart ?? 0;
  const message = `${running.format.nameOf(node)} took a snapshot. Its log now begins after entry ${start}.`;
  host.showDoneStatus(message);
  return { node };
}

interface NodeChoiceOptions {
  readonly title: string;
  readonly among: (node: NodeView) => boolean;
  /** Tells the user that there is no node to choose. */
  readonly none: string;
}

/** The given node, or one that the user chooses. */
export async function resolveOrPickNode(
  raw: unknown,
  running: RunningCluster,
  host: Host,
  { title, among, none }: NodeChoiceOptions,
): Promise<NodeId | Refused | undefined> {
  const nodes = [...running.watch.view.nodes.values()].filter(among);
  const named = nodeArgument(raw);
  if (named === null && nodes.length === 0) return host.refuse(none);
  return named === null ? pickNode({ title, running, among }, host) : resolveNodeId(named, running);
}
