// The name of a test or of a file does not alone decide what a run is: terms and clocks must agree
// (`runs/term-continuity.ts`), and the user is told what they leave open (`runs/doubts.ts`). A verdict on logs also
// says what was understood in them. In a played log, term 0 is an unknown term, and no view may show an unknown
// value as Raft's initial one.

export {
  analyseLeaders,
  leadershipEndingTexts,
  analyseLeadersInSteps,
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
} from "./result/leader-summary.ts";
export { leadsAtEnd, type LeadershipEnding } from "./result/leadership-endings.ts";
export { historyGapText } from "./result/gap-text.ts";
export { formatLogLocation, lineKey } from "./lines/log-location.ts";
export { formatLeaderChangeClue, LeaderChangeClueFinder } from "./result/leader-change-clues.ts";
export { hoverOfLabLog } from "./editor/hover.ts";
export {
  findReceiveLines,
  findSendLine,
  wholeLineLocation,
  type LabLogs,
} from "./editor/messages.ts";
export { leadershipCaptionsOf } from "./editor/leadership-captions.ts";
export { outlineOfLabLog } from "./editor/outline.ts";
export {
  leaderHistoryOf,
  leaderHistoriesIn,
  type LeaderHistory,
} from "./leaders/leader-history.ts";
export { countGaps, isSameGap } from "./leaders/gaps.ts";
export type { UnrecognisedForm } from "./lines/unrecognised-lines.ts";
export {
  successionOf,
  type Leadership,
  type ReplacedLeaderOutcome,
} from "./leaders/leaderships.ts";
export { parseJsonFields } from "./lines/structured-line.ts";
export { parseTimestampAt, reorderToleranceMillis, timeInLine } from "./lines/timestamps.ts";
export { isAddress } from "./runs/member-names.ts";
export { nodeNameFromFileName } from "./runs/lab-log.ts";
export { maxLookBackCharacters, SilentPeriodFinder } from "./lines/silent-periods.ts";
export { StatementCollector } from "./lines/statement-collector.ts";
export { countLine, emptyLineCounts, isNodeStatement } from "./lines/line-counts.ts";
export { contextCharacters, maxLinesInSpan, spanAround, type LineSpan } from "./lines/line-span.ts";
export {
  MatchBudget,
  matchTemplate,
  parseLineTemplate,
  startPlaceholder,
} from "./lines/line-template.ts";
export {
  elapsedText,
  formatDurationRange,
  formatLogDuration,
  logTimeText,
} from "./lines/format-time.ts";
export { statementText } from "./lines/statement-text.ts";
export type { Statement, StatementAtLine, PrintedState } from "./lines/statement.ts";
export { findColourCodes, withoutColours, unwrapJsonLine } from "./lines/unwrap-line.ts";
export {
  lineMeanings,
  readLineWithForms,
  requiredPlaceholder,
  type LineForm,
  type LineMeaning,
} from "./programs/line-form.ts";
export {
  prefilterKeywords,
  readStatement,
  unsupportedProgramOfLine,
} from "./programs/read-line.ts";
export { guessStudentLineMeaning } from "./programs/student-line-meaning.ts";
export { checkLabLogs } from "./rules/check-lab-logs.ts";
export { clustersIn, clustersInSteps, type LoggedCluster } from "./runs/clusters.ts";
export {
  isLogOfRaft,
  isOfSupportedProgram,
  looksLikeRaftLog,
  statementsIn,
  unsupportedProgramOfLog,
  type InputDoubt,
  type LabLog,
  type LogsBelow,
} from "./runs/lab-log.ts";
export { findLogsOfEarlierRuns, mayBeOfEarlierRun } from "./runs/rotated-logs.ts";
export {
  groupNodeFolders,
  logsOfNodeGroup,
  possiblyOneCluster,
  hasNumberedSibling,
  mayHoldOneNode,
} from "./runs/node-folders.ts";
export {
  computeReadStatistics,
  emptyReadStatistics,
  mergeReadStatistics,
  countRunsAndGroups,
  type LogReadStatistics,
  type TesterLines,
} from "./read-statistics.ts";
export { unnamedProcessesIn } from "./runs/unnamed-processes.ts";
export { maxElectionMillis } from "./leaders/claims.ts";
export { isGuessedRun } from "./leaders/guessed-leaders.ts";
export { parsePrintedLine } from "./lines/printed-line.ts";
export {
  statementsPerStep,
  termNamedIn,
  termOf,
  type NodeStatement,
  type NodeStatementOf,
} from "./runs/node-statement.ts";
export { createAliasLookup } from "./runs/possible-aliases.ts";
export { otherNodesNamedIn } from "./runs/rename-nodes.ts";
export { showsWin } from "./editor/event-spans.ts";
export { numberOfNode } from "./editor/node-spans.ts";
export { PrintedLineHighlighter } from "./editor/printed-line-highlighter.ts";
export { findRoleWords, hasTermsAndRoles, hasRaftWords } from "./editor/raft-words.ts";
export { spansAfterJson, findFramingText } from "./editor/terminal-lines.ts";
export { splitConcatenatedLog } from "./runs/concatenated-logs.ts";
