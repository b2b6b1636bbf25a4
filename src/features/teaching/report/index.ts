export type { Report } from "./model.ts";
export { withoutAppendix } from "./page/appendix.ts";
export { fieldsIn, typedIn, type ReportField } from "./page/fields.ts";
export { isAboutOwnCluster, labQuestions, normalizeQuestion } from "./questions.ts";
export type { ReportScorer, ScoreRegression } from "./score-regression.ts";
export { formatLogLags, logLagsIn, nameOfNode, withNamesOfRun, type LogLag } from "./log-lags.ts";
export { secondsTakenText } from "./time-texts.ts";
export { AppliedIndexes } from "./applied-indexes.ts";
export { nodeFilesFromRun, type StoredNodeFiles } from "./node-files.ts";
