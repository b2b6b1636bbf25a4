export type { Report } from "./model.ts";
export { typedIn, type Answer, type Typed } from "./page/fields.ts";
export { reportOfFiles } from "./report-of-files.ts";
export { reportOfRun, type ReportOptions, type RunToReport } from "./report-of-run.ts";
export { toHtml } from "./to-html.ts";
export { toMarkdown, type MarkdownReport } from "./to-markdown.ts";
export {
  isMarkdown,
  reportExtensions,
  writeReport,
  type ReportOutcome,
  type ReportRequest,
  type WritingOptions,
} from "./node/write-report.ts";
