export { checkLabProgress, type LabWorkPaths } from "./check-lab-progress.ts";
export { reportScorer } from "./report-scorer.ts";
