export { judgeLab, type LabPlaces } from "./judge-lab.ts";
export { reportScorer } from "./report-scorer.ts";
