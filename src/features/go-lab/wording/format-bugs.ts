import { unreachable } from "../../../raft/index.ts";
import { book, ruleOfExported, type SourceLocation } from "../../../rules/index.ts";
import {
  causeKeyOf,
  labPartOfTest,
  shortTestName,
  violationOfBug,
  type BugExample,
  type LabCheckResult,
} from "../lab-check/index.ts";
import {
  causeTexts,
  diagnosisTexts,
  earlierCauseLabel,
  formatSourceLocation,
  hasObservedFact,
  formatCounterexample,
  isCauseInCounterexample,
  violationTitle,
  joinWithAnd,
  type FormattedCounterexample,
  type Translate,
} from "../../../views/wording/index.ts";
import {
  formatServiceDiagnosis,
  type FormattedServiceDiagnosis,
} from "./format-service-diagnosis.ts";

type Bug = LabCheckResult["bugs"][number];

export interface FormattedBug extends FormattedServiceDiagnosis {
  readonly key: string;
  /** Is the same for a problem that a recording shows in the same location. */
  readonly causeKey: string;
  /** Such as "Fails 3C". */
  readonly heading: string;
  /** The failure in one sentence. */
  readonly title: string;
  /** Whether the bug is new, or still fails after an edit; empty in the first check. */
  readonly age: string;
  readonly reach: Bug["reach"];
  /** What our short test has seen it do. It is shown before the fact. */
  readonly violation: FormattedCounterexample | null;
  /** Whether a step of `violation` shows the fact and the location. */
  readonly isMarked: boolean;
  /** Empty if only the violation is known. */
  readonly fact: string;
  /** What a broken rule can lead to, if no run has shown that; otherwise empty. */
  readonly risk: string;
  /** The cause, the advice and the guesses. */
  readonly reasons: readonly string[];
  readonly location: (SourceLocation & { readonly text: string }) | null;
  /** Another mistake or a hint that came first in the same run; otherwise empty. */
  readonly earlier: string;
  /** How often it shows, in which tests, and its shortest seed. */
  readonly often: string;
  /** What is not certain about it; empty if nothing. */
  readonly doubt: string;
  readonly tests: readonly string[];
  /** Null if it has shown only in real time. */
  readonly seed: string | null;
}

export function formatBugs({ bugs }: LabCheckResult, t: Translate): readonly FormattedBug[] {
  return bugs.map((bug) => {
    const { key, reach, cause, tests, failure, isNew } = bug;
    const [fact = "", ...reasons] = textsOf(bug, t);
    const violation = violationOfBug(bug);
    const location = cause?.places[0];
    return {
      key,
      causeKey: cause === null ? key : causeKeyOf(cause),
      heading: headingOf(bug, t),
      title: bugTitle(bug, t),
      age: isNew === null ? "" : isNew ? t("new") : t("still fails"),
      reach,
      violation: violation === undefined ? null : formatCounterexample(violation, t),
      isMarked: isCauseInCounterexample(violation, cause),
      fact: violation === undefined ? fact : factBehindViolation(bug, fact, t),
      risk: riskText(bug, t),
      reasons,
      location:
        location === undefined ? null : { ...location, text: formatSourceLocation(location, t) },
      often: oftenText(bug, t),
      doubt: doubtText(bug, t),
      earlier: earlierText(bug, t),
      tests,
      seed: failure.seed,
      ...formatServiceDiagnosis(bug, t),
    };
  });
}

/** One sentence that names a failure. */
export function bugTitle(bug: BugExample, t: Translate): string {
  const violation = violationOfBug(bug);
  return violation === undefined ? (textsOf(bug, t)[0] ?? "") : violationTitle(violation, t);
}

function doubtText(bug: Bug, t: Translate): string {
  if (bug.kind === "short" && bug.failure.stage === "seen" && bug.cause === null)
    return t("This run is not shortened or diagnosed yet.");
  if (!hasObservedFact(bug.cause)) return t("The cause is not known.");
  return bug.cause?.isHint === true ? t("The suggested cause is not certain.") : "";
}

/** In a test of the course, a certain earlier mistake has a row of its own. */
function earlierText({ kind, failure, isEarlier }: Bug, t: Translate): string {
  const { earlier } = failure.diagnosis;
  if (earlier === undefined || isEarlier || (kind === "course" && !earlier.isHint)) return "";
  if (isCauseInCounterexample(failure.diagnosis.harm, earlier)) return "";
  const [fact = ""] = causeTexts(earlier, t);
  const locations = earlier.places
    .slice(0, 1)
    .map((location) => `(${formatSourceLocation(location, t)})`);
  return [earlierCauseLabel(earlier, t), fact, ...locations].join(" ");
}

function textsOf(
  { failure: { diagnosis }, isEarlier }: BugExample,
  t: Translate,
): readonly string[] {
  return isEarlier && diagnosis.earlier !== undefined
    ? causeTexts({ ...diagnosis.earlier, repeats: 0 }, t)
    : diagnosisTexts(
        { ...diagnosis, cause: diagnosis.cause && { ...diagnosis.cause, repeats: 0 } },
        t,
      );
}

function factBehindViolation({ cause }: Bug, fact: string, t: Translate): string {
  return hasObservedFact(cause) ? t("In this run, {0}", fact) : "";
}

function riskText(bug: Bug, t: Translate): string {
  const { cause, reach, isEarlier } = bug;
  const hasCausedFailure =
    reach === "fails" ||
    violationOfBug(bug) !== undefined ||
    (bug.kind === "course" && bug.failure.isRefused && !isEarlier);
  const rule = cause === null || hasCausedFailure ? null : ruleOfExported(cause);
  return rule === null
    ? ""
    : t("No failure was traced to it. Why the rule matters: {0}", book[rule].otherwise);
}

function headingOf({ kind, reach, tests }: Bug, t: Translate): string {
  if (kind === "short" && reach !== "fails") return t("Found by the short tests");
  const parts = [...new Set(tests.map(labPartOfTest))].filter((part) => part !== "");
  switch (reach) {
    case "fails":
      return parts.length === 0 ? t("Fails a test") : t("Fails {0}", joinWithAnd(parts, t));
    case "hidden":
      return t("Breaks a rule, which the tester does not notice");
    case "harsh":
      return t("Appears only under harsh faults, which the course does not grade");
    default:
      return unreachable(reach);
  }
}

const maxNamed = 3;

function oftenText(bug: Bug, t: Translate): string {
  const { shown, runs, failure } = bug;
  const tests = bug.tests.filter((test) => test !== shortTestName);
  const names =
    tests.length > maxNamed
      ? [...tests.slice(0, maxNamed - 1), t("{0} more tests", tests.length - maxNamed + 1)]
      : tests;
  if (bug.kind === "short") {
    return tests.length === 0
      ? t("In {0} of {1} short runs. Seed: {2}", shown, runs, bug.failure.seed)
      : t(
          "In {0} of {1} short runs, and in {2}. Seed: {3}",
          shown,
          runs,
          joinWithAnd(names, t),
          bug.failure.seed,
        );
  }
  const often = t("In {0} of {1} runs of {2}.", shown, runs, joinWithAnd(names, t));
  if (failure.seed === null) return `${often} ${t("It has appeared only in real time.")}`;
  return `${often} ${t("Shortest seed: {0} ({1}\u00A0s).", failure.seed, failure.seconds.toFixed(1))}`;
}
