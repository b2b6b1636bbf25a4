export type { RunInMemory } from "./cluster-runs-follower.ts";
export { LabProgressFollower } from "./lab-progress-follower.ts";
export { LabWorkReader, type LabWorkPaths } from "./lab-work-reader.ts";
export { reportScorer } from "./report-scorer.ts";
