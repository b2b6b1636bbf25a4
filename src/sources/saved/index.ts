export {
  CannotUnpack,
  carriedFiles,
  carriedHtml,
  carriedRun,
  carryLimits,
  htmlOfReport,
  lackHtml,
  lacksFiles,
  lineEndsIn,
  reportTooLarge,
  type CarriedFile,
} from "./node/carried-files.ts";
export { earlierCopies } from "./node/earlier-work.ts";
export { isReportAt, openRun } from "./node/open-run.ts";
export { RunKeeper } from "./node/run-keeper.ts";
export { openRunIn, type OpenedRun } from "./reading/index.ts";
export { aboutOf, saveRun, type RunAbout } from "./save-run.ts";
