import { startClusterAction, type ChecklistAction } from "./next-action.ts";
import type { LabProgress, LabWindowState, ProjectKind } from "./progress.ts";

/** What a student can do with a Raft of their own. The first action leads on. */
export interface ProjectOffer {
  readonly title: string;
  readonly text: string;
  readonly actions: readonly ChecklistAction[];
}

export function createProjectOffer(
  project: ProjectKind,
  progress: LabProgress,
  windowState: LabWindowState,
): ProjectOffer {
  if (project === "ownNodes" && windowState.scripts !== undefined)
    return scriptsOffer(progress, windowState);
  if (project === "ownNodes") {
    return { title: "Your own nodes", ...ownNodesOffer(windowState) };
  }
  return {
    title: "Your Raft in Go",
    text: "See which parts pass, and which bugs remain.",
    actions: [{ kind: "checkLab" }, { kind: "recordTest" }],
  };
}

/** Once the lab has begun, its steps lead on, and this offer must leave them room. */
function scriptsOffer(
  progress: LabProgress,
  { scripts, cluster, hasFinishedFiles = false }: LabWindowState,
): ProjectOffer {
  const { hasBegun, logs, isRaftosAtFault } = progress;
  const title =
    scripts?.task === undefined
      ? "Your raftos scripts"
      : `Your raftos scripts, task ${scripts.task}`;
  if (!hasBegun && cluster === "none") {
    const start = startClusterAction(scripts);
    if (!hasFinishedFiles) return { title, text: "They run here unchanged.", actions: [start] };
    const text = "Run them here, or use the files of your earlier run.";
    return { title, text, actions: [start, { kind: "reportFiles" }] };
  }
  const text = isRaftosAtFault
    ? "raftos itself broke a rule. That costs no points if the logs agree."
    : "";
  if (!hasBegun || cluster === "busy") return { title, text, actions: [] };
  if (cluster !== "none") return { title, text, actions: [{ kind: "showOutput" }] };
  return { title, text, actions: logs.length > 0 ? [{ kind: "showFiles" }] : [] };
}

function ownNodesOffer({
  cluster,
  isOwnProgram = false,
}: LabWindowState): Omit<ProjectOffer, "title"> {
  if (cluster === "none" || cluster === "busy") {
    const text = "Start them, and then test them with faults.";
    return { text, actions: cluster === "none" ? [{ kind: "startOwnNodes" }] : [] };
  }
  if (!isOwnProgram) return { text: "To start them, stop the cluster first.", actions: [] };
  return {
    text: "The test cuts links and crashes nodes. Then it stops them.",
    actions: [{ kind: cluster === "hidden" ? "backToCluster" : "testWithFaults" }],
  };
}
