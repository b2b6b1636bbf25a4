export type { Report } from "./model.ts";
export { fieldsIn, typedIn, type ReportField } from "./page/fields.ts";
export { styles as reportStyles } from "./page/html-styles.ts";
export { reportSummaryIn, safeBody, safePage } from "./page/safe-page.ts";
export { labQuestions, normalizeQuestion } from "./questions.ts";
export type { ReportLoss, ReportScorer } from "./report-loss.ts";
export { findBrowser } from "./node/find-browser.ts";
export { printPdf } from "./node/print-pdf.ts";
export { readSource } from "./node/read-source.ts";
export { ReportFile } from "./node/report-file.ts";
export { isDraftReport, saveAnswers } from "./node/save-answers.ts";
export { describeWriteError } from "./node/disk.ts";
export {
  reportExtensions,
  writeReport,
  type ReportOutcome,
  type ReportRequest,
} from "./node/write-report.ts";
