import { exportedFinding, type Finding } from "../../rules/index.ts";
import { counted } from "./report.ts";
import { visible } from "../../sources/files/node/index.ts";
import type { RecordedTests } from "../../sources/go-tests/index.ts";

/** A test in a recording, and when it began. */
export interface Chapter {
  readonly name: string;
  readonly from: number;
}

/** The text that follows the output of the tests: one line for each finding, then a summary. */
export function recordingText(
  { findings, tests, messages, missing }: RecordedTests,
  chapters: readonly Chapter[],
): string {
  const lines = findings.map((finding) => {
    const { section, method, isHint } = exportedFinding(finding);
    const { test, seconds } = placeOf(finding, chapters);
    const about = [`Raft ${section}`, ...(method === null ? [] : [method])].join(", ");
    const place = `${test} at ${seconds.toFixed(2)} s`;
    return `${isHint ? "hint " : "error"}  ${visible(finding.text)} (${visible(about)}; ${place})`;
  });
  const errors = findings.filter(({ certainty }) => certainty === "proved").length;
  const counts = `${counted(errors, "error")}, ${counted(findings.length - errors, "hint")}`;
  const summary =
    tests.length === 0
      ? "No test ran, so nothing was checked."
      : `${counted(messages, "message")} in ${counted(tests.length, "test")}: ${counts}.`;
  return ["", ...lines, ...missing.map(visible), summary, ""].join("\n");
}

/** The result as JSON, for other programs. It leaves out the trace. */
export function recordingJson(recorded: RecordedTests, chapters: readonly Chapter[]): string {
  const findings = recorded.findings.map((finding) => {
    return { ...exportedFinding(finding), ...placeOf(finding, chapters) };
  });
  return `${JSON.stringify({ ...recorded, findings }, undefined, 2)}\n`;
}

function placeOf({ at }: Finding, chapters: readonly Chapter[]) {
  const chapter = chapters.findLast(({ from }) => from <= at.time);
  return { test: chapter?.name ?? "", seconds: (at.time - (chapter?.from ?? 0)) / 1000 };
}
