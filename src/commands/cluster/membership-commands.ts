import type { NodeId } from "../../raft/index.ts";
import { refusalText } from "../../views/wording/sentences/index.ts";
import { leaderIn } from "../../trace/index.ts";
import type { NodeChanged, Refused } from "../host/command-results.ts";
import { isConfirmedArgument, nodeArgument, voterStatusArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { acceptAnyNode, pickNode, resolveNodeId } from "./node-choice.ts";
import { performAction } from "./perform-action.ts";
import { survivesCrashWithout } from "./survival.ts";

/** Starts a new node and lets the leader add it to the cluster. */
export async function addNode(
  raw: unknown,
  running: RunningCluster,
  host: Host,
): Promise<NodeChanged | Refused | undefined> {
  const as = voterStatusArgument(raw) ?? (await chooseVoterStatus(host));
  if (as === undefined) return undefined;
  const { cluster } = running;
  const before = new Set(cluster.members.map(({ id }) => id));
  const title = host.t("Adding a node to the cluster");
  const refused = await performAction(running, { kind: "addNode", as }, title, host);
  if (refused !== undefined) return refused;
  const added = cluster.members.findLast(({ id }) => !before.has(id));
  return added && { node: added.id };
}

/**
 * Lets the leader remove a node from the cluster. The node is stopped for good once the removal is
 * committed.
 */
export async function removeNode(
  raw: unknown,
  running: RunningCluster,
  host: Host,
): Promise<NodeChanged | Refused | undefined> {
  const title = host.t("Remove Node");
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
  if (!isConfirmedArgument(raw) && !(await confirmRemoval(node, running, host))) return undefined;

  const removing = host.t("Removing {0}", format.nameOf(node));
  const refused = await performAction(running, { kind: "removeNode", node }, removing, host);
  if (refused !== undefined) return refused;
  // The node stops in the turn after the one that committed the removal.
  await watch.until(({ nodes }) => !nodes.has(node), new AbortController().signal);
  return { node };
}

function chooseVoterStatus(host: Host): Promise<"voter" | "learner" | undefined> {
  const items = [
    {
      label: host.t("As a voter"),
      description: host.t("catches up, then counts towards majorities"),
      as: "voter",
    },
    {
      label: host.t("As a learner"),
      description: host.t("receives the log, but does not vote"),
      as: "learner",
    },
  ] as const;
  const title = host.t("Add Node");
  const placeholder = host.t("Should the new node vote?");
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
      ? host.t("The node is stopped for good, and its name is never reused.")
      : host.t(
          "The node is stopped for good. Its files stay in the folder, and its name is never reused.",
        );
  const elected = host.t("It is the leader, so the others will elect a new one.");
  const fragile = host.t("Without it, a single crash would leave the cluster without a majority.");
  const detail = [
    stays,
    ...(leader?.id === node ? [elected] : []),
    ...(survivesCrashWithout(node, watch.view, leader) ? [] : [fragile]),
  ];
  return host.confirmed({
    question: host.t("Remove {0} from the cluster?", format.nameOf(node)),
    detail: detail.join(" "),
    yes: host.t("Remove"),
  });
}
