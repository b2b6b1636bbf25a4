import { basename, join } from "node:path";
import { setTimeout as startTimer } from "node:timers";
import { setTimeout } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import {
  isNamedAsLog,
  parseRotatedLogName,
  type FileNotice,
} from "../../../sources/file-text/index.ts";
import {
  findLogsOfEarlierRuns,
  mayBeOfEarlierRun,
  type LabLog,
  type LogsBelow,
} from "../../../sources/other-logs/index.ts";
import type { LabFolder } from "../../../sources/node-files/index.ts";
import { readClosedLog, type LogReadBudget } from "./closed-log.ts";
import {
  FileVersions,
  listOtherProgramLogs,
  logsOfNodeFolders,
  maxLabFiles,
  mayBeOtherProgramLog,
} from "../../../sources/node-files/disk/index.ts";

// The folder may be /var/log, with thousands of files that grow all the time. So the editor reads only a part
// of it. The notice about the rest names these limits.

/** Together, at most this many bytes are read. That takes some seconds. */
const maxBytes = 200 * 1024 * 1024;
/** Together, at most this many statements are kept. They take about 200 MB of memory. */
const maxStatements = 500_000;
/**
 * The pause between two looks at the files is this many times the CPU time of a look, up to `maxPauseMillis`. The
 * time on the clock would also count a stall of the computer.
 */
const pauseFactor = 10;
/** In milliseconds. */
const maxPauseMillis = 10_000;

/** What `ClosedLogTracker` must know about the editor. */
export interface ClosedLogsHost {
  /** True if the file should not be opened now, because its program keeps changing it. */
  isBusy(file: string): Promise<boolean>;
  /** True if the lab has the text of this file already. */
  isOpen(file: string): boolean;
  /** True if the user has asked to check the folder. Then all of it is read. */
  isChecked(): boolean;
  /** Resolves when no log is waiting that is open in the editor. Such a log is read first. */
  idle(): Promise<void>;
  /** A log in the folder has changed, or the notice. */
  changed(): void;
  failed(error: unknown): void;
}

/** The last look at a file. */
interface ScannedFile {
  readonly kind: "log" | "tooLong" | "notOfRaft";
  readonly bytes: number;
  readonly statements: number;
  readonly notice?: FileNotice | null;
  /** True if the file seems to be a log, but too little of it is understood. */
  readonly isSkipped?: boolean;
  /** True if the skipped file is of a supported program. */
  readonly isSupported?: boolean;
}

/**
 * Follows the logs of other programs in a folder that are not open in the editor. They are read only while
 * there is a log to compare them with.
 */
export class ClosedLogTracker {
  readonly #path: string;
  readonly #folder: LabFolder;
  readonly #settleMillis: number;
  readonly #host: ClosedLogsHost;
  /** The name of the log with which the others are compared; null if there is none. */
  #compared: string | null = null;
  readonly #scannedFiles = new Map<string, ScannedFile>();
  readonly #versions: FileVersions;
  /** The files that must be read again. */
  readonly #changed = new Set<string>();
  /** The files that were not looked at, because there are too many. */
  readonly #unseen = new Set<string>();
  /** The last notices, as text. */
  #reportedNoticesKey = "[null,[]]";
  #isListed = false;
  #timer: NodeJS.Timeout | undefined;
  /** When the timer ends, by `performance.now()`. */
  #due = 0;
  #work: Promise<void> | undefined;
  #pause = 0;

  /**
   * `folder` gets the logs that were read. After `settleMillis` milliseconds, half a line at the end of a file
   * counts.
   */
  constructor(path: string, folder: LabFolder, settleMillis: number, host: ClosedLogsHost) {
    this.#path = path;
    this.#folder = folder;
    this.#settleMillis = settleMillis;
    this.#host = host;
    this.#versions = new FileVersions(path);
  }

  /** From now on the logs are compared with this one. Null: they are not needed, and are forgotten. */
  compareWith(file: string | null): void {
    const before = this.#compared;
    this.#compared = file;
    if (file === null && before !== null) this.#reset();
    if (file !== null && before === null) this.#scheduleRefresh(0);
  }

  /** True if this file is read here when it is not open. */
  follows(file: string): boolean {
    const isLog = this.#folder.logsBelow.has(file) || mayBeOtherProgramLog(basename(file));
    return this.#compared !== null && isLog;
  }

  /** Follows these logs in the folders below, in place of the earlier ones. */
  setLogsBelow(logs: LogsBelow): void {
    const before = this.#folder.logsBelow;
    if (isDeepStrictEqual(logs, before)) return;
    const gone = [...before.keys()].filter((file) => !logs.has(file));
    for (const file of gone) this.#scannedFiles.delete(file);
    for (const file of gone) this.#changed.delete(file);
    this.#folder.logsBelow = logs;
    this.#applyResults([], gone);
    for (const file of logs.keys()) if (!before.has(file)) this.changedOnDisk(file);
    this.#host.changed();
  }

  changedOnDisk(file: string): void {
    if (!this.follows(file)) return;
    this.#changed.add(file);
    this.#scheduleRefresh(this.#pause);
  }

  /** Finds the changes that the editor has not reported. */
  async poll(): Promise<void> {
    if (this.#compared === null || this.#work !== undefined) return;
    for (const file of await this.#scan()) this.changedOnDisk(file);
  }

  /** Reads all logs again. */
  reloadAll(): void {
    this.#isListed = false;
    if (this.#compared !== null) this.#scheduleRefresh(0);
  }

  /** Resolves when all logs were read. Waits a short time for a log that is being written. */
  async ready(): Promise<void> {
    for (let turn = 0; turn < 2; turn++) {
      await this.#work;
      await this.#run();
      // The logs in the folders below are found only after those in the folder itself.
      if ([...this.#changed].some((file) => file.includes("/"))) await this.#run();
      if (this.#changed.size === 0) return;
      await setTimeout(this.#settleMillis);
    }
    await this.#run();
  }

  /** Names the logs that are not compared; null if all are, or if the folder has no other log about Raft. */
  get notice(): FileNotice | null {
    const scannedFiles = [...this.#scannedFiles].filter(([file]) => !this.#host.isOpen(file));
    if (scannedFiles.every(([, { kind }]) => kind === "notOfRaft")) return null;
    const logs = scannedFiles
      .flatMap(([file, { kind }]) => (kind === "tooLong" ? file : []))
      .toSorted();
    const unseen = this.#unseen.size;
    return logs.length + unseen === 0 ? null : { kind: "notCompared", logs, unseen };
  }

  /** The logs that were read only in part, or were left out. Mere remarks come only if the user has asked. */
  get notices(): readonly (readonly [file: string, notice: FileNotice])[] {
    return [...this.#scannedFiles].flatMap(([file, { notice }]) => {
      if (notice == null || this.#host.isOpen(file)) return [];
      const isHarmless = notice.kind === "utf16" || notice.kind === "earlierRun";
      return isHarmless && !this.#host.isChecked() ? [] : [[file, notice] as const];
    });
  }

  get skipped(): readonly string[] {
    const scannedFiles = [...this.#scannedFiles].filter(([file]) => !this.#host.isOpen(file));
    return scannedFiles
      .flatMap(([file, { isSkipped }]) => (isSkipped === true ? file : []))
      .toSorted();
  }

  /** True if files were skipped, and all are of supported programs. */
  get skipsOnlySupported(): boolean {
    const isSupported = (file: string) => this.#scannedFiles.get(file)?.isSupported === true;
    return this.skipped.length > 0 && this.skipped.every(isSupported);
  }

  close(): void {
    this.#compared = null;
    clearTimeout(this.#timer);
  }

  #reset(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const gone = [...this.#scannedFiles.keys(), ...this.#changed];
    for (const each of [this.#scannedFiles, this.#changed, this.#unseen]) each.clear();
    this.#isListed = false;
    this.#applyResults([], gone);
  }

  #applyResults(read: readonly LabLog[], gone: readonly string[]): void {
    const known = new Set(this.#folder.files);
    const logs = read.filter(({ file }) => !this.#host.isOpen(file));
    const forgotten = gone.filter((file) => known.has(file) && !this.#host.isOpen(file));
    const noticesKey = JSON.stringify([this.notice, this.notices]);
    if (logs.length + forgotten.length === 0 && noticesKey === this.#reportedNoticesKey) return;
    this.#reportedNoticesKey = noticesKey;
    for (const log of logs) this.#folder.put(log);
    for (const file of forgotten) this.#folder.delete(file);
    this.#host.changed();
  }

  /** Looks at the files after `delay` milliseconds, or earlier if that was asked before. */
  #scheduleRefresh(delay: number): void {
    const due = performance.now() + delay;
    if (this.#timer !== undefined && this.#due <= due) return;
    clearTimeout(this.#timer);
    this.#due = due;
    this.#timer = startTimer(() => {
      this.#timer = undefined;
      void this.#run();
    }, delay).unref();
  }

  #run(): Promise<void> {
    this.#work ??= this.#refresh()
      .catch((error: unknown) => this.#host.failed(error))
      .finally(() => {
        this.#work = undefined;
        if (this.#compared === null) return;
        if (!this.#isListed) this.#scheduleRefresh(0);
        else if (this.#changed.size > 0)
          this.#scheduleRefresh(Math.max(this.#pause, this.#settleMillis));
      });
    return this.#work;
  }

  async #refresh(): Promise<void> {
    const began = process.cpuUsage();
    await this.#host.idle();
    const isWhole = !this.#isListed;
    if (isWhole) await this.#list();
    for (const file of await this.#scan()) this.#changed.add(file);
    const read: LabLog[] = [];
    const gone: string[] = [];
    const changed = [...this.#changed];
    this.#changed.clear();
    for (const file of changed) {
      if (this.#host.isOpen(file)) this.#scannedFiles.delete(file);
      else {
        const document = await this.#read(file, read);
        if (document === null) gone.push(file);
        else if (document !== "unfinished") read.push(document);
      }
      if (this.#compared === null) return;
    }
    const { user, system } = process.cpuUsage(began);
    this.#pause = Math.min(((user + system) / 1000) * pauseFactor, maxPauseMillis);
    this.#applyResults(read, gone);
    if (isWhole && this.#host.isChecked()) await this.#searchBelow();
  }

  async #scan(): Promise<readonly string[]> {
    const isFollowed = (file: string) => !this.#unseen.has(file) && !this.#host.isOpen(file);
    const changed = await this.#versions.scan((names) =>
      [
        ...this.#scannedFiles.keys(),
        ...this.#changed,
        ...names.filter(mayBeOtherProgramLog),
      ].filter(isFollowed),
    );
    return changed.filter(isFollowed);
  }

  async #list(): Promise<void> {
    this.#isListed = true;
    this.#unseen.clear();
    // If the folder cannot be read, that was already reported when the files of nodes were listed.
    const names = await listOtherProgramLogs(this.#path).catch(() => []);
    const like = shapeOf(this.#compared ?? "");
    // If not all can be read, the logs with similar names matter most, and then the newest parts of logs.
    const rank = (name: string) => {
      if (shapeOf(name) === like) return 0;
      return isNamedAsLog(name) ? (parseRotatedLogName(name).mark === "" ? 1 : 2) : 3;
    };
    const inOrder = names.toSorted((one, other) => rank(one) - rank(other));
    const known = [...this.#folder.logsBelow.keys(), ...this.#scannedFiles.keys()];
    for (const file of [...inOrder, ...known]) this.#changed.add(file);
  }

  /** The user has asked, so this search has no limit. A folder with logs of its own needs none. */
  async #searchBelow(): Promise<void> {
    if (this.#folder.checked.some((file) => !file.includes("/"))) return;
    const { forms, isOneCluster } = this.#folder;
    const logs = await logsOfNodeFolders(this.#path, { forms, isOneCluster }, true);
    if (logs.size > 0) this.setLogsBelow(logs);
  }

  /**
   * Reads one file. Returns null if it is no log about Raft, or if the editor cannot read it. `justRead` are the
   * logs that the folder does not have yet.
   */
  async #read(file: string, justRead: readonly LabLog[]): Promise<LabLog | "unfinished" | null> {
    // Such a file may be a node's state, which its program replaces.
    const mayBeState =
      this.#scannedFiles.get(file)?.kind === "notOfRaft" && !isNamedAsLog(basename(file));
    if (mayBeState && (await this.#host.isBusy(file))) {
      this.#changed.add(file);
      return "unfinished";
    }
    const room = this.#budgetFor(file);
    this.#unseen.delete(file);
    if (room === null) {
      this.#unseen.add(file);
      return null;
    }
    const { forms } = this.#folder;
    const rest = () => this.#host.idle();
    const options = {
      forms,
      room,
      settleMillis: this.#settleMillis,
      readsOn: this.#host.isChecked(),
      rest,
    };
    const found = await readClosedLog(join(this.#path, file), options);
    if (found.kind === "unfinished") {
      this.#changed.add(file);
      return "unfinished";
    }
    this.#scannedFiles.delete(file);
    if (found.kind === "missing") return null;
    const { kind, bytes } = found;
    if (kind === "notUnderstood") {
      const { notice, isSupported } = found;
      this.#scannedFiles.set(file, {
        kind: "notOfRaft",
        bytes,
        statements: 0,
        notice,
        isSkipped: true,
        isSupported,
      });
      return null;
    }
    if (kind !== "log") {
      const isSkipped = kind === "notOfRaft" && isNamedAsLog(basename(file));
      this.#scannedFiles.set(file, { kind, bytes, statements: 0, isSkipped });
      return null;
    }
    const document = { ...found.document, file };
    const others = () => this.#folder.view().labLogs.filter((log) => log.file !== file);
    const isOfRun =
      !mayBeOfEarlierRun(document) ||
      !findLogsOfEarlierRuns([...others(), ...justRead, document]).has(document);
    const statements = isOfRun ? document.statements.length : 0;
    const notice: FileNotice | null = isOfRun ? found.notice : { kind: "earlierRun" };
    this.#scannedFiles.set(file, {
      kind: isOfRun ? "log" : "notOfRaft",
      bytes,
      statements,
      notice,
    });
    return isOfRun ? document : null;
  }

  /** How much of a file can still be read; null if nothing. */
  #budgetFor(file: string): LogReadBudget | null {
    const others = [...this.#scannedFiles].flatMap(([name, look]) => (name === file ? [] : look));
    const bytes = others.reduce((left, look) => left - look.bytes, maxBytes);
    const statements = others.reduce((left, look) => left - look.statements, maxStatements);
    return others.length >= maxLabFiles || bytes <= 0 ? null : { bytes, statements };
  }
}

/** The name with all numbers alike: the logs of several nodes often differ only in a number. */
function shapeOf(name: string): string {
  return name.replaceAll(/\d+/g, "0");
}
