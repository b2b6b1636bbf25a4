import { countWhile, getOrInsert, grouped } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { logPartOf } from "../../text/index.ts";
import { isAboutWriter, type Statement } from "../lines/statement.ts";
import { moment } from "../lines/times.ts";
import { Linked } from "./apart.ts";
import type { LabLog } from "./document.ts";
import {
  hasTerm,
  lastFirstTerm,
  lastStateOf,
  needsLeader,
  printedTerm,
  termsAcross,
  type LastState,
} from "./terms-across.ts";
import { nodeInName } from "./writers.ts";

/** The files that are parts of one log, the oldest part first. */
export interface WholeLog {
  readonly files: readonly LabLog[];
  /** A file from which this log may go on, if the lines do not decide it. */
  readonly mayFollow: LabLog | undefined;
}

/**
 * Groups the files that are parts of one log. A name such as `server.log.1` does not prove it, because that may
 * also be the log of node 1, or that of an earlier run. So the lines of each part must go on from those of the
 * part before. Files with other names are one log if their lines leave no doubt.
 */
export function wholeLogs(logs: readonly LabLog[]): readonly WholeLog[] {
  const known = new Map<LabLog, Edges>();
  const edges = (log: LabLog) => getOrInsert(known, log, () => edgesOf(log));
  const [before, chains] = [new Map<LabLog, LabLog>(), new Linked()];
  const continued = new Set<LabLog>();
  const link = (older: LabLog, newer: LabLog) => {
    before.set(newer, older);
    continued.add(older);
    chains.link(older.file, newer.file);
  };
  for (const parts of grouped(logs, ({ file }) => logPartOf(file).whole).values()) {
    let older: LabLog | undefined;
    for (const part of oldestFirst(parts)) {
      if (older !== undefined && isNextPart(edges(older), edges(part))) link(older, part);
      older = part;
    }
  }
  const byName = logs.toSorted((one, other) => inNameOrder(one.file, other.file));
  let byEnd: readonly Edges[] | undefined;
  const undecided = new Map<LabLog, LabLog>();
  for (const [at, newer] of byName.entries()) {
    if (before.has(newer) || logs.length < 2 || beginsRun(edges(newer))) continue;
    byEnd ??= inOrderOfEnds(logs.map(edges));
    const near = new Set([
      ...lastBefore(byName, at),
      ...byName.slice(at + 1, at + 1 + mostCompared),
      ...endedBefore(byEnd, edges(newer)),
    ]);
    const others = [...near]
      .filter((log) => !continued.has(log) && chains.of(log.file) !== chains.of(newer.file))
      .map(edges);
    const found = fileBefore(edges(newer), others);
    if (found?.isSure === true) link(found.log, newer);
    else if (found !== null) undecided.set(newer, found.log);
  }
  return logs
    .filter((log) => !continued.has(log))
    .map((newest) => {
      const files = [newest];
      for (let log = before.get(newest); log !== undefined; log = before.get(log)) files.push(log);
      return { files: files.toReversed(), mayFollow: undecided.get(files.at(-1) ?? newest) };
    });
}

/** A file is compared with so many files before its name, after its name, and before its time. */
const mostCompared = 50;

/** The items just before this place, the nearest one first. */
function lastBefore<Item>(items: readonly Item[], at: number): readonly Item[] {
  return items.slice(Math.max(0, at - mostCompared), at).toReversed();
}

function inOrderOfEnds(files: readonly Edges[]): readonly Edges[] {
  return files
    .filter(({ ended }) => ended !== null)
    .toSorted((one, other) => (one.ended ?? 0) - (other.ended ?? 0));
}

/** The files that have ended last when this one begins. */
function endedBefore(byEnd: readonly Edges[], { began }: Edges): readonly LabLog[] {
  if (began === null) return [];
  const count = countWhile(byEnd, ({ ended }) => (ended ?? 0) <= began + moment);
  return lastBefore(byEnd, count).map(({ log }) => log);
}

const inNameOrder = new Intl.Collator("en", { numeric: true }).compare;

/**
 * The older parts of a student's logs from which no newer part goes on. They are of an earlier run, whose `S1`
 * is another node. If there are only older parts, all count.
 */
export function ofEarlierRuns(logs: readonly LabLog[]): ReadonlySet<LabLog> {
  if (logs.every(mayBeOfEarlierRun) || !logs.some(mayBeOfEarlierRun)) return new Set();
  return new Set(
    wholeLogs(logs).flatMap(({ files }) => (files.every(mayBeOfEarlierRun) ? files : [])),
  );
}

export function mayBeOfEarlierRun(log: LabLog): boolean {
  // A date in front of the ending is often the time at which a run began.
  return logPartOf(log.file).mark !== "" && !/\.log$/i.test(log.file) && isOfStudent(log);
}

function oldestFirst(parts: readonly LabLog[]): readonly LabLog[] {
  const byName = parts.toSorted((one, other) => {
    const [first, second] = [logPartOf(one.file).mark, logPartOf(other.file).mark];
    if (first === "" || second === "") return second.length - first.length;
    // `logrotate` gives the oldest part the highest number.
    const areNumbers = /^\d{1,4}$/.test(first) && /^\d{1,4}$/.test(second);
    return inNameOrder(first, second) * (areNumbers ? -1 : 1);
  });
  // Other programs count upwards. Dates decide it.
  const began = (log: LabLog) => log.statements.find(hasTime)?.statement.time ?? 0;
  if (parts.some((log) => began(log) < firstWithYear)) return byName;
  return byName.toSorted((one, other) => began(one) - began(other));
}

/** Earlier times are those of lines without a year, or of a clock that starts at 0. */
const firstWithYear = Date.UTC(2002, 0);

/** How a file begins and ends. */
interface Edges {
  readonly log: LabLog;
  readonly isOfStudent: boolean;
  readonly began: Millis | null;
  readonly ended: Millis | null;
  /** The first lines, as far as they are surely of one run. */
  readonly opening: readonly Statement[];
  readonly last: LastState;
  /** The first and the last index that a node commits or applies; 0 if there is none. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly speakers: ReadonlySet<string>;
  readonly namesEachWriter: boolean;
  /** The node that the file's name has, and the only one that stands or votes in it; each may be null. */
  readonly named: string | null;
  readonly onlyVoter: string | null;
}

/** So many lines at the start of a file show whether it begins a run. */
const openingLines = 30;

function edgesOf(log: LabLog): Edges {
  const [speakers, voters] = [new Set<string>(), new Set<string>()];
  const lines: Statement[] = [];
  let [firstIndex, lastIndex] = [0, 0];
  for (const { statement } of log.statements) {
    const { said, group, ownTerm } = statement;
    const isOfEntry = said.kind === "commits" || said.kind === "applies";
    if (isOfEntry) [firstIndex, lastIndex] = [firstIndex || said.index, said.index];
    // Each region or queue has its own terms.
    const mayHaveTerm = group === "" && (!("index" in said) || ownTerm !== null);
    if (mayHaveTerm || (group === "" && lines.length === 0)) lines.push(statement);
    if (statement.node === null) continue;
    speakers.add(statement.node);
    if (isAboutWriter(said)) voters.add(statement.node);
  }
  const first = lines.slice(0, openingLines);
  const isLate = (printedTerm(first.find(hasTerm)) ?? 0) > lastFirstTerm;
  const end = first.findIndex((line) => {
    const isOfNextRun = isLate && hasTerm(line) && (printedTerm(line) ?? 0) <= lastFirstTerm;
    return isOfNextRun || line.said.kind === "testBegins";
  });
  const [voter = null] = voters;
  return {
    log,
    isOfStudent: isOfStudent(log),
    began: log.statements.find(hasTime)?.statement.time ?? null,
    ended: log.statements.findLast(hasTime)?.statement.time ?? null,
    opening: end === -1 ? first : first.slice(0, end),
    last: lastStateOf(lines),
    firstIndex,
    lastIndex,
    speakers,
    namesEachWriter: log.statements.every(({ statement }) => statement.node !== null),
    named: nodeInName(log.file),
    onlyVoter: voters.size === 1 ? voter : null,
  };
}

/** A cluster may print nothing for so long while it has no leader. */
const longestSilence: Millis = 10_000;
/** Two clocks without a date may be those of different days or runs, unless they are this close. */
const shortPause: Millis = 60_000;

/** The time between two files; null if their clocks cannot be compared. */
function pauseBetween({ ended }: Edges, { began }: Edges): Millis | null {
  if (ended === null || began === null) return null;
  const areDated = Math.min(ended, began) >= firstWithYear;
  return areDated || began - ended <= shortPause ? began - ended : null;
}

function shareNode(one: Edges, other: Edges): boolean {
  return [...one.speakers].some((node) => other.speakers.has(node));
}

/** True if a file goes on from the one that its name calls the part before. */
function isNextPart(older: Edges, newer: Edges): boolean {
  const pause = pauseBetween(older, newer);
  const isDated = (newer.began ?? 0) >= firstWithYear;
  if (isDated && (pause ?? 0) < 0) return false;
  // Several nodes may write into one file, and each part may have lines of other nodes.
  const sizes = [older.speakers.size, newer.speakers.size];
  const areOfOthers = !sizes.includes(0) && !shareNode(older, newer);
  const isByDate = isDated && logPartOf(older.log.file).mark.length > 4;
  // A line without a name would be given to the node of the part before.
  const isShared = sizes.some((size) => size > 1) || (isByDate && newer.namesEachWriter);
  if (areOfOthers && !isShared) return false;
  if (!older.isOfStudent && !newer.isOfStudent && !areOfOthers) return true;
  if (mayBeginQuietly(older, newer) && (older.isOfStudent || newer.isOfStudent)) return false;
  const terms = termsAcross(older.last, newer.opening);
  if (terms === "unknown") {
    if (!older.isOfStudent && !newer.isOfStudent) return true;
    const isSoon = pause !== null && pause + moment >= 0 && pause <= longestSilence;
    return isSoon && (newer.began ?? 0) >= 2 * moment && !beginsRun(newer);
  }
  return terms === "goOn" || (terms === "rise" && firstTermOf(newer) > 1);
}

/**
 * A follower may print nothing about the first election. Then each of its runs begins while a leader is at work,
 * and nothing but a close clock or entries that go on can show that it is the old one.
 */
function mayBeginQuietly(older: Edges, newer: Edges): boolean {
  if (firstTermOf(newer) > lastFirstTerm) return false;
  const [first] = newer.opening;
  if (first === undefined || !needsLeader.has(first.said.kind)) return false;
  const pause = pauseBetween(older, newer);
  if (pause !== null && (pause > longestSilence || pause + moment < 0)) return true;
  const isAtOnce = pause !== null && pause <= moment && firstTermOf(newer) > 0;
  if (newer.firstIndex === 1 && older.lastIndex > 0 && !isAtOnce) return true;
  return pause === null && first.said.kind === "knowsLeader" && newer.firstIndex <= 1;
}

function firstTermOf({ opening }: Edges): number {
  return printedTerm(opening.find(hasTerm)) ?? 0;
}

/** True if the file begins as a run does. Then it need not be compared with other files. */
function beginsRun({ opening: [first] }: Edges): boolean {
  if (first === undefined) return true;
  const term = printedTerm(first);
  return first.said.kind === "starts"
    ? term === null || term <= 1
    : term === 0 || (term === 1 && first.said.kind === "stands");
}

/** The file from which a file goes on, whatever their names. `others` has the likeliest names first. */
function fileBefore(
  newer: Edges,
  others: readonly Edges[],
): { readonly log: LabLog; readonly isSure: boolean } | null {
  const possible = others.filter((older) => mayPrecede(older, newer));
  const distance = (older: Edges) => Math.abs(pauseBetween(older, newer) ?? Infinity);
  const [nearest] = possible
    .filter((older) => distance(older) < Infinity)
    .toSorted((one, other) => distance(one) - distance(other));
  let likely: LabLog | null = null;
  for (const older of nearest === undefined ? possible : [nearest]) {
    const evidence = evidenceOfContinuation(older, newer);
    if (evidence === "sure") return { log: older.log, isSure: true };
    if (evidence === "likely") likely ??= older.log;
  }
  return likely && { log: likely, isSure: false };
}

/** A follower may have committed this many entries fewer than its leader. */
const entriesBehind = 20;

function evidenceOfContinuation(older: Edges, newer: Edges): "sure" | "likely" | "none" {
  const terms = termsAcross(older.last, newer.opening);
  if (terms === "beginAgain" || mayBeginQuietly(older, newer)) return "none";
  const [pause, first] = [pauseBetween(older, newer), firstTermOf(newer)];
  const beginsMidway = terms === "goOn" || first > lastFirstTerm;
  if (pause === null) {
    const termsJoin = first > 0 && older.last.term > 0 && first <= older.last.term + 1;
    const entriesJoin =
      newer.firstIndex > 1 &&
      older.lastIndex > 0 &&
      Math.abs(newer.firstIndex - older.lastIndex) <= entriesBehind;
    if (entriesJoin && newer.firstIndex > entriesBehind) return "sure";
    if (!beginsMidway) return "none";
    return termsJoin || (entriesJoin && terms === "goOn") ? "sure" : "likely";
  }
  if (beginsMidway) return first > 0 || pause <= shortPause ? "sure" : "likely";
  // A clock that counts from the start of its program shows about the same times in each run.
  if (pause > moment || (newer.began ?? 0) < 2 * moment) return "none";
  return newer.opening[0]?.said.kind === "stands" && first === 0 ? "likely" : "sure";
}

function mayPrecede(older: Edges, newer: Edges): boolean {
  const differ = (one: string | null, other: string | null) => one !== other && !!one && !!other;
  // The logs of two nodes speak about each other.
  const areOfTwoNodes =
    differ(older.named, newer.named) ||
    (differ(older.onlyVoter, newer.onlyVoter) && older.speakers.size + newer.speakers.size < 4);
  const isNewestFirst = ({ began, ended, isOfStudent: mayRestart }: Edges) =>
    !mayRestart && (began ?? 0) > (ended ?? 0);
  return (
    older.isOfStudent === newer.isOfStudent &&
    (pauseBetween(older, newer) ?? 0) + moment >= 0 &&
    !isNewestFirst(older) &&
    !isNewestFirst(newer) &&
    !areOfTwoNodes &&
    shareNode(older, newer)
  );
}

function hasTime({ statement }: LabLog["statements"][number]): boolean {
  return statement.time !== null;
}

/** True if a student's program printed most of the lines that are understood. */
export function isOfStudent({ statements }: LabLog): boolean {
  return statements.filter(({ statement }) => statement.isOfStudent).length * 2 > statements.length;
}
