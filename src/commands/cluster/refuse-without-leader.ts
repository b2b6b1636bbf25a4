import { canRoundTripToQuorum, hasVoters, lacksMajority } from "../../run/history/index.ts";
import { leaderIn, type ClusterView } from "../../trace/index.ts";
import type { Refused } from "../host/command-results.ts";
import type { Host } from "../host/host.ts";
import { isRunningNode } from "./node-choice.ts";

/** Says why the cluster has no leader at this moment, and offers the command that removes the cause. */
export function refuseWithoutLeader(view: ClusterView, host: Host, consequence = ""): Refused {
  const refuse: Host["refuse"] = (text, ...offers) =>
    host.refuse(`${consequence} ${text}`.trimStart(), ...offers);
  // A leader that transfers its leadership refuses as if it were none.
  if (leaderIn(view) !== undefined) return refuse("No leader accepted the request. Try again.");
  const running = [...view.nodes.values()].filter(isRunningNode);
  if (running.every((node) => lacksMajority(node, view))) {
    return refuse(
      "There is no leader. A leader can be elected once a majority of the nodes is running.",
      { label: "Restart Node", command: "raftLab.restartNode" },
    );
  }
  if (running.every((node) => hasVoters(node) && !canRoundTripToQuorum(view, node))) {
    return refuse("There is no leader, and no node can reach a majority.", {
      label: "Heal",
      command: "raftLab.healEverything",
    });
  }
  if (view.paused) {
    return refuse("There is no leader, and none will be elected while the cluster is paused.", {
      label: "Resume",
      command: "raftLab.resumeCluster",
    });
  }
  return refuse("There is no leader yet. Try again when a node has won an election.");
}
