export type { RunInMemory } from "./cluster-runs-follower.ts";
export { FileCache } from "./file-cache.ts";
export { LabProgressFollower } from "./lab-progress-follower.ts";
export { LabWorkReader, type LabWorkPaths } from "./lab-work-reader.ts";
export { reportScorer } from "./report-scorer.ts";
export { readSavedTicks, saveTicks, ticksFileName, type SavedTicks } from "./saved-ticks.ts";
