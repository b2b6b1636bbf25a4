import type { Finding, RuleFoundIn } from "../../rules/index.ts";
import type { TextLocation } from "./location.ts";

/**
 * A finding in a file. Its text says what the problem means or what to do. Line breaks from the files are
 * escaped, so the text is one line.
 */
export interface Problem extends Finding<TextLocation, RelatedLocation> {
  readonly rule: RuleFoundIn<"files">;
  readonly severity: Severity;
  /** What was found, without the explanation that follows it in `text`. */
  readonly fact: string;
  /** The fact without its doubts, if it has any. */
  readonly summary?: string;
  /** The detector's own fact, if the name of the node was put before it. */
  readonly factWithoutOwner?: string;
  /** True if the entries look equal by their terms and commands. */
  readonly isBesideCommand?: true;
  /** True if the problem rests on so much interpretation that it never decides a mark. */
  readonly costsNoPoints?: true;
  /** True if logs diverge in a way that Raft does not allow, if the files are right about what is committed. */
  readonly contradictsCommit?: true;
  /** True if the input cannot tell whether its lines are of one run. */
  readonly isUndecided?: true;
  /** Only in a cause that stands for other problems: the problems that it replaces. */
  readonly consequences?: readonly Problem[];
}

export function explainedFact(fact: string, explanation = ""): Pick<Problem, "fact" | "text"> {
  return { fact, text: explanation === "" ? fact : `${fact} ${explanation}` };
}

export type Severity = "error" | "warning" | "information" | "hint";

export interface RelatedLocation extends TextLocation {
  readonly message: string;
}

/** The most problems that are shown for one file. Editors show no more. */
export const maxProblemsPerFile = 1_000;

/** True for logs that differ only in entries that a leader may still replace. */
export function isAllowedDivergence({ rule, contradictsCommit }: Problem): boolean {
  return rule === "logs-diverge" && contradictsCommit !== true;
}
