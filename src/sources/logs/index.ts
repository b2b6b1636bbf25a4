// The name of a test or of a file does not alone decide what a run is: terms and clocks must agree
// (`runs/terms-across.ts`), and the user is told what they leave open (`runs/doubts.ts`). A verdict on logs also
// says what was understood in them. In a played log, term 0 is an unknown term, and no view may show an unknown
// value as Raft's initial one.

export {
  analyseLeaders,
  endingTexts,
  type LeaderAnalysis,
  type LeaderGuessDetails,
  type ReportedLeaderlessInterval,
} from "./result/leader-analysis.ts";
export {
  byImportance,
  formatClusterCount,
  formatIntervalWitnesses,
  formatLeadershipCount,
  leaderSummaryLines,
  summarizeLeaders,
  type LeaderSummary,
} from "./result/leader-summary.ts";
export { leadsAtEnd, type Ending, type TimeWithoutLeader } from "./result/endings.ts";
export { historyGapText } from "./result/gap-text.ts";
export { formatLogLocation, lineKey } from "./lines/log-location.ts";
export { formatLeaderChangeClue, type LeaderChangeClue } from "./result/leader-change-clues.ts";
export { hoverOfLabLog } from "./editor/hover.ts";
export { receivesOf, sendOf, wholeLineLocation, type LabLogs } from "./editor/messages.ts";
export { outlineOfLabLog } from "./editor/outline.ts";
export {
  leaderHistoryOf,
  leaderHistoriesIn,
  type LeaderHistory,
} from "./leaders/leader-history.ts";
export type { GapEvidence, HistoryGap } from "./leaders/gaps.ts";
export type { UnreadForm } from "./lines/unrecognised-lines.ts";
export type { Leadership, ReplacedLeaderOutcome } from "./leaders/leaderships.ts";
export { learnedLines, resultWith, type LearnedLine } from "./learning/learned-lines.ts";
export { LogSample } from "./learning/log-sample.ts";
export { objectIn } from "./lines/line-record.ts";
export { clockAt, moment, timeInLine } from "./lines/times.ts";
export { isAddress } from "./runs/member-names.ts";
export { writerOf } from "./runs/document.ts";
export { Holes, maxLookBackCharacters } from "./lines/holes.ts";
export { StatementCollector } from "./lines/statement-collector.ts";
export { countLine, isOfNode, noLineCounts } from "./lines/line-counts.ts";
export { charactersAround, linesInSpan, spanAround, type LineSpan } from "./lines/line-span.ts";
export { Effort, fit, readTemplate } from "./lines/line-template.ts";
export {
  elapsedText,
  formatDurationRange,
  formatLogDuration,
  logTimeText,
  periodText,
} from "./lines/format-time.ts";
export { statementText } from "./lines/statement-text.ts";
export type { Statement, StatementAtLine } from "./lines/statement.ts";
export { withoutColours } from "./lines/unwrapped.ts";
export {
  meanings,
  readByForm,
  requiredPlaceholder,
  type LineForm,
  type LineMeaning,
} from "./programs/line-form.ts";
export { prefilterKeywords, readStatement, unreadProgram } from "./programs/read-line.ts";
export { readWording } from "./programs/student-line-meaning.ts";
export { checkLabLogs } from "./rules/check-lab-logs.ts";
export { clustersIn, clustersInSteps } from "./runs/clusters.ts";
export {
  isLogOfRaft,
  looksLikeRaftLog,
  statementsIn,
  unreadIn,
  type InputDoubt,
  type LabLog,
} from "./runs/document.ts";
export { mayBeOfEarlierRun, ofEarlierRuns } from "./runs/rotated-logs.ts";
export { hasTwinAmong, mayHoldOneNode, sideBySide } from "./runs/side-by-side.ts";
export { traceOf, type LoggedTrace } from "./trace.ts";
export {
  bothRead,
  emptyReadStatistics,
  whatWasRead,
  type TesterLines,
  type WhatWasRead,
} from "./what-was-read.ts";
export { unnamedProcessesIn } from "./runs/unnamed-processes.ts";
