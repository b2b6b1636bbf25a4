import {
  exportedFinding,
  type Cause,
  type Diagnosis,
  type Finding,
  type SourceLocation,
} from "../../../rules/index.ts";
import { groupRepeatedFindings } from "../../../rules/observed/index.ts";
import { oneLine } from "../../../sources/files/node/index.ts";
import type { RecordedTests, SearchCount } from "../../../sources/go-tests/index.ts";
import { toTerminalSafeJson } from "../../../sources/text/index.ts";
import {
  causeHeading,
  causeTexts,
  complaintBelowHeadline,
  counterexampleLines,
  diagnosisHeadline,
  diagnosisText,
  diagnosisTexts,
  earlierCauseLabel,
  evidenceHeading,
  evidenceTexts,
  formatCounterexample,
  formatSourceLocation,
  formatSupportingLine,
  isCauseInCounterexample,
  reasonsTexts,
  recordingSummary,
  repeatCountText,
  serviceFailureHeading,
  serviceFailureTexts,
  symptomTexts,
  verdictLines,
} from "../../../views/wording/index.ts";
import { inEnglish } from "../../../views/wording/sentences/index.ts";

/** A test in a recording, and when it began. */
export interface ReportedTest {
  readonly name: string;
  readonly from: number;
}

/** A finding that stands for all its repeats. */
type ListedFinding = Omit<Cause, "node"> & { readonly test: string };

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

export function findingJson(finding: Finding, chapters: readonly ReportedTest[]) {
  const { places = [] } = finding;
  return { ...exportedFinding(finding), ...momentOf(finding, chapters), places };
}

export function listedFindings(
  findings: readonly Finding[],
  chapters: readonly ReportedTest[],
): readonly ListedFinding[] {
  const testOf = (finding: Finding): string => momentOf(finding, chapters).test;
  return [...new Set(findings.map(testOf))]
    .flatMap((test) =>
      groupRepeatedFindings(findings.filter((finding) => testOf(finding) === test)),
    )
    .map(({ first, repeats }) => ({ ...findingJson(first, chapters), repeats }));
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
  const steps = counterexampleLines(formatCounterexample(harm, inEnglish)).map((line) =>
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
    ...(cause === null ? [] : linesOf(cause, causeHeading(diagnosis, inEnglish))),
    ...(earlier === undefined ? [] : linesOf(earlier, earlierCauseLabel(earlier, inEnglish))),
  ];
}

/** All about a cause but its fact and its first line, which a step has shown. */
function markedCauseLines(cause: Cause, test: string): readonly string[] {
  return [
    ...cause.places
      .flatMap((location) => locationLines(location))
      .slice(1)
      .map((line) => indented(line.trimStart())),
    ...reasonsTexts(cause, inEnglish).map(indented),
    indented(notesText({ ...cause, test, repeats: 0 })),
  ];
}

function explanationLines(diagnosis: Diagnosis, isOnlyRule: boolean): readonly string[] {
  const { test, cause, earlier, lastEvents } = diagnosis;
  const ending = [
    ...complaintBelowHeadline(diagnosis, inEnglish),
    ...symptomTexts(diagnosis, inEnglish),
  ].map(indented);
  const second =
    earlier === undefined
      ? []
      : [earlierCauseLabel(earlier, inEnglish), ...causeLines(earlier, test)];
  const facts = evidenceTexts(diagnosis, inEnglish).map(indented);
  const evidence = facts.length === 0 ? [] : [evidenceHeading(inEnglish), ...facts];
  const calls = serviceFailureTexts(diagnosis).map(indented);
  const service =
    calls.length === 0 ? [] : [`${serviceFailureHeading(diagnosis, inEnglish)}:`, ...calls];
  if (cause === null) {
    return [
      oneLine(diagnosisText(diagnosis, inEnglish)),
      indented(diagnosisHeadline(diagnosis, inEnglish)),
      ...service,
      ...(lastEvents.length === 0 ? [] : ["The last events:", ...lastEvents.map(indented)]),
      ...second,
      ...evidence,
    ];
  }
  const what = isOnlyRule ? "broke a rule of Raft" : "failed";
  const head = `${oneLine(test)} ${what}. ${causeHeading(diagnosis, inEnglish)}`;
  const lines = causeLines(cause, test, diagnosisTexts(diagnosis, inEnglish));
  return [head, ...lines, ...ending, ...service, ...second, ...evidence];
}

/** A cause below its heading. The heading says if it is a hint, so only an error has a label. */
export function causeLines(
  cause: Cause,
  test: string,
  [first = "", ...reasons] = causeTexts(cause, inEnglish),
): readonly string[] {
  return [
    cause.isHint ? indented(first) : `error  ${oneLine(first)}`,
    ...reasons.map(indented),
    ...cause.places.flatMap((location) => locationLines(location)),
    indented(notesText({ ...cause, test, repeats: 0 })),
  ];
}

export function formatListedFinding(finding: ListedFinding): readonly string[] {
  const { text, isHint, places } = finding;
  return [
    `${isHint ? "hint " : "error"}  ${oneLine(text)} ${notesText(finding)}`,
    ...places.flatMap((location) => locationLines(location)),
  ];
}

function notesText({ section, method, test, seconds, repeats }: ListedFinding): string {
  const about = [
    ...(section === "" ? [] : [`Raft ${section}`]),
    ...(method === null ? [] : [method]),
  ];
  const notes = [
    ...(about.length === 0 ? [] : [about.join(", ")]),
    `${test} at ${seconds.toFixed(2)} s`.trimStart(),
    ...(repeats === 0 ? [] : [repeatCountText(repeats, inEnglish)]),
  ];
  return `(${oneLine(notes.join("; "))})`;
}

function locationLines(location: SourceLocation): readonly string[] {
  const related = (location.related ?? []).map((each) => {
    return `  ${indented(`${formatSupportingLine(each, inEnglish)}: ${each.code.replaceAll("\t", " ")}`)}`;
  });
  return [indented(locationWithCode(location)), ...related];
}

function locationWithCode(location: SourceLocation): string {
  const isQuoted = location.code !== "" && location.precision !== "function";
  return (
    formatSourceLocation(location, inEnglish) +
    (isQuoted ? `: ${location.code.replaceAll("\t", " ")}` : "")
  );
}

/** The lines below a finding begin where its sentence begins. */
function indented(text: string): string {
  return `       ${oneLine(text)}`;
}

/** The end of each report. `search` is one without a failure, and `notes` come after the recording's own. */
export function summaryText(
  recorded: RecordedTests,
  search: SearchCount | null = null,
  notes: readonly string[] = [],
): string {
  const findings = recorded.findings.map(exportedFinding);
  const summary = recordingSummary({ ...recorded, findings }, search, inEnglish);
  const lines = [...verdictLines(summary, inEnglish), ...notes];
  return `\n${lines.map((line) => oneLine(line)).join("\n")}\n`;
}

function momentOf({ at }: Finding, chapters: readonly ReportedTest[]) {
  const chapter = chapters.findLast(({ from }) => from <= at.time);
  return { test: chapter?.name ?? "", seconds: (at.time - (chapter?.from ?? 0)) / 1000 };
}
