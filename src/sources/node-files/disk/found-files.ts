import { basename } from "node:path";
import {
  findLogsOfEarlierRuns,
  isLogOfRaft,
  isOfSupportedProgram,
  type InputDoubt,
  type LabLog,
  type LineForm,
} from "../../other-logs/index.ts";
import {
  isNamedAsLog,
  type UndecodedBytes,
  type FileNotice,
  type OmittedFile,
} from "../../file-text/index.ts";
import { inputDoubtsIn, withInputDoubts } from "./input-doubts.ts";
import { LabFolder } from "../index.ts";
import {
  heapBytesOfEntries,
  type ReadLimits,
  type WithLineBudget,
  type LogReadResult,
} from "../../other-logs/node/index.ts";
import type { FoundLinesFile } from "./lines-file.ts";
import type { NodeWal } from "../../live/written/index.ts";

/** Files that are checked together, and all that the user must know about reading them. */
export class FoundFiles {
  /** The texts of the files that our own nodes, or those of raftos, have written; by file name. */
  readonly texts = new Map<string, string>();
  /** The paths of those among them that the user named. */
  readonly paths = new Map<string, string>();
  /** The wals beside them, by the stem of their names. */
  wals: ReadonlyMap<string, NodeWal> = new Map();
  /** The names of the wals that are damaged, too large, or of another cluster. */
  readonly unusedWals: string[] = [];
  /** About how much of the heap it takes to check the logs of entries, by file. */
  readonly heapBytes = new Map<string, number>();
  /** The texts of the logs of entries that have any other name, by path. */
  readonly entryLogs = new Map<string, string>();
  /** The bytes that are no UTF-8, for those of the texts above that have any. */
  readonly undecoded = new Map<string, readonly UndecodedBytes[]>();
  /** What other programs have printed. */
  logs: LabLog[] = [];
  /** The files that were not read, or only in part. */
  readonly notices: OmittedFile[] = [];
  skipped: SkippedFile[] = [];
  /** The files whose entries were found, but are not checked. */
  readonly uncompared: UncomparedFile[] = [];
  /** True if the user has said that all logs of entries are of one cluster. */
  isOneCluster = false;
  /** The Markdown files. One may quote a log, but it is read only if the user names it. */
  readonly documents: string[] = [];
  /** The archives in the folder. Each is read as a folder of its own. */
  readonly archives: string[] = [];
  /** The path from the folder that the user named to the one from which the files are named. */
  readonly below: string;
  /** The `raft-lines.json` with which the logs were read. */
  readonly lines: FoundLinesFile | null;

  constructor(below: string, lines: FoundLinesFile | null) {
    this.below = below;
    this.lines = lines;
  }

  /** Makes a folder of the files, which checks them. */
  toLab(): LabFolder {
    const lab = new LabFolder();
    lab.forms = this.lines?.forms ?? [];
    lab.isOneCluster = this.isOneCluster;
    lab.setWals(this.wals);
    for (const [name, text] of this.texts) lab.set(name, text, undefined, this.undecoded.get(name));
    for (const [path, text] of this.entryLogs)
      lab.set(path, text, "entriesOnly", this.undecoded.get(path));
    for (const log of this.logs) lab.put(log);
    return lab;
  }
}

export interface UncomparedFile {
  readonly file: string;
  /** A line with an entry among other output. Without it, the file's name is the reason, as with `n1.log.bak`. */
  readonly line?: number;
}

/** A file that seems to be a log, but in which too little about Raft is understood. */
export interface SkippedFile {
  readonly file: string;
  /** The number of its lines that seem to be about Raft. */
  readonly missed: number;
  /** True if the file is of a supported program. Then its wording is known, but it has none of the lines that we need. */
  readonly isSupported: boolean;
  /** True if the file is binary, or a table or JSON with terms. It may hold stored entries, so `teach` cannot help. */
  readonly mayBeStored?: boolean;
}

export interface FindOptions extends ReadLimits {
  /** True if only printed logs are wanted. The output of our own nodes is then read as one of them. */
  readonly onlyLogs?: boolean;
  /** True if all logs of entries in a folder are of one cluster, whatever their names. */
  readonly isOneCluster?: boolean;
  /** The taught forms, if the caller knows them. The editor looks for them up to the top of its workspace. */
  readonly forms?: readonly LineForm[];
  readonly signal?: AbortSignal | undefined;
  /** Called with the share of the node files that are read, from 0 to 1. */
  readonly progress?: ((share: number) => void) | undefined;
}

export type Search = WithLineBudget<FindOptions>;

export function take(
  found: FoundFiles,
  file: string,
  read: LogReadResult | null,
  isWanted: boolean,
  mayBeStored = false,
): void {
  const log = read && { ...read.document, file };
  const isLog = log !== null && isUnderstood(log, isWanted);
  if (read?.notice?.kind === "empty") {
    if (isWanted || isNamedAsLog(basename(file)))
      found.notices.push({ name: file, notice: read.notice });
    return;
  }
  if (read?.notice != null && !isLog && refusals.has(read.notice.kind)) {
    found.notices.push({ name: file, notice: read.notice });
    return;
  }
  const isRemark = read?.notice?.kind === "utf16" || read?.notice?.kind === "longLines";
  if (read?.notice != null && (isLog || !isRemark)) {
    found.notices.push({ name: file, notice: read.notice });
  }
  if (isLog) found.logs.push(log);
  else if (
    isWanted ||
    log !== null ||
    isNamedAsLog(basename(file)) ||
    (mayBeStored && /\.(?:jsonl?|ndjson|[ct]sv)$/i.test(file))
  ) {
    const isSupported = log !== null && isOfSupportedProgram(log);
    found.skipped.push({
      file,
      missed: log?.counts?.missed ?? 0,
      isSupported,
      ...(mayBeStored && { mayBeStored }),
    });
  }
}

/** A file with such a notice may have lines about Raft, so it is not listed among those that have none. */
const refusals: ReadonlySet<FileNotice["kind"]> = new Set([
  "tooManyLines",
  "export",
  "largeExport",
  "unknownColumns",
  "missingText",
  "unlabelled",
  "openQuote",
  "looseLines",
  "several",
]);

/** `isWanted` is true if one understood line is enough. */
export function isUnderstood(log: LabLog, isWanted: boolean): boolean {
  return isLogOfRaft(log) || (isWanted && log.statements.length > 0);
}

/** If the logs of entries do not fit with this one, none of them is checked, and the reading ends. */
export function fitsInHeap(
  found: FoundFiles,
  name: string,
  text: string,
  { budget }: Search,
  hasWal = false,
): boolean {
  if (budget.isExceeded) return false;
  found.heapBytes.set(name, heapBytesOfEntries(text, hasWal));
  budget.require([...found.heapBytes.values()].reduce((sum, bytes) => sum + bytes));
  if (!budget.isExceeded) return true;
  found.texts.clear();
  found.entryLogs.clear();
  found.notices.push({ name, notice: { kind: "tooManyEntries" } });
  return false;
}

export function addRemarks(
  found: FoundFiles,
  { below, notices, skipped, uncompared }: FoundFiles,
): void {
  found.uncompared.push(
    ...uncompared.map((each) => ({ ...each, file: pathBelow(below, each.file) })),
  );
  found.notices.push(...notices.map((each) => ({ ...each, name: pathBelow(below, each.name) })));
  found.skipped.push(...skipped.map((each) => ({ ...each, file: pathBelow(below, each.file) })));
}

export function addArchiveNotices(
  found: FoundFiles,
  archives: readonly string[],
  why: "beside" | "several",
): void {
  for (const name of archives) found.notices.push({ name, notice: { kind: "archive", why } });
}

/** Gives the logs their doubts. `above` has those about the archive that holds them. */
export function finished(
  found: FoundFiles,
  { budget }: Search,
  above: readonly InputDoubt[] = [],
): FoundFiles {
  // A part of a cluster's logs would give false ends and gaps. So past the limit, none of them is checked.
  if (budget.isExceeded) found.logs = [];
  const doubts = [...above, ...inputDoubtsIn(found)];
  found.logs = found.logs.map((log) => withInputDoubts(log, doubts));
  return found;
}

export function withoutEarlierRuns(found: FoundFiles): FoundFiles {
  const earlier = findLogsOfEarlierRuns(found.logs);
  found.logs = found.logs.filter((log) => !earlier.has(log));
  for (const { file } of earlier)
    found.notices.push({ name: file, notice: { kind: "earlierRun" } });
  return found;
}

/** The path of a named archive stays as the user wrote it. */
export function pathBelow(below: string, name: string): string {
  return [below, name].filter((part) => part !== "").join("/");
}

export function logsFromAbove({ below, logs }: FoundFiles): LabLog[] {
  return logs.map((log) => ({ ...log, file: pathBelow(below, log.file) }));
}
