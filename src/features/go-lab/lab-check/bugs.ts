import { ruleOfExported, type Cause } from "../../../rules/index.ts";
import { isAboutIdleEntry } from "../../message-checks/index.ts";
import { causeVaguenessRank, firstCauseOf } from "./causes.ts";
import { courseBugsIn, type CourseBug } from "./course-bugs.ts";
import {
  countFailedRuns,
  labPartOfTest,
  shortTestName,
  violationOfBug,
  type LabCheck,
} from "./lab-check.ts";
import { isViolation, type Counterexample, type ShortTestRecord } from "./short-test-record.ts";

/** A kind of failure, with its best example. One mistake may cause several. */
export type LabBug = (CourseBug & { readonly kind: "course" }) | ShortBug;

interface ShortBug extends Omit<CourseBug, "failure"> {
  readonly kind: "short";
  readonly failure: Counterexample;
}

/**
 * What blocks the lab comes first. Then come proven failures, failed tests that have only a hint, and rules that were
 * only broken.
 */
export function bugsIn(check: LabCheck): readonly LabBug[] {
  const ofCourse = courseBugsIn(check).map((bug) => ({ ...bug, kind: "course" }) as const);
  const ofShort = check.short === null ? [] : shortBugsIn(check.short);
  const violations = ofShort.filter((bug) => violationOfBug(bug) !== undefined);
  const brokenRules = ofShort.filter((bug) => violationOfBug(bug) === undefined);
  const sorted = [
    ...violations.map((bug) => withTestsOf(ofCourse, bug)),
    ...ofCourse.filter((bug) => !violations.some((each) => standsFor(each, bug))),
    ...brokenRules.filter(
      (bug) => ![...violations, ...ofCourse].some((each) => haveOneCause(each, bug)),
    ),
  ].toSorted(
    (one, other) =>
      blockingRankOf(one, check) - blockingRankOf(other, check) || rankOf(one) - rankOf(other),
  );
  return withLocatedFirst(sorted);
}

/** A failure of the short tests is frequent if it shows in at least this share of their runs. */
const minFrequentShare = 0.1;

/** Nobody can fix a failure without a known cause. A frequent one with a line goes first, and may be that cause. */
function withLocatedFirst(bugs: readonly LabBug[]): readonly LabBug[] {
  const isFirstUnknown = bugs[0]?.cause === null || bugs[0]?.cause.parts?.fact === null;
  const located = bugs.find(({ cause, reach, shown, runs }) => {
    const isFrequent = reach === "fails" || (shown > 1 && shown >= minFrequentShare * runs);
    return isFrequent && cause !== null && cause.parts?.fact !== null && cause.places.length > 0;
  });
  return isFirstUnknown && located ? [located, ...bugs.filter((each) => each !== located)] : bugs;
}

/** Tests block their part if they fail in at least this share of their runs, and more than once in all. */
const minBlockingShare = 0.75;

/** The position of the earliest part that the bug blocks; after all tests if it blocks none. */
function blockingRankOf(
  { reach, cause, tests: own }: LabBug,
  { tests, failures }: LabCheck,
): number {
  const failing = tests.flatMap(({ name, runs }) => {
    const count = countFailedRuns(
      failures.filter(({ test, way, isRefused }) => test === name && way !== "harsh" && isRefused),
    );
    const isMajority = count > 0 && count >= minBlockingShare * (runs.own + runs.race + runs.real);
    return isMajority ? [{ name, count, part: labPartOfTest(name) }] : [];
  });
  const blocked = failing.find(
    ({ name, part }) =>
      own.includes(name) && countFailedRuns(failing.filter((each) => each.part === part)) > 1,
  );
  if (blocked === undefined || reach !== "fails") return tests.length;
  const first = tests.findIndex(({ name }) => labPartOfTest(name) === blocked.part);
  // The first test of part B asks only for one agreement, without any fault.
  const neverAgrees = blocked.part.endsWith("B") && tests[first]?.name === blocked.name;
  const isIdle =
    cause !== null &&
    (cause.parts?.reason === "nothing-applied" ||
      isAboutIdleEntry({ rule: ruleOfExported(cause) }));
  return neverAgrees && isIdle ? -1 : first;
}

function shortBugsIn({ failures, runs, judged }: ShortTestRecord): readonly ShortBug[] {
  return failures.flatMap((each): readonly ShortBug[] => {
    const [failure] = each.counterexamples;
    if (failure === undefined) return [];
    const cause = firstCauseOf(failure.diagnosis);
    const example = { failure, cause, isEarlier: cause !== failure.diagnosis.cause };
    const counts = {
      tests: [shortTestName],
      shown: each.count,
      runs: isViolation(each) ? runs : judged,
    };
    return [{ kind: "short", key: `short ${each.symptom}`, reach: "harsh", ...example, ...counts }];
  });
}

/** A counterexample is easier to read than a run of the course's test, so it stands for both. */
function withTestsOf(ofCourse: readonly LabBug[], bug: ShortBug): ShortBug {
  const same = ofCourse.filter((each) => standsFor(bug, each));
  const { reach } = same.toSorted((one, other) => rankOf(one) - rankOf(other))[0] ?? bug;
  const tests = same.filter((each) => each.reach === reach).flatMap((each) => each.tests);
  return { ...bug, reach, tests: [...new Set(tests), shortTestName] };
}

/** A failure that says more about the cause than the counterexample does is not given up for it. */
function standsFor(violation: LabBug, other: LabBug): boolean {
  const losesLocation = violation.cause?.places.length === 0 && other.cause?.places.length !== 0;
  const isVaguer = causeVaguenessRank(violation.cause) > causeVaguenessRank(other.cause);
  return haveOneCause(violation, other) && !losesLocation && !isVaguer;
}

function haveOneCause({ cause: one }: LabBug, { cause: other }: LabBug): boolean {
  if (one === null || other === null || one.check !== other.check) return false;
  const [here, there] = [one, other].map(({ places }: Cause) => places[0]);
  if (here === undefined || there === undefined) {
    const [reason, otherReason] = [one.parts?.reason, other.parts?.reason];
    return !reason || !otherReason || reason === otherReason;
  }
  return causeVaguenessRank(one) === 0
    ? here.function === there.function
    : here.file === there.file && here.line === there.line;
}

function rankOf(bug: LabBug): number {
  const isCertain = bug.cause?.isHint === false;
  if (bug.reach === "fails" && isCertain) return 0;
  if (violationOfBug(bug) !== undefined) return isCertain ? 1 : 2;
  return { fails: 3, hidden: 4, harsh: 5 }[bug.reach];
}
