export { lacksCatchUp } from "./catch-up.ts";
export { currentClusterStatus } from "./cluster-status.ts";
export { simulatedLabProgress } from "./simulated-lab.ts";
export { ClusterRuns } from "./cluster-runs.ts";
export { createChecklist, type LabChecklist } from "./checklist.ts";
export { areLogsWorthSeeing } from "./files-step-status.ts";
export type { HandIn } from "./hand-in.ts";
export type { ChecklistAction } from "./next-action.ts";
export type {
  FileError,
  LabAnswer,
  LabProgress,
  LabScripts,
  LabWindowState,
  LiveClusterStatus,
  ProjectKind,
  ReportProgress,
} from "./progress.ts";
export { labProgressOf, type LabWork } from "./lab-work.ts";
export { isCheckBehind, isOfOtherCluster, needsRecheck, sumOf } from "./progress.ts";
export { defaultLabTask, isDoneOnPanel } from "./steps.ts";
