export { bugFact, bugHeading, type FormattedBug } from "./format-bugs.ts";
export type { FormattedResultItem } from "./format-result-items.ts";
export {
  formatLabResult,
  testResultText,
  type FormattedLabPart,
  type FormattedLabResult,
} from "./format-lab-result.ts";
export { recordingSummary } from "./recording-summary.ts";
