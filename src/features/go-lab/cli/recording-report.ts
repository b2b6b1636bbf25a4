import { exportedFinding, type Cause, type Diagnosis } from "../../../rules/index.ts";
import { oneLine, toTerminalSafeJson } from "../../../sources/file-text/index.ts";
import type { RecordedTests, SearchCount } from "../index.ts";
import {
  causeHeading,
  complaintBelowHeadline,
  counterexampleLines,
  diagnosisHeadline,
  diagnosisText,
  diagnosisTexts,
  earlierCauseLabel,
  evidenceHeading,
  evidenceTexts,
  formatCounterexample,
  isCauseInCounterexample,
  serviceFailureHeading,
  serviceFailureTexts,
  symptomTexts,
} from "../../../views/wording/index.ts";
import { recordingSummary } from "../wording/index.ts";
import {
  verdictLines,
  causeLines,
  findingDetail,
  findingJson,
  formatListedFinding,
  listedFindings,
  markedCauseLines,
  type ListedFinding,
  type ReportedTest,
} from "../../message-checks/index.ts";
import { formatUndecided } from "../../../hosts/cli/check/exit-code.ts";
import { accountOfRecording } from "./recording-exit-code.ts";

/**
 * The text that follows the output of the tests: the findings that no diagnosis names, and the diagnosis of
 * each failed test. The end of a long output is read first, so the diagnoses come late.
 */
export function recordingText(recorded: RecordedTests, chapters: readonly ReportedTest[]): string {
  const { findings, diagnoses, exitCode } = recorded;
  const others = listedFindings(findings, chapters).filter((each) => !isCause(each, diagnoses));
  const hasCause = diagnoses.some(({ cause, earlier }) => Boolean(cause ?? earlier));
  const lines = [
    ...(hasCause && others.length > 0 ? ["Other findings:"] : []),
    ...others.flatMap((each) => formatListedFinding({ ...each, places: each.places.slice(0, 1) })),
  ];
  const parts = [lines, ...diagnoses.map((each) => diagnosisLines(each, exitCode === 0))];
  return parts.map((part) => (part.length === 0 ? "" : `\n${part.join("\n")}\n`)).join("");
}

/** The result as JSON, for other programs. It leaves out the trace. `more` has further fields. */
export function recordingJson(
  recorded: RecordedTests,
  chapters: readonly ReportedTest[],
  more: object = {},
): string {
  const findings = recorded.findings.map((finding) => findingJson(finding, chapters));
  return toTerminalSafeJson({ ...recorded, findings, ...more });
}

function isCause({ test, check, places }: ListedFinding, diagnoses: readonly Diagnosis[]): boolean {
  const { cause, earlier } = diagnoses.find((each) => each.test === test) ?? {};
  return [cause, earlier].some((each) => {
    return each?.check === check && each.places[0]?.line === places[0]?.line;
  });
}

/** A test that the tester has not failed has a diagnosis only if it breaks a rule. */
function diagnosisLines(diagnosis: Diagnosis, isOnlyRule: boolean): readonly string[] {
  const { test, harm, cause, earlier } = diagnosis;
  if (harm === undefined) return explanationLines(diagnosis, isOnlyRule);
  const steps = counterexampleLines(formatCounterexample(harm, diagnosis)).map((line) =>
    oneLine(line),
  );
  if (harm.mistake === undefined) return [...steps, ...explanationLines(diagnosis, isOnlyRule)];
  const stepLabel = `About step ${harm.mistake.step + 1}:`;
  const linesOf = (each: Cause, label: string) =>
    isCauseInCounterexample(harm, each)
      ? [stepLabel, ...markedCauseLines(each, test)]
      : [label, ...causeLines(each, test)];
  return [
    ...steps,
    ...(cause === null ? [] : linesOf(cause, causeHeading(diagnosis))),
    ...(earlier === undefined ? [] : linesOf(earlier, earlierCauseLabel(earlier))),
  ];
}

function explanationLines(diagnosis: Diagnosis, isOnlyRule: boolean): readonly string[] {
  const { test, cause, earlier, lastEvents } = diagnosis;
  const ending = [...complaintBelowHeadline(diagnosis), ...symptomTexts(diagnosis)].map(
    findingDetail,
  );
  const second =
    earlier === undefined ? [] : [earlierCauseLabel(earlier), ...causeLines(earlier, test)];
  const facts = evidenceTexts(diagnosis).map(findingDetail);
  const evidence = facts.length === 0 ? [] : [evidenceHeading(), ...facts];
  const calls = serviceFailureTexts(diagnosis).map(findingDetail);
  const service = calls.length === 0 ? [] : [`${serviceFailureHeading(diagnosis)}:`, ...calls];
  const last =
    lastEvents.length === 0 ? [] : ["The last events:", ...lastEvents.map(findingDetail)];
  if (cause === null) {
    return [
      oneLine(diagnosisText(diagnosis)),
      findingDetail(diagnosisHeadline(diagnosis)),
      ...service,
      ...last,
      ...second,
      ...evidence,
    ];
  }
  const what = isOnlyRule ? "broke a rule of Raft" : "failed";
  const head = `${oneLine(test)} ${what}. ${causeHeading(diagnosis)}`;
  const lines = causeLines(cause, test, diagnosisTexts(diagnosis));
  return [head, ...lines, ...ending, ...service, ...last, ...second, ...evidence];
}

/** The end of each report. `search` is one without a failure, and `notes` come after the recording's own. */
export function summaryText(
  recorded: RecordedTests,
  search: SearchCount | null = null,
  notes: readonly string[] = [],
): string {
  const findings = recorded.findings.map(exportedFinding);
  const summary = recordingSummary({ ...recorded, findings }, search);
  const undecided = search === null ? formatUndecided(accountOfRecording(recorded)) : "";
  const lines = [...verdictLines(summary), ...notes, ...(undecided === "" ? [] : [undecided])];
  return `\n${lines.map((line) => oneLine(line)).join("\n")}\n`;
}
