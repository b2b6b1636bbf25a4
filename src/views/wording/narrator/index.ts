// Says why a node did something. The reasons are data (`trace/reasons`). `long` formats them for the panel and
// the report. The board of a puzzle or a question has shorter remarks, which share `phrases.ts`.
export { stepTexts } from "./long/explain-step.ts";
export {
  formatEntryIndexRange,
  formatEntryWithIndex,
  formatRangeWithTerms,
  formatReadResult,
  formatShortCommand,
  formatShortEntry,
  nodeName,
  formatUnambiguousRange,
} from "./phrases.ts";
export { sectionOfRule } from "./section-of-rule.ts";
