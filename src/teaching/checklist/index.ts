export { checklistOf, type LabChecklist } from "./checklist.ts";
export { areLogsWorthSeeing } from "./files-step-status.ts";
export type { Move } from "./next-move.ts";
export type {
  ClusterNow,
  FileError,
  LabProgress,
  LabScripts,
  ProjectKind,
  WindowSituation,
} from "./progress.ts";
export { needsRecheck } from "./progress.ts";
