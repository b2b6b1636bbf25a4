import { citeRule } from "../../../rules/index.ts";
import {
  explainedFact,
  fileKindOfName,
  groupLogs,
  isDotLog,
  possibleRuns,
  rangeInLine,
  runNamesIn,
  type LogGroup,
  type Problem,
} from "../../file-text/index.ts";
import { possiblyOneCluster } from "../../other-logs/index.ts";
import type { Document, LogDocument, PastedState } from "../documents/documents.ts";
import { shareEntry } from "../documents/shared-entries.ts";
import { isPasted, isUnplacedExcerpt, lineInFile, realFileOf } from "../documents/part-origin.ts";
import { sortIntoRounds, withLogOfState } from "../pastes/paste-rounds.ts";
import { splitIntoTwoRuns } from "./two-runs.ts";

/** The parts of a folder that are checked apart, because they may be of different clusters or runs. */
export interface FileGroups<Files> {
  /** The group that a report shows. It has all files that are no logs of entries. */
  readonly main: Files;
  readonly others: readonly Files[];
  /** The groups of which the input cannot tell whether they are of one run. */
  readonly possibleRuns: readonly PossibleRun[];
  /** They tell the user what was not compared, and where the groups of a possible run differ. */
  readonly notes: readonly Problem[];
  /** The logs and states that are parts of files with other text, by their `file`. */
  readonly parts: ReadonlyMap<string, LogDocument | PastedState>;
  /** True if an excerpt could not be compared with the other logs. */
  readonly hasUnplaced: boolean;
  /** The logs that are only assumed to be of one cluster. */
  readonly guessed: ReadonlySet<string>;
  /** The texts that lie beside a cluster's own files, and belong to no other file. They may be somebody's notes. */
  readonly bystanders: ReadonlySet<string>;
  /** The files that are no `.log`, and lie alone beside a cluster's logs. They may list only some of its entries. */
  readonly strays: ReadonlySet<string>;
}

/** Several groups of logs. Those of a paste are in its order. */
export type PossibleRun = readonly (readonly Document[])[];

interface Group extends LogGroup<LogDocument> {
  /** Set if its log is alone for another reason than its name. */
  readonly reason?: keyof typeof reasonTexts;
}

/** Logs that are known only by their text are grouped by their paths. All other files are of one cluster. */
export function groupFiles(files: readonly Document[]): FileGroups<readonly Document[]> {
  const ofEachFile = files.map(partsOf);
  const documents = ofEachFile.flat();
  const logs = documents.filter(isLog);
  // The order in which the editor has opened the files must not move a note.
  const ofFiles = logs
    .filter((log) => !isPasted(log))
    .toSorted((one, other) => (one.file < other.file ? -1 : 1));
  const pastes = ofEachFile.map((parts) => parts.filter(isLog)).filter((all) => all.some(isPasted));
  const ofRuns = pastes.flatMap((parts) =>
    Array.from(Map.groupBy(parts, ({ origin }) => origin?.run).values(), groupParts),
  );
  const byPath = groupDetected(ofFiles);
  const detected = byPath.flatMap(withoutUnrelated);
  const isAllDetected = detected.flatMap((group) => group.logs).length === ofFiles.length;
  const main = isAllDetected ? onlyLargest(detected) : undefined;
  const apart = [
    ...detected.filter((group) => group !== main),
    ...ofRuns.flat().filter((group) => group.logs.every(isPasted)),
  ];

  const apartLogs = new Set<Document>(apart.flatMap((group) => group.logs));
  const states = files.flatMap((file) =>
    file.kind === "log"
      ? (file.states ?? []).map((state) => withLogOfState(state, file.parts ?? []))
      : [],
  );
  const rest = documents.filter((each) => !apartLogs.has(each));
  const runs = splitIntoTwoRuns(rest);
  const declared = { logs: (runs?.main ?? rest).filter(isLog), isGuess: false };
  const candidates = [
    ...possibleRunsAmong(main === undefined ? [declared, ...detected] : detected, realFileOf),
    ...ofRuns.flatMap((groups) => possibleRunsAmong(groups, pathInPaste)),
  ];
  const undecided = candidates
    .map((run) => run.filter((group) => isPlacedAmong(group, run)).map((group) => group.logs))
    .filter((run) => run.length > 1);
  const compared = new Set(undecided.flat(2));
  const hasOwnFiles = ofFiles.some((log) => fileKindOfName(realFileOf(log)) === "log");
  const isOneText = (group: Group) => group.logs.length === 1 || group.logs.some(isPasted);
  // A further copy of a file's only log needs no note, because no advice would change its result.
  const isCopyOfOwnLog = (log: LogDocument) =>
    isPasted(log) &&
    log.origin?.name !== undefined &&
    ofFiles.some(
      ({ origin }) => origin?.file === log.origin?.file && origin?.name === log.origin?.name,
    );
  const placed = logs.length - apart.filter(({ reason }) => reason !== undefined).length;
  const notes = apart
    .filter((group) => group.logs.length < (group.reason === undefined ? placed : logs.length))
    .filter((group) => !group.logs.every((log) => compared.has(log) || isCopyOfOwnLog(log)))
    .flatMap((group) => noteAbout(group) ?? []);
  return {
    main: runs?.main ?? rest,
    others: [...(runs ? [runs.other] : []), ...apart.map((group) => group.logs), ...states],
    possibleRuns: [
      ...undecided,
      ...possiblyOneCluster(rest.filter((each) => each.kind === "labLog")),
    ],
    notes: [...(runs ? [runs.note] : []), ...notes],
    parts: new Map([...logs, ...states.flat()].filter(isPart).map((part) => [part.file, part])),
    hasUnplaced: candidates.some((run) => run.some((group) => !isPlacedAmong(group, run))),
    guessed: filesOf(apart.filter(({ isGuess }) => isGuess)),
    bystanders: filesOf(hasOwnFiles ? apart.filter(isOneText) : []),
    strays: filesOf(byPath.filter((group) => byPath.length > 1 && isStray(group))),
  };
}

function isLog(document: Document): document is LogDocument {
  return document.kind === "log";
}

function isPart(document: Document): document is LogDocument | PastedState {
  return "origin" in document;
}

function isStray({ logs }: Group): boolean {
  return logs.length === 1 && !logs.map(realFileOf).some(isDotLog);
}

/** A file's events keep its name, so each of its logs needs another one. */
function partsOf(file: Document): readonly Document[] {
  if (file.kind !== "log" || file.parts === undefined) return [file];
  const { parts, events } = file;
  if (events === undefined) return parts;
  return [
    ...parts.map((part) => ({ ...part, file: `${file.file}:${lineInFile(part, 0) + 1}` })),
    events,
  ];
}

function pathInPaste({ origin }: LogDocument): string {
  return origin?.name ?? "";
}

/** The logs of each round are grouped like the files of a folder. The file's own log is grouped with other files. */
function groupParts(parts: readonly LogDocument[]): readonly Group[] {
  const { rounds, redundant } = sortIntoRounds(parts);
  const groups = rounds.flatMap((round) => {
    const named = round.filter((log) => isPasted(log) && pathInPaste(log) !== "");
    const isOneCluster = named.some(({ isOfOneCluster }) => isOfOneCluster);
    const ofNames = groupNames([...new Set(named.map(pathInPaste))], isOneCluster).map((names) => {
      const logs = named.filter((log) => names.logs.includes(pathInPaste(log)));
      const isNameless = !isOneCluster && logs.some(({ origin }) => origin?.isNameless);
      return { logs, isGuess: names.isGuess || (isNameless && logs.length > 1) };
    });
    return [...round.filter((log) => !named.includes(log)).map(alone), ...ofNames];
  });
  return [
    ...groups.flatMap(withoutUnrelated),
    ...redundant.map((log): Group => ({ ...alone(log), reason: "otherCopy" })),
  ];
}

function groupNames(names: readonly string[], isOneCluster: boolean): readonly LogGroup<string>[] {
  if (isOneCluster) return [{ logs: names, isGuess: false }];
  const folderOf = (name: string) => name.split("/").slice(0, -1).join("/");
  const isDeclared = (name: string) => fileKindOfName(name.split("/").at(-1) ?? "") === "log";
  const declared = [...Map.groupBy(names.filter(isDeclared), folderOf).values()].filter(
    ({ length }) => length > 1,
  );
  const rest = names.filter((name) => !declared.some((group) => group.includes(name)));
  return [
    ...declared.map((logs) => ({ logs, isGuess: false })),
    ...groupLogs(rest, (name) => name),
  ];
}

/**
 * Leaves out the logs of the folder's own cluster: those that the user has declared, by a name, a language or a
 * command, and their sure neighbours.
 */
function groupDetected(all: readonly LogDocument[]): readonly Group[] {
  const declared = all.filter((log) => !isGroupedByPath(log));
  return groupLogs(all, realFileOf).flatMap((group) => {
    const logs = group.logs.filter(isGroupedByPath);
    if (!group.isGuess || logs.length === 0) return logs.length === group.logs.length ? group : [];
    // A single declared log would otherwise be compared with none.
    return declared.length === 1 ? group : { logs, isGuess: true };
  });
}

export function isGroupedByPath({ isDetected, isOfOneCluster }: LogDocument): boolean {
  return isDetected === true && isOfOneCluster !== true;
}

/** Only the user's names keep two groups from being compared. */
function possibleRunsAmong(
  groups: readonly Group[],
  pathOf: (log: LogDocument) => string,
): readonly (readonly Group[])[] {
  const own = groups.filter(({ logs, reason }) => logs.length > 0 && reason !== "otherCopy");
  if (own.length < 2) return [];
  const sharedNames = ({ logs }: Group) =>
    logs
      .map((log) => (log.isOfOneCluster === true ? [] : runNamesIn(pathOf(log))))
      .reduce((shared, names) => shared.filter((name) => names.includes(name)));
  return possibleRuns(own, sharedNames).filter((run) => run.length > 1);
}

/** Only a common entry shows where an excerpt without indexes stands in its log. */
function isPlacedAmong({ logs: [log], reason }: Group, run: readonly Group[]): boolean {
  const others = run.flatMap(({ logs }) => logs).filter((other) => other !== log);
  return reason !== "unplaced" || others.some((other) => log && shareEntry(log, other, false));
}

/** If the cluster or the first index of a log is in doubt, only a common entry keeps it with another log. */
function withoutUnrelated({ logs, isGuess }: Group): readonly Group[] {
  const areRelated = (log: LogDocument, other: LogDocument) =>
    !(isGuess || [log, other].some(isUnplacedExcerpt)) || shareEntry(log, other, isGuess);
  let groups: (readonly LogDocument[])[] = [];
  for (const log of logs) {
    const related = groups.filter((group) => group.some((other) => areRelated(log, other)));
    groups = [...groups.filter((group) => !related.includes(group)), [...related.flat(), log]];
  }
  return groups.map((group) => ({
    logs: logs.filter((log) => group.includes(log)),
    isGuess: isGuess && group.length > 1,
    ...(group.length === 1 && group.some(isUnplacedExcerpt) && { reason: "unplaced" }),
  }));
}

/** Reports and points never rest on a guess. */
function onlyLargest(groups: readonly Group[]): Group | undefined {
  const sizeOf = ({ logs, isGuess }: Group) => (isGuess ? 1 : logs.length);
  const [largest, second] = groups.toSorted((one, other) => sizeOf(other) - sizeOf(one));
  if (largest === undefined || largest.isGuess) return undefined;
  return second === undefined || sizeOf(second) < sizeOf(largest) ? largest : undefined;
}

function alone(log: LogDocument): Group {
  return { logs: [log], isGuess: false };
}

function filesOf(groups: readonly Group[]): ReadonlySet<string> {
  return new Set(groups.flatMap(({ logs }) => logs.map(({ file }) => file)));
}

const reasonTexts = {
  otherCopy: ["This log was checked alone, because another copy of its file counts."],
  unplaced: [
    "This log was checked alone, because it may be an excerpt, and its entries have no index.",
    'To compare logs in one file, paste each one whole, below a line such as "# node1.log".',
  ],
} as const;

function noteAbout({ logs: [log, ...others], reason }: Group): Problem | undefined {
  if (log === undefined || (isPasted(log) && others.length > 0)) return undefined;
  const [fact, advice] =
    reason !== undefined
      ? reasonTexts[reason]
      : [
          others.length === 0
            ? "This log was checked alone."
            : "This log was compared only with those that are named like it.",
          'If the logs in this folder are of one cluster, use the quick fix or "raft-lab check --one-cluster" to compare them all.',
        ];
  return {
    ...citeRule("files", "several-clusters"),
    severity: "information",
    certainty: "likely",
    at: { file: log.file, range: rangeInLine(0, 0, 0) },
    because: [],
    ...explainedFact(fact, advice),
  };
}
