export { checkLabProgress, type LabPlaces } from "./check-lab-progress.ts";
export { reportScorer } from "./report-scorer.ts";
