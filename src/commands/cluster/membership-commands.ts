import { unreachable, type NodeId } from "../../raft/index.ts";
import { addMember, hasReadyLeader, removeMember, type RemovalFate } from "../../run/index.ts";
import { refusalText, type FormatContext } from "../../views/wording/sentences/index.ts";
import { leaderIn } from "../../trace/index.ts";
import type { NodeChanged, Refused } from "../host/command-results.ts";
import {
  argumentFields,
  isConfirmedArgument,
  nodeArgument,
  voterStatusArgument,
} from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import { hasLostDisk, replacementObstacle } from "../lab/lost-disk.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import type { ClusterCall } from "./cluster-call.ts";
import { acceptAnyNode, pickNode, resolveNodeId } from "./node-choice.ts";
import { reportActionFailure } from "./perform-action.ts";
import { survivesCrashWithout } from "./survival.ts";

/** Starts a new node and lets the leader add it to the cluster. */
export async function addNode(
  raw: unknown,
  { running, host }: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const as = voterStatusArgument(raw) ?? (await chooseVoterStatus(host));
  if (as === undefined) return undefined;
  const { node, outcome } = await host.withProgressIfLong(
    "Adding a node to the cluster",
    (signal) => addMember(running, as, signal),
  );
  return reportActionFailure(outcome, running, host) ?? (node === undefined ? undefined : { node });
}

/**
 * Lets the leader remove a node from the cluster. The node is stopped for good once the removal is
 * committed.
 */
export async function removeNode(
  raw: unknown,
  call: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const { running, host } = call;
  const title = "Remove Node";
  const named = nodeArgument(raw);
  const node =
    named === null
      ? await pickNode({ title, running, among: acceptAnyNode }, host)
      : resolveNodeId(named, running);
  if (node === undefined) return undefined;
  const { cluster, format, watch } = running;
  if (cluster.members.every(({ id }) => id !== node)) {
    return host.refuse(refusalText({ kind: "unknownNode", node }, format));
  }
  if (argumentFields(raw)["isReplaced"] === true) return await replaceNode(node, call);
  if (!isConfirmedArgument(raw) && !(await confirmRemoval(node, running, host))) return undefined;

  const removing = `Removing ${format.nameOf(node)}`;
  const { outcome, fate } = await host.withProgressIfLong(removing, (signal) =>
    removeMember(running, node, signal),
  );
  const refused = reportActionFailure(
    outcome,
    running,
    host,
    fate && removalText(fate, node, format),
  );
  if (refused !== undefined) return refused;
  // The node stops in the turn after the one that committed the removal.
  await watch.until(({ nodes }) => !nodes.has(node), new AbortController().signal);
  return { node };
}

function removalText(fate: RemovalFate, node: NodeId, { nameOf }: FormatContext): string {
  switch (fate) {
    case "kept":
      return `Later leaders keep the change, but ${nameOf(node)} is only stopped when you remove it again.`;
    case "lost":
      return "The change is lost, so the members stay as they were.";
    case "open":
      return "The change takes effect only if a later leader commits it.";
    default:
      return unreachable(fate);
  }
}

/** Removes a node that has lost its disk, and adds a new one. In the other order, the majority would grow first. */
async function replaceNode(
  node: NodeId,
  call: ClusterCall,
): Promise<NodeChanged | Refused | undefined> {
  const { running, host } = call;
  const { watch, format } = running;
  // The notification with the offer may be older than a repair of the files, or than this cluster.
  if (!hasLostDisk(watch.view.nodes.get(node)))
    return host.refuse(`${format.nameOf(node)} no longer needs to be replaced.`);
  const obstacle = replacementObstacle(watch.view);
  if (obstacle !== undefined) {
    return host.refuse(
      `${format.nameOf(node)} was not replaced. ${obstacle.text}`,
      ...obstacle.offers,
    );
  }
  const isReady = await host.withProgressIfLong("Waiting for a leader", (signal) =>
    watch.until(hasReadyLeader, signal),
  );
  if (!isReady) return undefined;
  const as =
    leaderIn(watch.view)?.configuration.learners.includes(node) === true ? "learner" : "voter";
  const removed = await removeNode({ node, isConfirmed: true }, call);
  return removed === undefined || "refused" in removed ? removed : await addNode(as, call);
}

function chooseVoterStatus(host: Host): Promise<"voter" | "learner" | undefined> {
  const items = [
    { label: "As a voter", description: "catches up, then counts towards majorities", as: "voter" },
    { label: "As a learner", description: "receives the log, but does not vote", as: "learner" },
  ] as const;
  const title = "Add Node";
  const placeholder = "Should the new node vote?";
  return host.pickOne({ title, placeholder, items, active: items[0] }).then((choice) => choice?.as);
}

function confirmRemoval(
  node: NodeId,
  { format, watch, files }: RunningCluster,
  host: Host,
): Promise<boolean> {
  const leader = leaderIn(watch.view);
  const stays =
    files === null
      ? "The node is stopped for good, and its name is never reused."
      : "The node is stopped for good. Its files stay in the folder, and its name is never reused.";
  const elected = "It is the leader, so the others will elect a new one.";
  const fragile = "Without it, a single crash would leave the cluster without a majority.";
  const detail = [
    stays,
    ...(leader?.id === node ? [elected] : []),
    ...(survivesCrashWithout(node, watch.view, leader) ? [] : [fragile]),
  ];
  return host.confirmed({
    question: `Remove ${format.nameOf(node)} from the cluster?`,
    detail: detail.join(" "),
    yes: "Remove",
  });
}
