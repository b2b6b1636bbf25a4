// Says why a node did something. The reasons are data (`trace/reasons`). `long` formats them for the panel and
// the report, and `short` for the board of a puzzle or a question.
export { stepTexts } from "./long/explain-step.ts";
export {
  formatEntryIndexRange,
  formatEntryWithIndex,
  formatRangeWithTerms,
  formatReadResult,
  formatShortCommand,
  formatShortEntry,
  nodeName,
} from "./short/phrases.ts";
export {
  ignoredRuleRemark,
  keyRemark,
  minorRemark,
  remark,
  type BoardStep,
  type Remark,
} from "./short/remark.ts";
export { stepRemarks } from "./short/step-remarks.ts";
