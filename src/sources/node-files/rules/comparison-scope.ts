import type { LogDocument } from "../documents/documents.ts";
import { hasCommandKey } from "../documents/log-line.ts";
import { endIndexOf, entryOf, overlap } from "../documents/log-shape.ts";
import { isPasted, isShownLog, lineInFile, realFileOf } from "../documents/part-origin.ts";
import { groupsOfAnalysis, type FolderAnalysis } from "./folder-analysis.ts";

/** A log as a summary names it. */
export interface NamedLog {
  readonly file: string;
  /** Only for one of several logs in a file. */
  readonly node?: string;
}

/** What was compared in one group of logs. */
export interface ComparisonScope {
  /** The logs that have an entry at an index of another log. */
  readonly compared: readonly NamedLog[];
  /** The logs that have other entries only. */
  readonly alone: readonly NamedLog[];
  readonly empty: readonly NamedLog[];
  /** The first and the last index that at least two logs have; undefined if there is none. */
  readonly entries: { readonly first: number; readonly last: number } | undefined;
  readonly isGuess: boolean;
  /** False if the other fields of the entries stand for the command. */
  readonly hasCommands: boolean;
  /** The fields that differ between entries which count as equal. */
  readonly ignoredFields: readonly string[];
  /** The lines, counted from 1, from which the indexes of a log are not sure. */
  readonly stops: readonly { readonly file: string; readonly line: number }[];
}

export function comparisonScopesOf(whole: FolderAnalysis): readonly ComparisonScope[] {
  const together = whole.groups?.together ?? [];
  const assumed = new Set(together.flatMap(({ view }) => view.logs.map(({ file }) => file)));
  const isOwn = ({ view }: FolderAnalysis) => !view.logs.every(({ file }) => assumed.has(file));
  return [...groupsOfAnalysis(whole).filter(isOwn), ...together]
    .filter(({ view }) => view.logs.some(isShownLog))
    .map(({ view: { logs }, fields }) => ({
      compared: logs.filter((log) => overlapsAny(log, logs)).map(nameOf),
      alone: logs
        .filter((log) => isShownLog(log) && !isEmpty(log) && !overlapsAny(log, logs))
        .map(nameOf),
      empty: logs.filter(isEmpty).map(nameOf),
      entries: sharedRange(logs),
      isGuess: logs.some(({ file }) => assumed.has(file) || whole.groups?.guessed.has(file)),
      hasCommands: logs.some(({ shape }) => shape.entries.some(hasCommandKey)),
      ignoredFields: fields.ignored,
      stops: logs
        .filter(({ shape }) => !shape.isWhole)
        .map((log) => ({
          file: realFileOf(log),
          line: lineInFile(log, log.shape.entries.length) + 1,
        })),
    }));
}

function nameOf(log: LogDocument): NamedLog {
  return { file: realFileOf(log), ...(isPasted(log) && { node: log.node }) };
}

function isEmpty({ lines }: LogDocument): boolean {
  return lines.lines.every(({ kind }) => kind === "blank");
}

function overlapsAny({ shape }: LogDocument, logs: readonly LogDocument[]): boolean {
  return logs.some(({ shape: other }) => other !== shape && overlap(shape, other));
}

function sharedRange(logs: readonly LogDocument[]): ComparisonScope["entries"] {
  const ends = logs.flatMap(({ shape }) => [shape.firstIndex, endIndexOf(shape) - 1]);
  const shared = [...new Set(ends)].filter(
    (index) => logs.filter(({ shape }) => entryOf(shape, index)).length > 1,
  );
  return shared.length === 0
    ? undefined
    : { first: Math.min(...shared), last: Math.max(...shared) };
}
