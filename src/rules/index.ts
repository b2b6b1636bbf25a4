export {
  book,
  ruleChapters,
  rulesFoundIn,
  type BookRule,
  type BookRuleId,
  type RuleFoundIn,
} from "./book.ts";
export {
  citeRule,
  detailsOf,
  exportedFinding,
  harmlessRaftosError,
  hasRaftosViolation,
  importedFinding,
  raftosViolationNotice,
  ruleOfExported,
  type CausePremise,
  type Certainty,
  type Clue,
  type ExportedFinding,
  type Finding,
  type IndexVariable,
  type SourceLocation,
  type SupportingLine,
  type FindingParts,
  type PossibleCause,
} from "./finding.ts";
export type {
  Cause,
  CauseParts,
  Diagnosis,
  RequestHistory,
  ServiceDiagnosis,
  TestEndFact,
} from "./diagnosis.ts";
export {
  uncheckedReasonText,
  unreadMessagesText,
  classifyFinding,
  guessesRemark,
  withGuesses,
  type Assumption,
  type AssumptionStrength,
  type UncheckedReason,
  type FindingDecision,
} from "./verdict.ts";
export { isOnlyFailure, locationRoleOf, type LocationRole } from "./location-role.ts";
export type { FinalNodeLog, FinalNodeLogs, Violation, ViolationKind } from "./violation.ts";
export type { OwnNodesProgress, OwnNodesSummary, SummaryRow } from "./own-nodes-summary.ts";
