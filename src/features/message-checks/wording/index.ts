export {
  causeLines,
  findingDetail,
  findingJson,
  formatListedFinding,
  listedFindings,
  markedCauseLines,
  type ListedFinding,
  type ReportedTest,
} from "./finding-lines.ts";
export {
  coverageGapLines,
  findingCounts,
  formatExercised,
  hasGaps,
  verdictBrief,
  verdictGapsIn,
  verdictLines,
  type VerdictGap,
  type VerdictSummary,
} from "./verdict-summary.ts";
