import type { ChecklistAction } from "../../checklist/index.ts";

const commandIds = {
  resume: "raftLab.resumeCluster",
  submit: "raftLab.submitEntry",
  heal: "raftLab.healEverything",
  addNode: "raftLab.addNode",
  crash: "raftLab.crashNode",
  restart: "raftLab.restartNode",
  isolate: "raftLab.isolateNode",
} as const;

type ClusterAction = ChecklistAction & { readonly kind: keyof typeof commandIds };

/** Whether a button of the list changes the student's cluster. Such a button is the same in every host. */
export function isClusterAction(action: ChecklistAction): action is ClusterAction {
  return Object.hasOwn(commandIds, action.kind);
}

export function clusterCommandOf(action: ClusterAction) {
  return { id: commandIds[action.kind], given: "node" in action ? { node: action.node } : {} };
}
