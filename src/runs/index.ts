export { earlierCopies } from "./earlier-work.ts";
export {
  openRun,
  openRunIn,
  type OpenedRun,
  type OpenRunOptions,
  type RunProblem,
} from "./open-run.ts";
export { RunKeeper, type RunKeeperOptions } from "./run-keeper.ts";
export { saveRun, type Bookmark, type RunAbout, type SaveRunOptions } from "./save-run.ts";
