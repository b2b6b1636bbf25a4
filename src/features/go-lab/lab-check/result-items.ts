import { groupBy } from "../../../platform/index.ts";
import type { LabBug } from "./bugs.ts";
import { mistakeKeyOf, mistakeLocationOf } from "./causes.ts";
import { isStillFailing, type FixVerdict } from "./fix-verdicts.ts";
import { causeOfBug, violationOfBug, type BugExample } from "./lab-check.ts";

/** One item of the numbered list. Two items may still have one fix, so nothing counts them as bugs. */
export type ResultItem = FoundItem | PastItem;

/** An item of the code before the last edit, which is not among the present ones. */
interface PastItem {
  readonly kind: "past";
  /** The example that the item has shown, so that it keeps its heading. */
  readonly bug: BugExample;
  readonly verdict: FixVerdict;
  /** Whether the example no longer fails, while another failure of the item has had too few runs. */
  readonly isPartlyDecided: boolean;
}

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
  const past = groupByMistake(verdicts);
  const found = groupByMistake(allBugs).map((bugs): FoundItem => {
    const verdict = verdicts.toSorted(worstFirst).find((each) => isAboutAny(each, bugs)) ?? null;
    return { kind: "found", bug: exampleOf(bugs), bugs, verdict };
  });
  const absent = past
    .filter((group) => !group.some((each) => isAboutAny(each, allBugs)))
    .map(pastItemOf)
    .toSorted((one, other) => worstFirst(one.verdict, other.verdict));
  return [...found, ...absent];
}

/** A counterexample is easier to read than a run of the course's test, and quicker to replay. */
function exampleOf<Example extends BugExample>(group: readonly [Example, ...Example[]]): Example {
  return group.find((each) => violationOfBug(each) !== undefined) ?? group[0];
}

function pastItemOf(group: readonly [FixVerdict, ...FixVerdict[]]): PastItem {
  const bug = exampleOf(group);
  const verdict = group.toSorted(worstFirst).find(hasFailedAgain) ?? bug;
  const isPartlyDecided =
    verdict.kind === "noLongerFails" && group.some(({ kind }) => kind === "unsure");
  return { kind: "past", bug, verdict, isPartlyDecided };
}

function groupByMistake<Example extends BugExample>(examples: readonly Example[]) {
  const groups = groupBy(examples, (each) => mistakeKeyOf(causeOfBug(each)) ?? each);
  return [...groups.values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : [[first, ...others] as const],
  );
}

function worstFirst(one: FixVerdict, other: FixVerdict): number {
  const rank = { stillFails: 0, failsInAnotherWay: 1, unsure: 2, noLongerFails: 3 };
  return rank[one.kind] - rank[other.kind];
}

function hasFailedAgain({ kind }: FixVerdict): boolean {
  return kind === "stillFails" || kind === "failsInAnotherWay";
}

function isAboutAny(verdict: FixVerdict, bugs: readonly LabBug[]): boolean {
  const before = mistakeLocationOf(causeOfBug(verdict));
  return bugs.some((bug) => {
    const now = mistakeLocationOf(bug.cause);
    // The edit may have changed the number of the line.
    const isSameStatement =
      now !== undefined && now.function === before?.function && now.code === before.code;
    return isStillFailing(bug, verdict) || (hasFailedAgain(verdict) && isSameStatement);
  });
}
