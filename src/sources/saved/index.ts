export { earlierCopies } from "./node/earlier-work.ts";
export {
  openRun,
  openRunIn,
  type OpenedRun,
  type OpenRunOptions,
  type RunProblem,
} from "./node/open-run.ts";
export { RunKeeper, type RunKeeperOptions } from "./node/run-keeper.ts";
export { saveRun, type Bookmark, type RunAbout, type SaveRunOptions } from "./save-run.ts";
