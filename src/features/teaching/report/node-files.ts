import { objectText, shortened, type Member } from "../../../cluster/index.ts";
import { slice, type LogIndex } from "../../../raft/index.ts";
import type { FolderView } from "../../../sources/node-files/index.ts";
import { logLine, storageText } from "../../../sources/live/raftos/index.ts";
import { formatLogLags, logLagsIn, nameOfNode } from "./log-lags.ts";
import { moreLinesText } from "./node-output.ts";
import type { FileComparison, FileRow } from "./model.ts";
import { formatNodeNameList } from "./node-lists.ts";
import type { ReportDetails } from "./report-details.ts";

/** The files of nodes that a report shows, in this order. */
const endings = [".log", ".state_machine", ".storage"] as const;

type Ending = (typeof endings)[number];

/** The files that one node has stored. */
export interface StoredNodeFiles {
  /** The name of the node, or else its address. */
  readonly node: string;
  /** A file is missing if the node has no such file, or if its content is not known. */
  readonly files: Readonly<
    Partial<Record<Ending, { readonly file: string; readonly text: string }>>
  >;
  /**
   * The `.log` lacks the entries up to this one, because a snapshot has replaced them (§7). 0 if the `.log`
   * is complete.
   */
  readonly logStart: LogIndex;
  /** How many entries its log is behind. Set only if the logs differ in nothing but their lengths. */
  readonly lag?: number | undefined;
}

/** Limits of a comparison: files, lines of one file, and characters in a line. */
const maxFiles = 9;
const maxRows = 20;
const maxCharacters = 400;

/** The files of each node in a folder. */
export function storedNodeFiles(view: FolderView): readonly StoredNodeFiles[] {
  const nodes = new Set([...view.logs, ...view.storages, ...view.states].map(({ node }) => node));
  const lags = logLagsIn(view);
  return [...nodes].toSorted().map((node) => {
    const [log, state, storage] = [view.logOf, view.stateOf, view.storageOf].map((of) =>
      of.get(node),
    );
    const files = {
      ...(log && { ".log": log }),
      ...(state && { ".state_machine": state }),
      ...(storage && { ".storage": storage }),
    };
    const logStart = (view.logOf.get(node)?.shape.firstIndex ?? 1) - 1;
    const name = nameOfNode(node, view);
    return { node: name, files, logStart, lag: lags?.find((each) => each.node === name)?.entries };
  });
}

/** Makes the files that our nodes would write, from the state of each node at the end of the last run. */
export function nodeFilesFromRun(
  details: Pick<ReportDetails, "history" | "to" | "applied" | "installed">,
  members: readonly Member[],
): readonly StoredNodeFiles[] {
  const { history, to, applied, installed } = details;
  const moment = history.moment(to);
  const addresses = new Map(members.map(({ id, address }) => [id, address]));
  return members.flatMap(({ id, name, address }) => {
    const node = moment.view.nodes.get(id);
    if (node === undefined) return [];
    const { votedFor, currentTerm: term, savedIndex, log } = node;
    const vote = votedFor === null ? null : (addresses.get(votedFor) ?? votedFor);
    const logStart = Math.max(log.start, installed.get(id) ?? 0);
    const lines = slice(log, logStart + 1, savedIndex)
      .map(logLine)
      .join("");
    const values = history.stateMachine(id, moment, { upTo: applied.get(id) ?? 0 });
    const stem = address === "" ? name : address.replaceAll(":", "_");
    const named = (ending: Ending, text: string) => ({ [ending]: { file: stem + ending, text } });
    const files = {
      ...named(".log", lines),
      ...(values.size > 0 && named(".state_machine", objectText(values))),
      ...named(".storage", storageText({ term, votedFor: vote })),
    };
    return [{ node: name, files, logStart }];
  });
}

/** Compares the files of all nodes: one comparison for each kind of file. */
export function compareNodeFiles(all: readonly StoredNodeFiles[]): readonly FileComparison[] {
  return endings.flatMap((ending) => {
    const found = all.flatMap(({ node, files, logStart, lag = 0 }) => {
      const stored = files[ending];
      if (stored === undefined) return [];
      const { file, text } = stored;
      return [{ node, file, lines: linesOf(text), lag, start: ending === ".log" ? logStart : 0 }];
    });
    const without = all.filter(({ files }) => files[ending] === undefined).map(({ node }) => node);
    return found.length === 0 ? [] : [comparisonOf(ending, found, without)];
  });
}

interface Stored {
  readonly node: string;
  readonly file: string;
  readonly lines: readonly string[];
  /** The number of lines before the first one, which a snapshot has replaced. */
  readonly start: number;
  readonly lag: number;
}

function comparisonOf(
  ending: Ending,
  all: readonly Stored[],
  without: readonly string[],
): FileComparison {
  const sentences = [comparedText(all, ending)];
  for (const { node, start } of all.slice(0, maxFiles).filter((each) => each.start > 0)) {
    sentences.push(
      `The log of ${node} begins after entry ${start}: a snapshot holds the earlier entries.`,
    );
  }
  if (without.length > 0) {
    const names = formatNodeNameList(without);
    sentences.push(
      without.length === 1
        ? `${names} has no ${ending} file.`
        : `${names} have no ${ending} files.`,
    );
  }
  const hidden = all.slice(maxFiles).map(({ node }) => node);
  if (hidden.length > 0) sentences.push(`The files of ${formatNodeNameList(hidden)} are left out.`);
  const files = [...Map.groupBy(all.slice(0, maxFiles), versionOf).values()].flatMap((equal) => {
    const [first] = equal;
    if (first === undefined) return [];
    const copies = equal.map(({ node, file }) => {
      const isNamed = !file.startsWith(node.replaceAll(":", "_"));
      return { name: file, node: isNamed ? node : "" };
    });
    return { copies, rows: rowsOf(first, ending === ".log" ? all : []) };
  });
  if (files.some(({ rows }) => rows.some(({ kind }) => kind === "different"))) {
    sentences.push("Lines that are not in every file are in bold.");
  }
  return { kind: "files", file: ending, text: sentences.join(" "), files };
}

function versionOf({ start, lines }: Stored): string {
  return [start, ...lines].join("\n");
}

function comparedText(all: readonly Stored[], ending: Ending): string {
  const versions = new Set(all.map(versionOf)).size;
  const lags = all.flatMap(({ node, lag }) => (lag === 0 ? [] : { node, entries: lag }));
  if (ending === ".log" && lags.length > 0) return formatLogLags(lags);
  if (versions > 1) {
    return ending === ".storage"
      ? "Each node stores its own term and vote, so these files may differ."
      : `The ${ending} files differ: there are ${versions} versions.`;
  }
  const names = formatNodeNameList(all.map(({ node }) => node));
  if (all[0]?.lines.length === 0) {
    return all.length === 1
      ? `The ${ending} file of ${names} is empty.`
      : `The ${ending} files of ${names} are empty.`;
  }
  return all.length === 1
    ? `This is the ${ending} file of ${names}.`
    : `The ${ending} file is the same on ${names}.`;
}

/** Blank lines at the end make no other version of a file. */
function linesOf(text: string): readonly string[] {
  const lines = text.split(/\r?\n/);
  return lines.slice(0, lines.findLastIndex((line) => line.trim() !== "") + 1);
}

/** The lines of a file. A long one shows its start, its end, and the place where it first differs from others. */
function rowsOf({ lines, start }: Stored, others: readonly Stored[]): readonly FileRow[] {
  const isDifferent = (line: string, at: number): boolean =>
    others.some(
      (other) => start + at >= other.start && other.lines[start + at - other.start] !== line,
    );
  const difference = lines.findIndex(isDifferent);
  const isShown = (at: number): boolean =>
    lines.length <= maxRows ||
    at < 4 ||
    at >= lines.length - 6 ||
    (difference !== -1 && at >= difference - 1 && at < difference + 4);
  const rows: FileRow[] = [];
  let left = 0;
  for (const [at, line] of lines.entries()) {
    if (!isShown(at)) {
      left++;
      continue;
    }
    if (left > 0) rows.push({ kind: "gap", text: moreLinesText(left) });
    left = 0;
    rows.push({
      kind: isDifferent(line, at) ? "different" : "same",
      text: shortened(line, maxCharacters),
    });
  }
  return rows;
}
