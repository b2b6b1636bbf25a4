import type { Diagnosis } from "../../../rules/index.ts";
import type { LabBug } from "./bugs.ts";
import {
  causeKeyOf,
  firstCauseOf,
  mayBeSameMistake,
  mistakeKeyOf,
  mistakeLocationOf,
} from "./causes.ts";
import { isFixed, isStillFailing, type FixVerdict } from "./fix-verdicts.ts";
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
  /** The position of the item with which its runs fail now; -1 if there is none. */
  readonly successor: number;
  /** The other items that have the same verdict, and share its number. */
  readonly folded: readonly BugExample[];
}

export interface FoundItem {
  readonly kind: "found";
  /** The example that the item shows. */
  readonly bug: LabBug;
  /** All kinds of failure that were seen to have its mistake, with the most serious first. */
  readonly bugs: readonly LabBug[];
  /** Null if no failure of the code before the last edit is known to be the same. */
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
    .map((group) => pastItemOf(group, found))
    .toSorted((one, other) => worstFirst(one.verdict, other.verdict));
  return [...found, ...foldItems(absent)];
}

function foldItems(items: readonly PastItem[]): readonly PastItem[] {
  const groups = Map.groupBy(items, (item) => {
    const { kind, sequel } = item.verdict;
    if (kind === "noLongerFails") return kind;
    return sequel === undefined ? item : `${sequel.kind} ${item.successor}`;
  });
  return [...groups.values()].flatMap((group) => {
    const folded = group.slice(1).map(({ bug }) => bug);
    const isPartlyDecided = group.some((each) => each.isPartlyDecided);
    return group.slice(0, 1).map((first) => ({ ...first, folded, isPartlyDecided }));
  });
}

/** A counterexample is easier to read than a run of the course's test, and quicker to replay. */
function exampleOf<Example extends BugExample>(group: readonly [Example, ...Example[]]): Example {
  return group.find((each) => violationOfBug(each) !== undefined) ?? group[0];
}

function pastItemOf(
  group: readonly [FixVerdict, ...FixVerdict[]],
  found: readonly FoundItem[],
): PastItem {
  const bug = exampleOf(group);
  const verdict = group.toSorted(worstFirst).find(hasFailedAgain) ?? bug;
  const isPartlyDecided =
    verdict.kind === "noLongerFails" && group.some(({ kind }) => kind === "unsure");
  const { diagnoses = [] } = verdict.sequel ?? {};
  const successor = found.findIndex(({ bugs }) => diagnoses.some((each) => isShownBy(each, bugs)));
  return { kind: "past", bug, verdict, isPartlyDecided, successor, folded: [] };
}

function isShownBy(diagnosis: Diagnosis, bugs: readonly LabBug[]): boolean {
  return bugs.some(
    ({ cause, tests }) =>
      tests.includes(diagnosis.test) && causeKeyOf(cause) === causeKeyOf(firstCauseOf(diagnosis)),
  );
}

function groupByMistake<Example extends BugExample>(examples: readonly Example[]) {
  const groups = Map.groupBy(examples, (each) => mistakeKeyOf(causeOfBug(each)) ?? each);
  return [...groups.values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : [[first, ...others] as const],
  );
}

function worstFirst(one: FixVerdict, other: FixVerdict): number {
  const rank = { stillFails: 0, failsInAnotherWay: 1, unsure: 2, noLongerFails: 3 };
  return Number(isFixed(one)) - Number(isFixed(other)) || rank[one.kind] - rank[other.kind];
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
    // Until it is replayed, a failure that looks like a present one would be listed twice.
    const isUnreplayed = verdict.kind === "unsure" && verdict.passed === 0;
    if (
      isUnreplayed &&
      mayBeSameMistake(causeOfBug(verdict), verdict.failure.diagnosis, bug.failure.diagnosis)
    )
      return true;
    return isStillFailing(bug, verdict) || (hasFailedAgain(verdict) && isSameStatement);
  });
}
