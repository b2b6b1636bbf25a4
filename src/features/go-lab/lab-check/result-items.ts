import { groupBy } from "../../../platform/index.ts";
import type { LabBug } from "./bugs.ts";
import { mistakeKeyOf, mistakeLocationOf } from "./causes.ts";
import { isStillFailing, type FixVerdict } from "./fix-verdicts.ts";
import { causeOfBug, violationOfBug, type BugExample } from "./lab-check.ts";

/** One item of the numbered list. Two items may still have one fix, so nothing counts them as bugs. */
export type ResultItem =
  | FoundItem
  /** A failure of the code before the last edit, which is not among the present ones. */
  | { readonly kind: "past"; readonly verdict: FixVerdict };

export interface FoundItem {
  readonly kind: "found";
  /** The example that the item shows. */
  readonly bug: LabBug;
  /** All kinds of failure that were seen to have its mistake, with the most serious first. */
  readonly bugs: readonly LabBug[];
  /** Null if the failure is new, or if no earlier code was checked. */
  readonly verdict: FixVerdict | null;
}

/** The present failures keep their order, and the fixed ones come last. */
export function resultItemsOf(
  allBugs: readonly LabBug[],
  verdicts: readonly FixVerdict[],
): readonly ResultItem[] {
  const past = groupByMistake(worstFirst(verdicts));
  const found = groupByMistake(allBugs).map((bugs): FoundItem => {
    // A counterexample is easier to read than a run of the course's test.
    const bug = bugs.find((each) => violationOfBug(each) !== undefined) ?? bugs[0];
    const verdict = worstFirst(verdicts).find((each) => isAboutAny(each, bugs)) ?? null;
    return { kind: "found", bug, bugs, verdict };
  });
  const absent = past.filter((group) => !group.some((each) => isAboutAny(each, allBugs)));
  return [...found, ...absent.map(([verdict]) => ({ kind: "past", verdict }) as const)];
}

function groupByMistake<Example extends BugExample>(examples: readonly Example[]) {
  const groups = groupBy(examples, (each) => mistakeKeyOf(causeOfBug(each)) ?? each);
  return [...groups.values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : [[first, ...others] as const],
  );
}

/** An item no longer fails only if that is true of all its failures. */
function worstFirst(verdicts: readonly FixVerdict[]): readonly FixVerdict[] {
  const rank = { stillFails: 0, failsInAnotherWay: 1, unsure: 2, noLongerFails: 3 };
  return verdicts.toSorted((one, other) => rank[one.kind] - rank[other.kind]);
}

function isAboutAny(verdict: FixVerdict, bugs: readonly LabBug[]): boolean {
  const hasFailed = verdict.kind === "stillFails" || verdict.kind === "failsInAnotherWay";
  const before = mistakeLocationOf(causeOfBug(verdict));
  return bugs.some((bug) => {
    const now = mistakeLocationOf(bug.cause);
    // The edit may have changed the number of the line.
    const isSameStatement =
      now !== undefined && now.function === before?.function && now.code === before.code;
    return isStillFailing(bug, verdict) || (hasFailed && isSameStatement);
  });
}
