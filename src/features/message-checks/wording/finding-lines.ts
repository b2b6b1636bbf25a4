import {
  exportedFinding,
  type Cause,
  type Finding,
  type SourceLocation,
} from "../../../rules/index.ts";
import { groupRepeatedFindings } from "../observed/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import {
  causeTexts,
  formatSourceLocation,
  formatSupportingLine,
  reasonsTexts,
  repeatCountText,
} from "../../../views/wording/index.ts";

// Findings and causes, as `raft-lab record` and `raft-lab run` print them.

/** A test in a recording, and when it began. */
export interface ReportedTest {
  readonly name: string;
  readonly from: number;
}

/** A finding that stands for all its repeats. */
export type ListedFinding = Omit<Cause, "node"> & { readonly test: string };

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

/** All about a cause but its fact and its first line, which a step has shown. */
export function markedCauseLines(cause: Cause, test: string): readonly string[] {
  return [
    ...cause.places
      .flatMap((location) => locationLines(location))
      .slice(1)
      .map((line) => findingDetail(line.trimStart())),
    ...reasonsTexts(cause).map(findingDetail),
    findingDetail(notesText({ ...cause, test, repeats: 0 })),
  ];
}

/** A cause below its heading. The heading says if it is a hint, so only an error has a label. */
export function causeLines(
  cause: Cause,
  test: string,
  [first = "", ...reasons] = causeTexts(cause),
): readonly string[] {
  return [
    cause.isHint ? findingDetail(first) : `error  ${oneLine(first)}`,
    ...reasons.map(findingDetail),
    ...cause.places.flatMap((location) => locationLines(location)),
    findingDetail(notesText({ ...cause, test, repeats: 0 })),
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
    ...(repeats === 0 ? [] : [repeatCountText(repeats)]),
  ];
  return `(${oneLine(notes.join("; "))})`;
}

function locationLines(location: SourceLocation): readonly string[] {
  const related = (location.related ?? []).map((each) => {
    return `  ${findingDetail(`${formatSupportingLine(each)}: ${each.code.replaceAll("\t", " ")}`)}`;
  });
  return [findingDetail(locationWithCode(location)), ...related];
}

function locationWithCode(location: SourceLocation): string {
  const isQuoted = location.code !== "" && location.precision !== "function";
  return (
    formatSourceLocation(location) + (isQuoted ? `: ${location.code.replaceAll("\t", " ")}` : "")
  );
}

/** The lines below a finding begin where its sentence begins. */
export function findingDetail(text: string): string {
  return `       ${oneLine(text)}`;
}

function momentOf({ at }: Finding, chapters: readonly ReportedTest[]) {
  const chapter = chapters.findLast(({ from }) => from <= at.time);
  return { test: chapter?.name ?? "", seconds: (at.time - (chapter?.from ?? 0)) / 1000 };
}
