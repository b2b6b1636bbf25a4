import { isQuorum, simpleConfiguration, type NodeId } from "../../raft/index.ts";
import { leaderIn, type ClusterView, type Failure, type NodeView } from "../../trace/index.ts";
import type { NotificationAction } from "../host/host.ts";

const diskLosses: readonly Failure["kind"][] = [
  "missingWal",
  "damagedWal",
  "foreignWal",
  "missingSnapshot",
  "damagedSnapshot",
];

/** A message with its buttons. */
export interface Advice {
  readonly text: string;
  readonly offers: readonly NotificationAction[];
}

/** Adds the way back to a message about a node that cannot start, if the node has lost its disk. */
export function withReplacementAdvice(text: string, node: NodeId, view: ClusterView): Advice {
  if (!hasLostDisk(view.nodes.get(node))) return { text, offers: [] };
  const obstacle = replacementObstacle(view);
  if (obstacle !== undefined) return { ...obstacle, text: `${text} ${obstacle.text}` };
  const label = "Replace with a New Node";
  return {
    text,
    offers: [{ label, command: "raftLab.removeNode", argument: { node, isReplaced: true } }],
  };
}

/** A majority of the present voters must agree to a change of the members (§6). Says why they cannot. */
export function replacementObstacle(view: ClusterView): Advice | undefined {
  const intact = [...view.nodes.values()].filter((node) => !hasLostDisk(node));
  // A node that has not started since the cluster was continued shows no configuration.
  const informed =
    leaderIn(view) ?? intact.find(({ configuration }) => configuration.voters.length > 0);
  const configuration = informed?.configuration ?? simpleConfiguration([...view.nodes.keys()]);
  if (!isQuorum(configuration, (id) => !hasLostDisk(view.nodes.get(id)))) {
    return {
      text: "It cannot be replaced, because the nodes with intact files are no majority. Put its files back, or start over.",
      offers: [
        { label: "Start Over…", command: "raftLab.startCluster", argument: { isAgain: true } },
      ],
    };
  }
  if (isQuorum(configuration, (id) => view.nodes.get(id)?.life.kind === "running"))
    return undefined;
  return {
    text: "It can be replaced only while a majority runs. Restart the other nodes, and then this one.",
    offers: [{ label: "Restart Node", command: "raftLab.restartNode" }],
  };
}

export function hasLostDisk(node: NodeView | undefined): boolean {
  return node?.life.kind === "failed" && diskLosses.includes(node.life.failure.kind);
}
