import { join } from "node:path";
import { counted } from "../../../cluster/index.ts";
import { shownJson, type Severity } from "../../../sources/text/index.ts";
import { oneLine } from "../../../sources/files/node/index.ts";
import type { PrintedFinding } from "./check-folder.ts";
import { readingText, type LogsRead } from "./reading-text.ts";

export interface CheckReport extends LogsRead {
  /** The names of their files are paths from the folder that the user named. */
  readonly findings: readonly PrintedFinding[];
  readonly files: number;
  /** Undefined if the user named files. */
  readonly folders?: number;
}

/**
 * Prints each finding on a line, in the form of a compiler's message. Indented lines below it name the
 * places that it refers to. Then it says what was read of printed logs. A summary ends the text.
 */
export function textReport(report: CheckReport, folder: string): string {
  const { findings, files, folders } = report;
  const counts = (["error", "warning"] as const)
    .map((severity) => counted(countOf(findings, severity), severity))
    .join(", ");
  // "0 errors" would read as if all were well.
  const said = files === 0 ? "nothing was checked" : counts;
  const looked = `${counted(files, "file")}${folders === undefined ? "" : ` in ${counted(folders, "folder")}`}`;
  return `${findingsText(findings, folder)}${readingText(report)}${looked}: ${said}.\n`;
}

export function findingsText(findings: readonly PrintedFinding[], folder: string): string {
  const at = (file: string, ...place: readonly (number | null)[]): string =>
    [oneLine(join(folder, file)), ...place.filter((each) => each !== null)].join(":");
  const lines = findings.flatMap((finding) => [
    `${at(finding.file, finding.line, finding.character)} ${finding.severity} ${finding.code} ${finding.message}\n`,
    ...finding.related.map(({ file, line, message }) => `    ${at(file, line)} ${message}\n`),
  ]);
  return lines.join("");
}

/** The findings as JSON, for other programs. */
export function jsonReport({ findings }: CheckReport): string {
  const list = findings.map(({ file, line, code, severity, message, related }) => {
    return { file, line, code, severity, message, related };
  });
  return shownJson(list);
}

export function countOf(findings: readonly PrintedFinding[], severity: Severity): number {
  return findings.filter((finding) => finding.severity === severity).length;
}
