export { createChecklist, type LabChecklist } from "./checklist.ts";
export { areLogsWorthSeeing } from "./files-step-status.ts";
export type { HandIn } from "./hand-in.ts";
export type { ChecklistAction } from "./next-action.ts";
export type {
  FileError,
  LabProgress,
  LabScripts,
  LabWindowState,
  LiveClusterStatus,
  ProjectKind,
} from "./progress.ts";
export { labProgressOf, type LabWork } from "./lab-work.ts";
export { isCheckBehind, needsRecheck } from "./progress.ts";
export { isDoneOnPanel } from "./steps.ts";
