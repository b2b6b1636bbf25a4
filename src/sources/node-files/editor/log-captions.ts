import { counted } from "../../../cluster/index.ts";
import { leadershipCaptionsOf } from "../../other-logs/index.ts";
import { formatLimitedList, sanitizeForDisplay } from "../../file-text/index.ts";
import type { LogDocument, StorageDocument } from "../documents/documents.ts";
import {
  addressOfFile,
  addressText,
  formatNodeOfFile,
  nodeNameOfFile,
  type FolderView,
} from "../documents/folder-view.ts";
import { isSameStoredEntry } from "../documents/log-line.ts";
import { endIndexOf, entryOf } from "../documents/log-shape.ts";
import {
  isPasted,
  isShownLog,
  lineInFile,
  realFileOf,
  showsEnd,
} from "../documents/part-origin.ts";
import { isGroupedByPath } from "../groups/file-groups.ts";
import { accountsOf } from "../rules/line-account.ts";
import { formatSkippedLines } from "../rules/skipped-lines-text.ts";
import { commonPrefixEnd } from "../rules/log-comparison.ts";
import { groupsOfAnalysis, type FolderAnalysis } from "../rules/folder-analysis.ts";
import { entryMarkOf, entryMarks, unprovedMarkOf } from "./entry-notes.ts";
import { leaderCaptionsOf } from "./leader-captions.ts";
import { logsInFile, type CheckedLog } from "./logs-in-file.ts";

/** A text above a replicated log or a `.storage`. With a file, it is a link. */
export interface Caption {
  readonly text: string;
  readonly file?: string;
  /** True if the text depends on what the file holds. */
  readonly isStatus?: boolean;
  /** The line above which it stands; 0 by default. */
  readonly line?: number;
  /** Set if it is a link to a line of the same file. */
  readonly leadsToLine?: number;
  /** Set if it is a link that says whether all logs of the folder are of one cluster. */
  readonly setsOneCluster?: boolean;
}

/** More entries may not fit into a narrow editor. */
const entriesInSight = 12;

/**
 * The row above a log links to the node's other files. If the log's end is out of sight, it has the status, too. Each
 * pasted log has a row of its own, and so has each kind of line that was skipped. `hasFooter` is false in a file of
 * another language, which we do not paint.
 */
export function captionsOf(
  file: string,
  whole: FolderAnalysis,
  hasFooter = true,
): readonly Caption[] {
  const ofStorages = groupsOfAnalysis(whole).flatMap(({ view }) =>
    view.storages.filter((each) => each.file === file).flatMap((storage) => voteOf(storage, view)),
  );
  const logs = logsInFile(file, whole);
  const ofLogs = logs.flatMap((checked): readonly Caption[] => {
    const { log, analysis } = checked;
    const line = lineInFile(log, 0);
    const own =
      hasFooter && hasOwnFooter(logs)
        ? [...linksOf(log, analysis.view), ...statusAbove(checked)]
        : [{ text: statusOfPart(checked), isStatus: true }];
    return [...own, ...ignoredIn(checked), ...companyOf(checked, whole)].map((caption) =>
      line === 0 ? caption : { ...caption, line },
    );
  });
  const ofLeaders = leaderCaptionsOf(whole.files.find((each) => each.file === file));
  const ofProgram = leadershipCaptionsOf(file, whole.labLogs).map((each) => ({
    ...each,
    isStatus: true,
  }));
  return [
    ...ofStorages,
    ...ofLogs,
    ...ofLeaders,
    ...ofProgram,
    ...companyOfPrinted(file, whole),
    ...skippedIn(file, whole),
  ];
}

function statusAbove({ log, analysis }: CheckedLog): readonly Caption[] {
  if (log.lines.lines.length <= entriesInSight) return [];
  const states = [...behind(log, analysis), ...committed(log, analysis)];
  return states.map(({ text }) => ({ text, isStatus: true }));
}

function ignoredIn({ analysis: { fields } }: CheckedLog): readonly Caption[] {
  const names = fields.ignored.map((name) => sanitizeForDisplay(name));
  return names.length === 0 ? [] : [{ text: `${names.join(", ")} not compared`, isStatus: true }];
}

/** True if the file is one log. A note at its end would otherwise seem to be about the last part. */
function hasOwnFooter(logs: readonly CheckedLog[]): boolean {
  return logs.length === 1 && !logs.some(({ log }) => isPasted(log));
}

/** In a copy of a terminal, all addresses have the same host. The lab's figures call a node by its port. */
function statusOfPart(checked: CheckedLog): string {
  const { node, status } = footerOf(checked, (count) => counted(count, "entry", "entries"));
  return `${node} · ${status}`.replaceAll(/\b(?:127\.0\.0\.1|localhost)_(?=\d)/g, "");
}

export const compareFolderTitle = "Compare with the Other Logs in This Folder";
const stopComparing = { text: "Stop Comparing All Logs in This Folder", setsOneCluster: false };

/** Names the logs that this one was not compared with, and lets the user decide. */
function companyOf(
  { log, analysis, possibleRun: run }: CheckedLog,
  whole: FolderAnalysis,
): readonly Caption[] {
  if (log.isOfOneCluster === true && log.isDetected === true) return [stopComparing];
  if (!isGroupedByPath(log)) return [];
  const isOther = ({ file }: LogDocument) => !analysis.view.logs.some((own) => own.file === file);
  const logsOf = ({ view }: FolderAnalysis) => view.logs.filter(isShownLog);
  const isOfFolder = (other: LogDocument) => ![log, other].some(isPasted);
  const others = (run ? logsOf(run) : groupsOfAnalysis(whole).flatMap(logsOf).filter(isOfFolder))
    .filter(isOther)
    .map((other) => nameBeside(log, other))
    .filter((name) => name !== log.node);
  return offerToCompare(run ? "may be of one run with" : "not compared with", others);
}

/** The same for a printed log in the folder of its node. */
function companyOfPrinted(file: string, { view }: FolderAnalysis): readonly Caption[] {
  const own = view.labLogs.find((log) => log.file === file)?.folderGroup;
  if (own === undefined) return [];
  if (own.isDeclared === true) return [stopComparing];
  const others = view.labLogs.filter(({ folderGroup = own }) => folderGroup.number !== own.number);
  return offerToCompare(
    "may be of one run with",
    others.map((log) => log.file),
  );
}

function offerToCompare(relation: string, others: readonly string[]): readonly Caption[] {
  if (others.length === 0) return [];
  return [
    { text: `${relation} ${formatLimitedList([...new Set(others)].toSorted())}` },
    { text: compareFolderTitle, setsOneCluster: true },
  ];
}

function nameBeside(log: LogDocument, other: LogDocument): string {
  if (realFileOf(other) !== realFileOf(log)) return realFileOf(other);
  return isPasted(other) ? other.node : `line ${lineInFile(other, 0) + 1}`;
}

/** Other text has no entries, so it needs no caption. */
function skippedIn(file: string, whole: FolderAnalysis): readonly Caption[] {
  // Most logs skip nothing, and may be long.
  if (whole.files.some((each) => each.file === file && each.kind === "log" && !each.cut)) return [];
  return [...(accountsOf(whole, file).get(file) ?? [])].flatMap(([outcome, tally]) => {
    if (outcome === "otherText") return [];
    const sentences = formatSkippedLines(
      [[file, new Map([[outcome, tally]])]],
      () => "such as here",
    );
    return sentences.map((text) => ({ text, line: tally.line - 1, isStatus: true }));
  });
}

/** The file has the vote as an address at the end of its line, which a narrow editor cuts off. */
function voteOf(document: StorageDocument, view: FolderView): readonly Caption[] {
  if (document.storage === undefined) return [];
  const { votedFor } = document.storage;
  const vote = votedFor === null ? "has no vote saved" : `voted for ${addressText(view, votedFor)}`;
  return [{ text: `${nodeNameOfFile(view, document) ?? ""} ${vote}`.trim(), isStatus: true }];
}

/** The line at the end of a replicated log. */
export interface LogFooter {
  readonly node: string;
  readonly status: string;
}

/**
 * A narrow editor has room for one fact: that the log differs, that it is behind, that other logs lack its last
 * entry, how far it is committed, or with which logs it agrees.
 */
export function logFooterOf(file: string, whole: FolderAnalysis): LogFooter | null {
  const logs = logsInFile(file, whole);
  return logs[0] !== undefined && hasOwnFooter(logs) ? footerOf(logs[0]) : null;
}

function footerOf(shown: CheckedLog, formatCount: (count: number) => string = String): LogFooter {
  const { log, analysis } = shown;
  const states = committed(log, analysis);
  const differing = analysis.fields.firstDifferences.get(log.file);
  const [status] = [
    ...states.filter(isDifference),
    ...(differing === undefined ? [] : [{ text: `${entryMarks.differs} differs at ${differing}` }]),
    ...behind(log, analysis, formatCount),
    ...copies(log, analysis),
    // Another program's files seldom show a commit, so the comparison is the news.
    ...(log.shape.isForeign ? [] : states),
  ];
  return {
    node: formatNodeOfFile(analysis.view, log),
    status: status?.text ?? comparisonText(shown),
  };
}

function isDifference({ text }: Caption): boolean {
  return text.startsWith(entryMarks.differs);
}

function comparisonText({ log, analysis: { comparison, view }, possibleRun }: CheckedLog): string {
  const { shape } = log;
  const others = comparison.logs.filter((other) => other !== log);
  if (others.length === 0) return possibleRun ? "cluster unknown" : "checked alone";
  if (!shape.isWhole) return `not compared from line ${lineInFile(log, shape.entries.length) + 1}`;
  const end = endIndexOf(shape);
  const same = others.filter(
    (other) => other.shape.firstIndex < end && commonPrefixEnd(log, other) >= end,
  );
  if (same.length === 0) return "not fully compared";
  const nodes = formatLimitedList(same.map((other) => formatNodeOfFile(view, other)));
  const from = Math.max(...same.map((other) => other.shape.firstIndex));
  const range = from > shape.firstIndex ? ` from entry ${from}` : "";
  // Another program's entries may have further fields, which are ignored.
  return `${shape.isForeign ? "same terms and commands" : "same"} on ${nodes}${range}`;
}

function committed(log: LogDocument, analysis: FolderAnalysis): readonly Caption[] {
  const { entries, firstIndex } = log.shape;
  if (entries.length === 0) return log.text === "" ? [{ text: "no entries" }] : [];
  const last = endIndexOf(log.shape) - 1;
  const edited = (analysis.walDifferences.get(log.file) ?? []).map(
    ({ deviation }) => firstIndex + (deviation?.line ?? 0),
  );
  const differing = [...edited, ...analysis.differences.keys()]
    .toSorted((one, other) => one - other)
    .find(
      (index) =>
        index >= firstIndex && index <= last && entryMarkOf(log, index, analysis) === "differs",
    );
  const known = analysis.commitment.known.get(log)?.index ?? -1;
  const upTo = Math.min(known, differing === undefined ? last : differing - 1);
  const { committed: sure, differs, open } = entryMarks;
  if (upTo === last && log.shape.isWhole) return [{ text: `${sure} committed` }];
  const words = upTo < firstIndex ? [] : [{ text: `${sure} ${upTo} committed` }];
  if (differing !== undefined) words.push({ text: `${differs} differs at ${differing}` });
  else if (upTo < last && unprovedMarkOf(analysis) === "open")
    words.push({ text: `${open} no proof of commit` });
  return words;
}

/** How many logs have the last entry, while it is open. Empty if all have it, or if one cannot be read that far. */
function copies(log: LogDocument, analysis: FolderAnalysis): readonly Caption[] {
  const last = endIndexOf(log.shape) - 1;
  const entry = entryOf(log.shape, last);
  if (entry === undefined || entryMarkOf(log, last, analysis) !== unprovedMarkOf(analysis))
    return [];
  const { logs } = analysis.comparison;
  const canCount = logs.every(
    (each) => showsEnd(each) && each.shape.isWhole && each.shape.firstIndex <= last,
  );
  const count = logs.filter(({ shape }) => isSameStoredEntry(entry, entryOf(shape, last))).length;
  if (!canCount || count === logs.length) return [];
  return [{ text: `entry ${last} in ${count} of ${logs.length} logs` }];
}

/**
 * A log is behind another one if it is the beginning of that one. Of several, the leader's counts, and
 * otherwise the one with most committed entries.
 */
function behind(
  log: LogDocument,
  analysis: FolderAnalysis,
  formatCount: (count: number) => string = String,
): readonly Caption[] {
  const end = endIndexOf(log.shape);
  const isAhead = (other: LogDocument) => {
    const last = endIndexOf(other.shape) - 1;
    return last >= end && commonPrefixEnd(log, other) >= end;
  };
  const committedOn = (other: LogDocument) => analysis.commitment.known.get(other)?.index ?? 0;
  const ledBy = (other: LogDocument) => lastTermLed(other, analysis.view);
  const [ahead] = analysis.comparison.logs
    .filter(isAhead)
    .toSorted(
      (one, other) =>
        ledBy(other) - ledBy(one) ||
        committedOn(other) - committedOn(one) ||
        endIndexOf(other.shape) - endIndexOf(one.shape),
    );
  if (ahead === undefined || !log.shape.isWhole || !showsEnd(log)) return [];
  const entries = endIndexOf(ahead.shape) - end;
  return [{ text: `${formatCount(entries)} behind ${formatNodeOfFile(analysis.view, ahead)}` }];
}

/** The term in which the output of a log's node ends as leader; 0 if it does not. */
function lastTermLed(log: LogDocument, { names, nodeOutputs }: FolderView): number {
  const name = names.get(addressOfFile(log));
  const lines = nodeOutputs.findLast(({ node }) => node === name)?.lines.lines;
  const last = lines?.findLast(({ role }) => role !== null);
  return last?.role === "leader" ? (last.term ?? 0) : 0;
}

function linksOf(log: LogDocument, view: FolderView): readonly Caption[] {
  const owner = nodeNameOfFile(view, log);
  const name = view.names.get(addressOfFile(log));
  const links = [
    { text: ".storage", file: view.storageOf.get(log.node)?.file },
    { text: ".state_machine", file: view.stateOf.get(log.node)?.file },
    name === undefined
      ? { text: "likely output", file: outputOf(likelyName(log, view), view) }
      : { text: "output", file: outputOf(name, view) },
  ].flatMap(({ text, file }) => (file === undefined ? [] : { text, file }));
  return owner === undefined ? links : [{ text: owner }, ...links];
}

/** The course's scripts number their nodes from 1, in the order of their ports. No file proves that. */
function likelyName(
  log: LogDocument,
  { logs, nodeOutputs, addresses }: FolderView,
): string | undefined {
  const names = new Set(nodeOutputs.map(({ node }) => node));
  const isNumbered =
    names.size === logs.length && logs.every((_, at) => names.has(`node${at + 1}`));
  const name = `node${logs.filter(({ node }) => node <= log.node).length}`;
  return isNumbered && !addresses.has(name) ? name : undefined;
}

/** Of `task2_node1.txt` and `task3_node1.txt`, the later task has written the log. */
function outputOf(name: string | undefined, { nodeOutputs }: FolderView): string | undefined {
  return nodeOutputs
    .filter(({ node }) => node === name)
    .map(({ file }) => file)
    .toSorted()
    .at(-1);
}
