export { checklistOf, type LabChecklist } from "./checklist.ts";
export type { Move } from "./next-move.ts";
export type { ClusterNow, LabProgress, ProjectKind, WindowSituation } from "./progress.ts";
export { needsSecondLook } from "./progress.ts";
