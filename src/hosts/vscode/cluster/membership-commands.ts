import { l10n } from "vscode";
import type { NodeId } from "../../../raft/index.ts";
import { refusalText } from "../../../views/wording/sentences/index.ts";
import { leaderIn } from "../../../trace/index.ts";
import type { NodeChanged } from "../ui/api.ts";
import { isConfirmedArgument, nodeArgument, standingArgument } from "../ui/arguments.ts";
import { confirmed, pickOne } from "../ui/ask.ts";
import type { RunningCluster } from "../window/running-cluster.ts";
import { allNodes, nodeNamed, pickNode } from "../window/node-choice.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import { performAction } from "../window/perform-action.ts";
import { survivesCrashWithout } from "./survival.ts";

/** Starts a new node and lets the leader add it to the cluster. */
export async function addNode(
  raw: unknown,
  running: RunningCluster,
): Promise<NodeChanged | Refused | undefined> {
  const as = standingArgument(raw) ?? (await chosenStanding());
  if (as === undefined) return undefined;
  const { cluster } = running;
  const before = new Set(cluster.members.map(({ id }) => id));
  const title = l10n.t("Adding a node to the cluster");
  const refused = await performAction(running, { kind: "addNode", as }, title);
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
): Promise<NodeChanged | Refused | undefined> {
  const title = l10n.t("Remove Node");
  const named = nodeArgument(raw);
  const node =
    named === null
      ? await pickNode({ title, running, among: allNodes })
      : nodeNamed(named, running);
  if (node === undefined) return undefined;
  const { cluster, words, watch } = running;
  if (cluster.members.every(({ id }) => id !== node)) {
    return refuse(refusalText({ kind: "unknownNode", node }, words));
  }
  if (!isConfirmedArgument(raw) && !(await isMeant(node, running))) return undefined;

  const removing = l10n.t("Removing {0}", words.nameOf(node));
  const refused = await performAction(running, { kind: "removeNode", node }, removing);
  if (refused !== undefined) return refused;
  // The node stops in the turn after the one that committed the removal.
  await watch.until(({ nodes }) => !nodes.has(node), new AbortController().signal);
  return { node };
}

function chosenStanding(): Promise<"voter" | "learner" | undefined> {
  const items = [
    {
      label: l10n.t("As a voter"),
      description: l10n.t("catches up, then counts towards majorities"),
      as: "voter",
    },
    {
      label: l10n.t("As a learner"),
      description: l10n.t("receives the log, but does not vote"),
      as: "learner",
    },
  ] as const;
  const title = l10n.t("Add Node");
  const placeholder = l10n.t("Should the new node vote?");
  return pickOne({ title, placeholder, items, active: items[0] }).then((choice) => choice?.as);
}

function isMeant(node: NodeId, { words, watch }: RunningCluster): Promise<boolean> {
  const leader = leaderIn(watch.view);
  const stays = l10n.t(
    "The node is stopped for good. Its files stay in the folder, and its name is never reused.",
  );
  const elected = l10n.t("It is the leader, so the others will elect a new one.");
  const fragile = l10n.t("Without it, a single crash would leave the cluster without a majority.");
  const detail = [
    stays,
    ...(leader?.id === node ? [elected] : []),
    ...(survivesCrashWithout(node, watch.view, leader) ? [] : [fragile]),
  ];
  return confirmed({
    question: l10n.t("Remove {0} from the cluster?", words.nameOf(node)),
    detail: detail.join(" "),
    yes: l10n.t("Remove"),
  });
}
