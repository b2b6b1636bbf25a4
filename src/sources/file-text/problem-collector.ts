import { citeRule, type Certainty } from "../../rules/index.ts";
import { byStart, type TextRange } from "./location.ts";
import { explainedFact, maxProblemsPerFile, type Problem, type Severity } from "./problem.ts";

/** What the problems that a detector finds in the same way have in common. */
export interface ProblemKind extends Pick<
  Problem,
  "rule" | "severity" | "isBesideCommand" | "costsNoPoints" | "isUndecided" | "contradictsCommit"
> {
  /** `proved` by default. */
  readonly certainty?: Certainty;
}

/** The parts in which the problems of one kind differ. */
export interface ProblemDetails
  extends Pick<Problem, "fact">, Partial<Pick<Problem, "because" | "summary">> {
  readonly range: TextRange;
  /** What the fact means, or what to do about it. */
  readonly explanation?: string;
}

/**
 * Collects the problems of a folder's files. For each file it keeps up to `maxProblemsPerFile` errors and as many
 * other problems. It only counts the rest.
 */
export class ProblemCollector {
  readonly #files = new Map<
    string,
    { readonly problems: Problem[]; errors: number; left: number }
  >();
  readonly #owners: ReadonlyMap<string, string>;

  /** `owners` has the names of nodes by file. A problem in such a file begins with the name. */
  constructor(owners: ReadonlyMap<string, string> = new Map()) {
    this.#owners = owners;
  }

  /** Calls `details` only if it keeps the problem. */
  add(file: string, kind: ProblemKind, details: () => ProblemDetails): void {
    const found = this.#files.get(file) ?? { problems: [], errors: 0, left: 0 };
    this.#files.set(file, found);
    const isError = kind.severity === "error";
    const others = found.problems.length - found.errors;
    if ((isError ? found.errors : others) >= maxProblemsPerFile) {
      found.left++;
      return;
    }
    if (isError) found.errors++;
    const problem = problemOf(file, kind, details());
    const owner = this.#owners.get(file);
    found.problems.push(
      owner === undefined
        ? problem
        : {
            ...problem,
            text: `${owner}: ${problem.text}`,
            fact: `${owner}: ${problem.fact}`,
            factWithoutOwner: problem.fact,
          },
    );
  }

  /**
   * The problems of a file, in order of position. If there are more than `maxProblemsPerFile`, the most severe ones
   * stay and one more problem tells how many are left out.
   */
  of(file: string): readonly Problem[] {
    const found = this.#files.get(file);
    if (found === undefined) return [];
    const { problems, left } = found;
    const all = problems.toSorted(byPosition);
    if (problems.length + left <= maxProblemsPerFile) return all;
    const kept = all.toSorted(bySeverity).slice(0, maxProblemsPerFile - 1);
    const count = problems.length + left - kept.length;
    return [summary(file, count), ...kept].toSorted(byPosition);
  }
}

function problemOf(
  file: string,
  { rule, certainty = "proved", ...traits }: ProblemKind,
  { range, fact, summary: short, explanation, because = [] }: ProblemDetails,
): Problem {
  return {
    ...citeRule("files", rule),
    ...traits,
    certainty,
    ...explainedFact(fact, explanation),
    ...(short !== undefined && { summary: short }),
    at: { file, range },
    because,
  };
}

const tooMany: ProblemKind = { rule: "too-many-problems", severity: "information" };

function summary(file: string, count: number): Problem {
  const start = { line: 0, character: 0 };
  return problemOf(file, tooMany, {
    range: { start, end: start },
    fact: `${count} more problems in this file are not shown.`,
    explanation: "Fix the ones that are shown first.",
  });
}

const severities: readonly Severity[] = ["error", "warning", "information", "hint"];

function bySeverity(one: Problem, other: Problem): number {
  return severities.indexOf(one.severity) - severities.indexOf(other.severity);
}

function byPosition({ at: one }: Problem, { at: other }: Problem): number {
  return byStart(one.range, other.range);
}
