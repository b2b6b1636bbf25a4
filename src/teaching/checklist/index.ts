export { checklistOf, type LabChecklist } from "./checklist.ts";
export { areLogsWorthSeeing } from "./files-step-status.ts";
export type { ChecklistAction } from "./next-action.ts";
export type {
  ClusterNow,
  FileError,
  LabProgress,
  LabScripts,
  ProjectKind,
  WindowSituation,
} from "./progress.ts";
export { needsRecheck } from "./progress.ts";
