import type { Range } from "./place.ts";
import { problemLimit, type Problem, type ProblemCode, type Severity } from "./problem.ts";

/** The parts in which the problems of one rule differ. Their code, severity and section are the same. */
export type Details = Pick<Problem, "range" | "message"> & Partial<Pick<Problem, "related">>;

/** What all problems that a rule finds have in common. */
export interface Rule {
  readonly code: ProblemCode;
  readonly severity: Severity;
  /** The section of the paper. */
  readonly section: string;
}

/**
 * Collects the problems of a folder's files. For each file it keeps up to `problemLimit` errors and as many
 * other problems. It only counts the rest.
 */
export class Findings {
  readonly #files = new Map<
    string,
    { readonly problems: Problem[]; errors: number; left: number }
  >();

  /** Calls `details` only if it keeps the problem. */
  add(file: string, rule: Rule, details: () => Details): void {
    const found = this.#files.get(file) ?? { problems: [], errors: 0, left: 0 };
    this.#files.set(file, found);
    const isError = rule.severity === "error";
    const others = found.problems.length - found.errors;
    if ((isError ? found.errors : others) >= problemLimit) {
      found.left++;
      return;
    }
    if (isError) found.errors++;
    found.problems.push({ related: [], ...rule, ...details() });
  }

  /**
   * The problems of a file, in order of place. If there are more than `problemLimit`, the most severe ones
   * stay and one more problem tells how many are left out.
   */
  of(file: string): readonly Problem[] {
    const found = this.#files.get(file);
    if (found === undefined) return [];
    const { problems, left } = found;
    const all = problems.toSorted(byPlace);
    if (problems.length + left <= problemLimit) return all;
    const kept = all.toSorted(bySeverity).slice(0, problemLimit - 1);
    const count = problems.length + left - kept.length;
    return [summary(count), ...kept].toSorted(byPlace);
  }
}

function summary(count: number): Problem {
  const start = { line: 0, character: 0 };
  return {
    range: { start, end: start },
    code: "too-many-problems",
    severity: "information",
    message: `There are ${count} more problems in this file, which are not shown. Mend these first.`,
    section: "",
    related: [],
  };
}

const severities: readonly Severity[] = ["error", "warning", "information", "hint"];

function bySeverity(one: Problem, other: Problem): number {
  return severities.indexOf(one.severity) - severities.indexOf(other.severity);
}

function byPlace({ range: one }: Problem, { range: other }: Problem): number {
  return compare(one, other);
}

function compare({ start: one }: Range, { start: other }: Range): number {
  return one.line - other.line || one.character - other.character;
}
