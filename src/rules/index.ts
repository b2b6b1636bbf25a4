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
  exportedFinding,
  harmlessRaftosError,
  hasRaftosViolation,
  importedFinding,
  raftosExcuse,
  ruleOfExported,
  type Certainty,
  type Clue,
  type ExportedFinding,
  type Finding,
  type IndexVariable,
  type Premise,
  type SourceLocation,
  type SupportingLine,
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
  type Assumption,
  type AssumptionStrength,
  type Hindrance,
} from "./verdict.ts";
export type { LastLog, LastLogs, Violation, ViolationKind } from "./violation.ts";
export type { OwnNodesProgress, OwnNodesSummary, SummaryRow } from "./own-nodes-summary.ts";
