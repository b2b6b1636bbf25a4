export { reportCss as reportStyles } from "../page/node/html-styles.ts";
export {
  extractReportSummary,
  sanitizeReportBody,
  sanitizeReportPage,
} from "../page/sanitize-page.ts";
export { clusterIdInReport } from "./cluster-in-report.ts";
export { findBrowser } from "./find-browser.ts";
export { printPdf } from "./print-pdf.ts";
export { readReportSource } from "./read-report-source.ts";
export { ReportFile } from "./report-file.ts";
export { isDraftReport, saveAnswers } from "./save-answers.ts";
export { describeWriteError } from "./report-io.ts";
export {
  reportExtensions,
  writeReport,
  type ReportOutcome,
  type ReportRequest,
} from "./write-report.ts";
