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
export { openRun, openRunIn, type OpenedRun, type OpenRunOptions } from "./node/open-run.ts";
export type { RunProblem } from "./node/saved-source.ts";
export { RunKeeper, type RunKeeperOptions } from "./node/run-keeper.ts";
export { aboutOf, saveRun, type RunAbout, type SaveRunOptions } from "./save-run.ts";
