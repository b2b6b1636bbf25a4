import type { Cause } from "../../../rules/index.ts";
import { causeVaguenessRank, firstCauseOf } from "./causes.ts";
import { courseBugsIn, type CourseBug } from "./course-bugs.ts";
import { shortTestName, violationOfBug, type LabCheck } from "./lab-check.ts";
import { isViolation, type Counterexample, type ShortTestRecord } from "./short-test-record.ts";

/** A kind of failure, with its best example. One mistake may cause several. */
export type LabBug = (CourseBug & { readonly kind: "course" }) | ShortBug;

interface ShortBug extends Omit<CourseBug, "failure"> {
  readonly kind: "short";
  readonly failure: Counterexample;
}

/** Proven failures come first, then failed tests that have only a hint, and then rules that were only broken. */
export function bugsIn(check: LabCheck): readonly LabBug[] {
  const ofCourse = courseBugsIn(check).map((bug) => ({ ...bug, kind: "course" }) as const);
  const ofShort = check.short === null ? [] : shortBugsIn(check.short);
  const violations = ofShort.filter((bug) => violationOfBug(bug) !== undefined);
  const brokenRules = ofShort.filter((bug) => violationOfBug(bug) === undefined);
  return [
    ...violations.map((bug) => withTestsOf(ofCourse, bug)),
    ...ofCourse.filter((bug) => !violations.some((each) => standsFor(each, bug))),
    ...brokenRules.filter(
      (bug) => ![...violations, ...ofCourse].some((each) => haveOneCause(each, bug)),
    ),
  ].toSorted((one, other) => rankOf(one) - rankOf(other));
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
  if (here === undefined || there === undefined) return true;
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
