export {
  learnLineForms,
  previewWithForms,
  type LearnedLineForm,
} from "./learning/learned-lines.ts";
export { LogSample } from "./learning/log-sample.ts";
export { findGoPrintsInFolder } from "./node/go-files.ts";
export { logsToPlay, maxBytesToPlay } from "./node/logs-to-play.ts";
export { findPrintCallOfLine } from "./node/print-of-line.ts";
export { logsToLearnFrom, sampledLogs } from "./node/sampled-logs.ts";
export { suggestLineForms, type SuggestedLineForm } from "./node/suggest-lines.ts";
export { appendToLinesFile, newLinesFile } from "./node/write-lines-file.ts";
export type { LoggedRun } from "./playback/logged-run.ts";
export { logsSource } from "./playback/logs-source.ts";
