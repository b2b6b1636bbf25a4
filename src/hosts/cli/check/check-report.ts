import { join } from "node:path";
import { counted } from "../../../cluster/index.ts";
import {
  leaderSummaryLines,
  summarizeLeaders,
  type LeaderAnalysis,
} from "../../../sources/other-logs/index.ts";
import { toTerminalSafeJson, oneLine, type Severity } from "../../../sources/file-text/index.ts";
import type { PrintedFinding } from "./check-folder.ts";
import { formatUndecided, type CheckAccount } from "./exit-code.ts";
import { foldFindings } from "./fold-findings.ts";
import { formatReadSummary, type LogReadSummary } from "./read-summary.ts";

export interface CheckReport extends LogReadSummary {
  /** The names of their files are paths from the folder that the user named. */
  readonly findings: readonly PrintedFinding[];
  /** The lines from which the findings follow. They are not counted, and the JSON leaves them out. */
  readonly causes: readonly PrintedFinding[];
  /** The leaders in the printed logs. */
  readonly analyses: readonly LeaderAnalysis[];
  /** The lines that say which logs of entries were compared. */
  readonly compared?: string;
  readonly files: number;
  /** All that could change the result. */
  readonly doubts: readonly string[];
  /** Undefined if the user named files. */
  readonly folders?: number;
}

/**
 * Prints each cause and then each finding on a line, in the form of a compiler's message. Indented lines name the
 * locations that it refers to. Of printed logs, it then says what was read, and summarises their
 * leaders. The totals end the text. Unless `isWhole`, the list is folded.
 */
export function textReport(report: CheckReport, folder: string, isWhole = false): string {
  const { findings, analyses, files, folders } = report;
  const counts = (["error", "warning"] as const)
    .map((severity) => counted(countBySeverity(findings, severity), severity))
    .join(", ");
  // "0 errors" would read as if all were well.
  const totals = files === 0 ? "nothing was checked" : counts;
  const undecided = files === 0 ? "" : formatUndecided(accountOf(report));
  const looked = `${counted(files, "file")}${folders === undefined ? "" : ` in ${counted(folders, "folder")}`}`;
  // Programs read the first line, which says what was read if there is no finding. So the result follows it.
  const readSummary = formatReadSummary(report);
  const end = readSummary.indexOf("\n") + 1;
  const summary = `${readSummary.slice(0, end)}${resultText(analyses)}${readSummary.slice(end)}`;
  const shown = isWhole ? report : foldFindings(report);
  const list = findingsText(shown.causes, folder, "cause") + findingsText(shown.findings, folder);
  return `${list}${summary}${report.compared ?? ""}${looked}: ${totals}.${undecided && ` ${undecided}`}\n`;
}

export function accountOf({ findings, files, doubts }: CheckReport): CheckAccount {
  return {
    hasError: files > 0 && countBySeverity(findings, "error") > 0,
    doubts: files === 0 ? ["nothing was checked"] : [...new Set(doubts)],
  };
}

function resultText(analyses: readonly LeaderAnalysis[]): string {
  if (analyses.length === 0) return "";
  // "Nothing stands out" would contradict the findings.
  const isPlain = analyses.every(({ notableFact }) => notableFact === null);
  return `${leaderSummaryLines(summarizeLeaders(analyses))
    .slice(0, isPlain ? 2 : 3)
    .join("\n")}\n`;
}

/** A `label` takes the place of the severity, so that a script which counts errors skips the line. */
export function findingsText(
  findings: readonly PrintedFinding[],
  folder: string,
  label?: "cause",
): string {
  const at = (file: string, ...location: readonly (number | null)[]): string =>
    [oneLine(join(folder, file)), ...location.filter((each) => each !== null)].join(":");
  const lines = findings.flatMap((finding) => [
    `${at(finding.file, finding.line, finding.character)} ${label ?? finding.severity} ${finding.code} ${finding.message}\n`,
    ...finding.related.map(({ file, line, message }) => `    ${at(file, line)} ${message}\n`),
  ]);
  return lines.join("");
}

/** The findings as JSON, for other programs. */
export function jsonReport({ findings }: CheckReport): string {
  const list = findings.map(({ file, line, code, severity, message, related }) => {
    return { file, line, code, severity, message, related };
  });
  return toTerminalSafeJson(list);
}

function countBySeverity(findings: readonly PrintedFinding[], severity: Severity): number {
  return findings.filter((finding) => finding.severity === severity).length;
}
