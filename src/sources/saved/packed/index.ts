// Reads and writes what a report or a web page embeds. This part needs no Node, so a web page can import it.
export {
  embeddedFiles,
  embeddedRunName,
  embedFileAsHtml,
  embedLimits,
  htmlOfReport,
} from "./embedded-files.ts";
export {
  mayHoldRun,
  openPackedRun,
  openRunFile,
  runsOfReport,
  type EmbeddedRun,
} from "./open-file.ts";
export { pageDataId, parsePageData, type CourseTexts, type PageData } from "./page-data.ts";
export { CannotUnpack } from "./unpack.ts";
