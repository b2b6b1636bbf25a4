export {
  CannotUnpack,
  carriedFiles,
  carriedHtml,
  carriedRun,
  carryLimits,
  lackHtml,
  lacksFiles,
  type CarriedFile,
} from "./node/carried-files.ts";
export { earlierCopies } from "./node/earlier-work.ts";
export { openRun } from "./node/open-run.ts";
export { RunKeeper, type RunKeeperOptions } from "./node/run-keeper.ts";
export {
  openRunIn,
  type OpenedRun,
  type OpenRunOptions,
  type RunProblem,
} from "./reading/index.ts";
export { aboutOf, saveRun, type RunAbout, type SaveRunOptions } from "./save-run.ts";
