export {
  book,
  chapters,
  rulesFoundIn,
  type BookRule,
  type BookRuleId,
  type EvidenceKind,
  type RuleFoundIn,
} from "./book.ts";
export {
  cite,
  detailsOf,
  exportedFinding,
  importedFinding,
  type Certainty,
  type Citation,
  type ExportedFinding,
  type Clue,
  type Finding,
} from "./finding.ts";
