import { causeText, diagnosisText, formatSourceLocation } from "../../../views/wording/index.ts";
import { hasGaps, verdictBrief, type VerdictSummary } from "../../message-checks/index.ts";
import { recordingSummary } from "../wording/index.ts";
import {
  notify,
  showDoneStatus,
  type NotificationButton,
} from "../../../hosts/vscode/ui/notifications.ts";
import type { TestRecorded } from "./test-recorded.ts";

export interface RecordingNotificationOptions {
  /** The name of the test, or of the lab if several tests ran. */
  readonly name: string;
  readonly recorded: TestRecorded;
  readonly isRepeated: boolean;
  /** Whether the panel still shows the recording: only the run on the panel can be explained. */
  readonly isShown: boolean;
  /** Whether the user also sees the panel. A notification would then cover the diagnosis that it repeats. */
  readonly isInSight?: boolean;
}

/** Tells the user the result of a recording. */
export function showRecordingResult(options: RecordingNotificationOptions): void {
  const { name, recorded, isRepeated, isShown, isInSight = false } = options;
  const { exitCode, findings, diagnoses, run, tests } = recorded;
  const explain = offersToExplain(isShown);
  if (diagnoses.length > 0 && isInSight) {
    // The panel does not say how many runs it took.
    if (isRepeated) notify("warning", `${name} failed in run ${run}.`, []);
    return undefined;
  }
  if (diagnoses.length > 0 || findings.some(({ isHint }) => !isHint)) {
    const problems: NotificationButton = { label: "Show Problems", command: showProblems };
    return notify("warning", recordingFailureText(options), [problems, ...explain]);
  }
  if (exitCode !== 0 && tests.length === 0 && recorded.isPlain !== true) {
    return notify("warning", `Go could not build or start ${name}.`, [offerTestOutput()]);
  }
  if (exitCode !== 0) return notify("warning", recordingFailureText(options), explain);
  if (isRepeated) {
    const text = `${name} did not fail in ${run} runs. The last run:`;
    return notify("information", `${text} ${briefTestSummary(recorded)}`, offersForGaps(recorded));
  }
  // The status bar has no room for the summary.
  showDoneStatus(
    hasGaps(summaryOfTests(recorded))
      ? `${name} passed; the test output shows what was not checked`
      : `${name} passed`,
  );
}

export function summaryOfTests(recorded: TestRecorded): VerdictSummary {
  const { seed = null, search = null } = recorded.virtual ?? {};
  return recordingSummary(recorded, seed === null ? search : null);
}

export function briefTestSummary(recorded: TestRecorded): string {
  const where = "The test output shows what was not checked.";
  return verdictBrief(summaryOfTests(recorded), where);
}

export function offersForGaps(recorded: TestRecorded): readonly NotificationButton[] {
  return hasGaps(summaryOfTests(recorded)) ? [offerTestOutput()] : [];
}

/** Says why a run has failed, or which rule it breaks. */
export function recordingFailureText({
  name,
  recorded,
  isRepeated,
}: Omit<RecordingNotificationOptions, "isShown">): string {
  const { exitCode, findings, diagnoses, run } = recorded;
  const [diagnosis] = diagnoses;
  if (diagnosis !== undefined) {
    const { test, cause } = diagnosis;
    const location = cause?.places[0];
    // In virtual time, a broken rule has a diagnosis even if the tester has not failed the test.
    const text =
      exitCode === 0 && cause !== null
        ? `${test} broke a rule of Raft: ${causeText(cause)}`
        : diagnosisText(diagnosis);
    return [
      ...(isRepeated ? [`In run ${run}:`] : []),
      ...(diagnoses.length > 1 ? [`${diagnoses.length} tests failed.`] : []),
      location === undefined ? text : `${text} (${formatSourceLocation(location)})`,
    ].join(" ");
  }
  const certain = findings.find(({ isHint }) => !isHint);
  if (certain !== undefined) {
    return exitCode === 0
      ? `${name} passed, but breaks a rule of Raft: ${certain.text}`
      : `${name} failed, and breaks a rule of Raft: ${certain.text}`;
  }
  const how = isRepeated ? `${name} failed in run ${run}.` : `${name} failed.`;
  // The last hint is the one about the tester's complaint.
  const hint = findings.at(-1);
  return hint === undefined ? how : `${how} A hint: ${hint.text}`;
}

export function offersToExplain(isShown: boolean): readonly NotificationButton[] {
  return isShown ? [{ label: "Explain", command: "raftLab.explainRun" }] : [];
}

export function offerTestOutput(): NotificationButton {
  return { label: "Show Test Output", command: "testing.showMostRecentOutput" };
}

const showProblems = "workbench.actions.view.problems";
