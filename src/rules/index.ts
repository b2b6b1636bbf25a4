export {
  book,
  chapters,
  rulesFoundIn,
  type BookRule,
  type BookRuleId,
  type RuleFoundIn,
} from "./book.ts";
export {
  cite,
  detailsOf,
  harmlessRaftosError,
  hasRaftosViolation,
  raftosExcuse,
  ruleOfExported,
  exportedFinding,
  importedFinding,
  type Certainty,
  type ExportedFinding,
  type Clue,
  type Finding,
  type IndexVariable,
  type Premise,
  type SupportingLine,
  type SourcePlace,
} from "./finding.ts";
export type {
  Cause,
  CauseParts,
  Diagnosis,
  EndFact,
  RequestHistory,
  ServiceDiagnosis,
} from "./diagnosis.ts";
export {
  hindranceText,
  unreadMessagesText,
  type Hindrance,
  type StatedReading,
  type ReadingStrength,
} from "./verdict.ts";
export type { LastLog, LastLogs, Violation, ViolationKind } from "./violation.ts";
export type { OwnNodesSummary, SeenProgress, SummaryRow } from "./own-nodes-summary.ts";
