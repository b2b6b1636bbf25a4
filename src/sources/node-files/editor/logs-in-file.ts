import type { Position } from "../../file-text/index.ts";
import type { LogDocument } from "../documents/documents.ts";
import { isShownLog, lineAtPosition, realFileOf } from "../documents/part-origin.ts";
import { groupsOfAnalysis, type FolderAnalysis } from "../rules/folder-analysis.ts";

/** A log, with the analysis of the group in which it was checked. */
export interface CheckedLog {
  readonly log: LogDocument;
  readonly analysis: FolderAnalysis;
  /** Its group and the others that may be of the same run, as one. */
  readonly possibleRun?: FolderAnalysis | undefined;
}

/** The log of a file, or else its parts. */
export function logsInFile(file: string, whole: FolderAnalysis): readonly CheckedLog[] {
  return groupsOfAnalysis(whole).flatMap((analysis) =>
    analysis.view.logs
      .filter((log) => realFileOf(log) === file && isShownLog(log))
      .map((log) => {
        const possibleRun = whole.groups?.together.find(({ problems }) => problems.has(log.file));
        return { log, analysis, possibleRun };
      }),
  );
}

export interface CheckedLine extends CheckedLog {
  /** Counted within the log. */
  readonly line: number;
}

/** Finds a position of a file in its logs; undefined for other text. */
export function findCheckedLine(
  logs: readonly CheckedLog[],
  position: Position,
): CheckedLine | undefined {
  for (const checked of logs) {
    const line = lineAtPosition(checked.log, position);
    if (line !== undefined) return { ...checked, line };
  }
  return undefined;
}
