import { unreachable } from "../../../raft/index.ts";
import { book, locationRoleOf, ruleOfExported } from "../../../rules/index.ts";
import {
  causeKeyOf,
  causeOfBug,
  isSameCause,
  labPartOfTest,
  mistakeKeyOf,
  shortTestName,
  violationOfBug,
  type BugExample,
  type FoundItem,
  type LabBug,
} from "../lab-check/index.ts";
import {
  asSentence,
  causeTexts,
  complaintBelowHeadline,
  diagnosisTexts,
  earlierCauseLabel,
  formatCauseLocation,
  formatSourceLocation,
  formatSupportingLine,
  hasObservedFact,
  formatCounterexample,
  isCauseInCounterexample,
  violationTitle,
  joinWithAnd,
  type FormattedCounterexample,
  type FormattedLocation,
} from "../../../views/wording/index.ts";
import {
  formatServiceDiagnosis,
  type FormattedServiceDiagnosis,
} from "./format-service-diagnosis.ts";

/** What an item of the list shows below its heading. */
export interface FormattedBug extends FormattedServiceDiagnosis {
  readonly key: string;
  /** Is the same for a problem that a recording shows in the same location. */
  readonly causeKey: string;
  readonly reach: LabBug["reach"];
  /** The one line of an item that is not shown in full. */
  readonly brief: string;
  /** What our short test has seen it do. */
  readonly violation: FormattedCounterexample | null;
  /** Whether a step of `violation` shows the fact, the location and the reasons. */
  readonly isMarked: boolean;
  /** What the rules have seen in the run of `violation`; empty if nothing, or if the heading says it. */
  readonly fact: string;
  readonly location: FormattedLocation | null;
  /** The cause, the advice and the guesses. */
  readonly reasons: readonly string[];
  /** What is not certain about it; empty if nothing. */
  readonly doubt: string;
  /** What happened last in a test that no rule explains. */
  readonly lastEvents: { readonly heading: string; readonly events: readonly string[] } | null;
  /** How the test ended, an earlier mistake, the other failures of its line, and why a broken rule matters. */
  readonly remarks: readonly string[];
  /** Who has found it, how often, and its seed. */
  readonly foundBy: string;
  /** The tests that show it without harsh faults, if there are any. */
  readonly tests: readonly string[];
  /** Null if it has shown only in real time. */
  readonly seed: string | null;
}

/** `listed` has the bugs of all items. */
export function formatBug(item: FoundItem, listed: readonly LabBug[]): FormattedBug {
  const { bug, bugs } = item;
  const { key, cause, failure } = bug;
  const [observed = "", ...why] = textsOf(bug);
  const reasons = [...supportingTexts(bug), ...why];
  const violation = violationOfBug(bug);
  const fact = violation !== undefined && hasObservedFact(cause) ? asSentence(observed) : "";
  const location = cause && formatCauseLocation(cause);
  const reach = reaches.find((each) => bugs.some((one) => one.reach === each)) ?? bug.reach;
  const doubt = doubtText(bug);
  const finder = finderText(bugs, reach);
  const where = location === null ? "" : briefLocationText(location, bug);
  // A hint alone may not say what is wrong.
  const isOnlyHint = bug.kind === "course" && cause?.isHint === true;
  const complaint = isOnlyHint ? complaintBelowHeadline(failure.diagnosis).map(asSentence) : [];
  const tests = testsOf(bugs.filter((each) => each.reach !== "harsh" || reach === "harsh"));
  return {
    key,
    causeKey: cause === null ? key : causeKeyOf(cause),
    reach,
    brief: [fact, ...complaint, where, doubt, finder].filter((text) => text !== "").join(" "),
    violation:
      violation === undefined ? null : formatCounterexample(violation, failure.diagnosis, reasons),
    isMarked: isCauseInCounterexample(violation, cause),
    fact: fact && bugFact(bug),
    location,
    reasons,
    doubt,
    lastEvents: formatLastEvents(bug),
    remarks: [
      ...complaint,
      ...earlierTexts(bug, listed),
      ...otherFailureTexts(item),
      ...riskTexts(item),
    ],
    foundBy: `${finder} ${oftenText(bug.kind === "short" ? { ...bug, tests } : bug)}`,
    tests,
    seed: failure.seed,
    ...formatServiceDiagnosis(bug),
  };
}

/** The other end of a write in a small function, or the line that the location has never led to. */
function supportingTexts({ cause }: LabBug): readonly string[] {
  const { related = [], did } = cause?.places[0] ?? {};
  const line = related.find(
    ({ role }) =>
      role === "write" || role === "unreached" || (role === "caller" && did?.kind === "wrote"),
  );
  return line === undefined ? [] : [`${formatSupportingLine(line)}: ${line.code}`];
}

const reaches = ["fails", "hidden", "harsh"] as const;

/**
 * As a sentence of its own, "set Success to true" would read as advice. The heading has the function. If the line only
 * calls the function that writes, the missing check may belong in either.
 */
function briefLocationText(
  { role, label, text, file, line }: FormattedLocation,
  { cause }: LabBug,
): string {
  if (role !== "mistake") return `${label} ${text}.`;
  const write = cause?.places[0]?.related?.find((each) => each.role === "write");
  return write === undefined
    ? `At ${file}:${line}.`
    : `At ${file}:${line}, which leads to ${write.file}:${write.line}.`;
}

function testsOf(bugs: readonly LabBug[]): readonly string[] {
  return [...new Set(bugs.flatMap(({ tests }) => tests))];
}

/** Says what is wrong. It names a function only if that was seen to make the mistake, to fail, or to reply. */
export function bugHeading(bug: BugExample): string {
  const title = bugTitle(bug);
  const cause = causeOfBug(bug);
  const location = cause?.places[0];
  if (cause === null || !location?.function) return title;
  const role = locationRoleOf(cause, location);
  if (role === "mistake") return `Mistake in ${location.function}: ${title}`;
  if (role === "failure") return `Failure in ${location.function}: ${title}`;
  const hasRepliedWrongly = !cause.isHint && location.did?.kind === "returned";
  return hasRepliedWrongly ? `Seen in ${location.function}: ${title}` : title;
}

function bugTitle(bug: BugExample): string {
  const violation = violationOfBug(bug);
  return violation === undefined ? asSentence(bugFact(bug)) : violationTitle(violation);
}

/** What the rules have seen, or else how the run has failed. */
export function bugFact(bug: BugExample): string {
  const [fact = ""] = textsOf(bug);
  const violation = violationOfBug(bug);
  if (violation === undefined) return fact;
  return hasObservedFact(causeOfBug(bug)) ? `In this run, ${fact}` : violationTitle(violation);
}

function textsOf({ failure: { diagnosis }, isEarlier }: BugExample): readonly string[] {
  return isEarlier && diagnosis.earlier !== undefined
    ? causeTexts({ ...diagnosis.earlier, repeats: 0 })
    : diagnosisTexts({
        ...diagnosis,
        cause: diagnosis.cause && { ...diagnosis.cause, repeats: 0 },
      });
}

function doubtText(bug: LabBug): string {
  if (bug.kind === "short" && bug.failure.stage === "seen" && bug.cause === null)
    return "This run is not shortened or diagnosed yet.";
  if (!hasObservedFact(bug.cause)) return "The cause is not known.";
  return bug.cause?.isHint === true ? "The cause is not certain." : "";
}

/** Enough for the last state of five nodes, of the command, and of the leader's variables. */
const maxLastEvents = 7;

/** If no rule explains a failed test, how it has ended is all that the student can start from. */
function formatLastEvents({
  kind,
  isEarlier,
  failure: { diagnosis },
}: LabBug): FormattedBug["lastEvents"] {
  const { lastEvents, service } = diagnosis;
  if (kind !== "course" || isEarlier || lastEvents.length === 0 || service !== undefined)
    return null;
  return { heading: "The last events:", events: lastEvents.slice(-maxLastEvents).map(asSentence) };
}

/** Another mistake or a hint that came first in the same run, unless the list has it already. */
function earlierTexts({ kind, failure }: LabBug, listed: readonly LabBug[]) {
  const { earlier } = failure.diagnosis;
  // In a test of the course, a certain earlier mistake is always a bug of its own.
  if (earlier === undefined || (kind === "course" && !earlier.isHint)) return [];
  const mistake = mistakeKeyOf(earlier);
  const isListed = listed.some(
    ({ cause }) =>
      isSameCause(cause, earlier) || (mistake !== undefined && mistake === mistakeKeyOf(cause)),
  );
  if (isListed || isCauseInCounterexample(failure.diagnosis.harm, earlier)) return [];
  const [fact = ""] = causeTexts(earlier);
  const locations = earlier.places
    .slice(0, 1)
    .map((location) => `(${formatSourceLocation(location)})`);
  return [[earlierCauseLabel(earlier), fact, ...locations].join(" ")];
}

/** One line may be wrong for two reasons, so the item names each failure that it stands for. */
function otherFailureTexts({ bug, bugs }: FoundItem): readonly string[] {
  const reason = bug.cause?.parts?.cause;
  const others = bugs.filter((each) => {
    const hasSameReason = reason !== undefined && each.cause?.parts?.cause === reason;
    return each !== bug && (violationOfBug(each) !== undefined || !hasSameReason);
  });
  const titles = new Set(others.map((each) => bugTitle(each)));
  titles.delete(bugTitle(bug));
  return [...titles].map((title) => `The same code in another run: ${title}`);
}

/** What a broken rule can lead to, if no run has shown that. */
function riskTexts({ bug: { cause }, bugs }: FoundItem): readonly string[] {
  const hasCausedFailure = bugs.some(
    (bug) =>
      bug.reach === "fails" ||
      violationOfBug(bug) !== undefined ||
      (bug.kind === "course" && bug.failure.isRefused && !bug.isEarlier),
  );
  const rule = cause === null || hasCausedFailure ? null : ruleOfExported(cause);
  return rule === null
    ? []
    : [`No failure was traced to it. Why the rule matters: ${book[rule].otherwise}`];
}

function finderText(bugs: readonly LabBug[], reach: LabBug["reach"]): string {
  const isOfShortTests = bugs.some(({ kind }) => kind === "short");
  if (isOfShortTests && reach !== "fails") return "Found by the short tests.";
  const tests = testsOf(bugs.filter((each) => each.reach === reach));
  const parts = [...new Set(tests.map(labPartOfTest))].filter((part) => part !== "");
  switch (reach) {
    case "fails":
      return parts.length === 0 ? "Fails a test." : `Fails ${joinWithAnd(parts)}.`;
    case "hidden":
      return "Breaks a rule, which the tester does not notice.";
    case "harsh":
      return "Appears only under harsh faults, which the course does not grade.";
    default:
      return unreachable(reach);
  }
}

const maxNamed = 3;

function oftenText(bug: LabBug): string {
  const { shown, runs, failure } = bug;
  const tests = bug.tests.filter((test) => test !== shortTestName);
  const names =
    tests.length > maxNamed
      ? [...tests.slice(0, maxNamed - 1), `${tests.length - maxNamed + 1} more tests`]
      : tests;
  if (bug.kind === "short") {
    return tests.length === 0
      ? `In ${shown} of ${runs} short runs. Seed: ${bug.failure.seed}`
      : `In ${shown} of ${runs} short runs, and in ${joinWithAnd(names)}. Seed: ${bug.failure.seed}`;
  }
  const often = `In ${shown} of ${runs} runs of ${joinWithAnd(names)}.`;
  if (failure.seed === null) return `${often} It has appeared only in real time.`;
  return `${often} Shortest seed: ${failure.seed} (${failure.seconds.toFixed(1)}\u00A0s).`;
}
