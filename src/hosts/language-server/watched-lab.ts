import { setTimeout } from "node:timers/promises";
import {
  condenseInSteps,
  walStemsOf,
  type FolderAnalysis,
  type GivenKind,
  type LabFolder,
  type ProblemsByFile,
} from "../../sources/node-files/index.ts";
import { labFilesIn, type FoundLinesFile } from "../../sources/node-files/disk/index.ts";
import type { LabLog, LogsBelow } from "../../sources/other-logs/index.ts";
import { FolderWals } from "../../sources/live/written/index.ts";
import { TimeSlicer, runInTimeSlices } from "../../platform/index.ts";
import { ClosedLogTracker } from "./other-logs/closed-logs.ts";
import { DebouncedWork } from "./debounced-work.ts";
import { FileReader } from "./file-reader.ts";
import { FileScanner } from "./file-scanner.ts";
import { FolderChecker } from "./folder-checker.ts";
import { FolderWatcher } from "./folder-watcher.ts";
import type { LabTiming } from "./lab-timing.ts";
import type { DocumentSyncState, OpenDocument } from "./open-document.ts";
import { Poller } from "./poller.ts";
import { ProblemDebouncer } from "./problem-debouncer.ts";
import { ProblemReporter, type ProblemListener } from "./problem-reporter.ts";
import { QuietFiles } from "./quiet-files.ts";
import { withShortTexts } from "./other-logs/shown-problems.ts";

/** Finds the `raft-lines.json` that describes the log lines of a folder; null if there is none. */
export type LinesFileFinder = (path: string) => Promise<FoundLinesFile | null>;

export interface LabListener extends ProblemListener {
  /** Files were read. Their highlights are known, but their problems may still be held back. */
  highlightsChanged(): void;
  /** The folder's `raft-lines.json` was read. */
  learned(lines: FoundLinesFile): void;
  /** An open document without unsaved edits lags behind its file, and the editor has missed the change. */
  stale(file: string): void;
  failed(error: unknown): void;
}

/**
 * Follows the files of one folder. Unsaved edits count as the editor has them, everything else as it is on
 * disk. When a file has changed and is complete, all files are checked together.
 *
 * This class decides when that happens. `FileScanner` finds the changed files, `FileReader` reads them,
 * `FolderChecker` checks their texts, and `ProblemReporter` publishes the result.
 *
 * A node's file is in one of three states:
 *
 * - *changed* (`FileScanner.changed`): an event, a scan or the editor says that it may differ from its text in
 *   `folder`. The next read makes it unfinished or settled.
 * - *unfinished* (`FileReader.unfinished`): its last read looked like half a write, or its program is busy.
 *   `folder` keeps its earlier text, and a timer marks it as changed again. It stays in this set until a read counts.
 * - *settled* (in neither set): its last read counts.
 *
 * The lab itself is *idle*, *refreshing* (`#refreshTask` is due or runs), or *closed*. A refresh reads the
 * changed files, scans again, checks all files, and publishes. These invariants prevent false problems:
 *
 * - A new problem is published at once only if the refresh's own read has settled all files, none has changed
 *   since, and none was written a moment ago. Otherwise the texts may be from different moments, so `#debouncer`
 *   holds the problem back. Other reads may run beside a refresh, so empty sets alone do not prove this.
 * - Only a settled file is reported as stale. Otherwise the editor could load half a write.
 * - An idle lab polls, so a lost file event delays a result, but never changes it.
 * - A closed lab publishes no problems, because nobody would clear them.
 */
export class WatchedLab {
  readonly folder: LabFolder;
  /** The folder's path on disk; null for unsaved documents. */
  readonly #path: string | null;
  readonly #timing: LabTiming;
  readonly #findLines: LinesFileFinder;
  /** The text of `raft-lines.json` when it was last read; empty if there is no such file. */
  #linesFileText = "";
  readonly #listener: LabListener;
  readonly #scanner: FileScanner;
  readonly #reader: FileReader;
  readonly #checker: FolderChecker;
  readonly #reporter: ProblemReporter;
  /** Null for unsaved documents. */
  readonly #wals: FolderWals | null;
  #stemsWithWals = "";
  /** What the highlights depended on when the listener was last told of them. */
  #highlighted: { readonly analysis: FolderAnalysis; readonly freshness: string } | undefined;
  readonly #quiet: QuietFiles | null;
  readonly #debouncer: ProblemDebouncer;
  /** True once the editor or the system has reported a change in this folder. */
  #hasFileEvents = false;
  /** The logs of other programs; null for unsaved documents, which have no folder. */
  readonly #closedLogs: ClosedLogTracker | null;
  /** True if the user asked to check the folder. Then the problems of all files are shown. */
  #isChecked = false;
  /** While the user waits for a check, even a busy file is read. */
  #pendingChecks = 0;
  /** If false, the next read lists the folder, and marks every file as changed. */
  #isListed = false;
  readonly #poller: Poller | undefined;
  readonly #refreshTask: DebouncedWork;
  readonly #watcher: FolderWatcher | undefined;
  /** The end of the queue of reads. It never rejects, so a failed read does not stop later ones. */
  #reading = Promise.resolve();
  #firstReading: Promise<void> | undefined;
  #isClosed = false;

  constructor(
    path: string | null,
    timing: LabTiming,
    findLines: LinesFileFinder,
    listener: LabListener,
  ) {
    this.#path = path;
    this.#timing = timing;
    this.#findLines = findLines;
    this.#listener = listener;
    this.#refreshTask = new DebouncedWork(() => this.#refresh(), timing.maxDelayMillis);
    this.#checker = new FolderChecker((error) => listener.failed(error));
    this.folder = this.#checker.folder;
    this.#scanner = new FileScanner(path, timing, {
      openFiles: () => [...this.#reader.documents.keys()],
      closedFiles: () => this.#reader.closedFiles,
      isOneCluster: () => this.folder.isOneCluster,
      isChecked: () => this.#isChecked,
    });
    this.#reader = new FileReader(path, timing.settleMillis, this.#scanner, this.#checker, {
      readAgain: (file) => this.#readAgain(file),
      isFollowedElsewhere: (file) => this.#closedLogs?.follows(file) === true,
      quietWaitMillis: (file) => this.#quietWaitMillis(file),
    });
    this.#closedLogs = path === null ? null : this.#closedLogsIn(path);
    this.#reporter = new ProblemReporter(this.#reader, this.#closedLogs, listener);
    this.#quiet = path === null ? null : new QuietFiles(path, timing);
    this.#wals = path === null ? null : new FolderWals(path);
    this.#debouncer = new ProblemDebouncer(2 * timing.settleMillis);
    if (path !== null) {
      const poll = () => this.#poll(path).catch((error: unknown) => listener.failed(error));
      this.#poller = new Poller(poll, timing.poll);
    }
    if (path !== null && timing.readsAhead === true) {
      this.#watcher = new FolderWatcher(path, () => this.#readAhead());
    }
    this.#refreshTask.schedule(0);
  }

  /** `kind` follows from the document's language in the editor. Undefined: the file name tells the kind. */
  open(file: string, text: string, kind: GivenKind | undefined, isDirty: boolean): void {
    this.#reader.open(file, text, kind, isDirty);
    this.#highlighted = undefined;
    this.#refreshTask.schedule(0);
  }

  change(file: string, text: string): void {
    this.#edit(file, (document) => document.changedInEditor(text));
  }

  /** A document is dirty while it has unsaved edits. */
  setDirty(file: string, isDirty: boolean): void {
    this.#edit(file, (document) => document.setDirty(isDirty));
  }

  saved(file: string): void {
    this.#edit(file, (document) => document.saved());
  }

  /** Takes the user's word that all logs of this folder are of one cluster, or takes it back. */
  setOneCluster(isOneCluster: boolean): void {
    if (isOneCluster === this.folder.isOneCluster) return;
    this.folder.isOneCluster = isOneCluster;
    this.#scanner.resetSearch();
    this.#reader.reapplyDocuments();
    if (this.#isChecked) this.#closedLogs?.reloadAll();
    this.#isListed = false;
    this.#refreshTask.schedule(0);
  }

  /** Waits until the file's text is parsed. Undefined if it is no log of another program. */
  async printedLog(file: string): Promise<LabLog | undefined> {
    await this.#checker.parsed();
    return this.folder.printedLog(file);
  }

  /** Call this before a printed log of a folder below is opened here. Otherwise it could be compared with one of another run. */
  setLogsBelow(logs: LogsBelow): void {
    this.#closedLogs?.setLogsBelow(logs);
  }

  freshnessOf(file: string): DocumentSyncState {
    return this.#reader.documents.get(file)?.freshness ?? "current";
  }

  /** From now on the text on disk counts, and no longer the editor's. */
  closeDocument(file: string): void {
    this.#reader.closeDocument(file);
    this.#readAgain(file);
    this.#refreshTask.schedule(this.#timing.debounceMillis);
  }

  /** Takes a file event of the editor. It only speeds up what the next poll would find. */
  changedOnDisk(file: string): void {
    this.#hasFileEvents = true;
    this.#reader.documents.get(file)?.onFileEvent();
    this.#scanner.onFileEvent(file);
    this.#readAgain(file);
  }

  /** Reads `raft-lines.json` and the nodes' files again, because they may have changed. */
  reloadLinesFile(): void {
    this.#isListed = false;
    this.#refreshTask.schedule(this.#timing.debounceMillis);
  }

  /** Reads and checks all files again, and shows all their problems from now on. */
  async check(): Promise<void> {
    this.#pendingChecks++;
    await this.#checkAll().finally(() => this.#pendingChecks--);
  }

  async #checkAll(): Promise<void> {
    this.#isChecked = true;
    if (this.#path !== null) await this.#scanner.findAllEntryLogs();
    this.#closedLogs?.reloadAll();
    await this.#checkFiles();
    await this.#closedLogs?.ready();
    await this.#refreshTask.running;
    await this.#refreshTask.run();
  }

  /** The closed files that seem to be logs, but in which too little is understood. */
  get skipped(): readonly string[] {
    return this.#closedLogs?.skipped ?? [];
  }

  get skipsOnlySupported(): boolean {
    return this.#closedLogs?.skipsOnlySupported ?? false;
  }

  /** Waits a short time for files that look unfinished. */
  async #checkFiles(): Promise<void> {
    for (let turn = 0; turn < 2; turn++) {
      this.#isListed = false;
      await this.#refreshTask.running;
      await this.#refreshTask.run();
      if (this.#reader.unfinished.size === 0 && this.#reader.remainingSettleMillis === 0) return;
      await setTimeout(this.#timing.settleMillis);
    }
    await this.#refreshTask.run();
  }

  /** Checks the files now, without waiting for further changes. */
  checkNow(): Promise<void> {
    return this.#refreshTask.run();
  }

  /** Resolves when `folder` has checked the files as they are on disk now. */
  async readNow(): Promise<void> {
    this.#refreshTask.schedule(this.#timing.debounceMillis);
    await this.#readChanged();
    await this.ready();
  }

  /** Like `ready`, but also waits until the closed node files have been read once. Later reads may be slow. */
  async readyWithNodeFiles(): Promise<void> {
    await (this.#firstReading ?? this.#readChanged());
    await this.ready();
  }

  /** Resolves when the files that are being read have all been read. */
  get reading(): Promise<void> {
    return this.#reading;
  }

  /** Resolves when `folder` has the current text of every document and has checked all files. */
  ready(): Promise<void> {
    return this.#checker.ready();
  }

  /** The problems of all files, one for each mistake. */
  problems(): Promise<ProblemsByFile> {
    return runInTimeSlices(condenseInSteps(this.folder));
  }

  /** Ends all reports to the listener. Returns the reported files, so that their problems can be cleared. */
  close(): ReadonlySet<string> {
    this.#isClosed = true;
    this.#reader.close();
    this.#checker.close();
    this.#refreshTask.close();
    this.#watcher?.close();
    this.#poller?.close();
    this.#closedLogs?.close();
    return this.#reporter.publishedFiles;
  }

  #edit(file: string, edit: (document: OpenDocument) => void): void {
    const document = this.#reader.documents.get(file);
    if (document === undefined) return;
    this.#reader.update(file, document, edit);
    if (document.needsReading) this.#scanner.markChanged(file);
    this.#refreshTask.schedule(this.#timing.debounceMillis);
  }

  #readAgain(file: string): void {
    if (!this.#scanner.isNodeFile(file) && this.#closedLogs?.follows(file) === true)
      return this.#closedLogs.changedOnDisk(file);
    if (!this.#scanner.isNodeFile(file) && !this.folder.files.includes(file)) return;
    this.#scanner.markChanged(file);
    this.#refreshTask.schedule(this.#timing.debounceMillis);
  }

  async #poll(path: string): Promise<void> {
    await this.#closedLogs?.poll();
    if (!this.#refreshTask.isIdle) return;
    await this.#scanner.scan();
    for (const [file, notice] of this.#reader.notices) {
      // A file does not change when the program that held it lets go.
      if (notice.kind === "unreadable" && notice.error === "EBUSY") this.#scanner.markChanged(file);
    }
    if (await this.#loadLinesFile(path)) this.#isListed = false;
    if (this.#scanner.changed.size > 0 || !this.#isListed) this.#refreshTask.schedule(0);
    else if (this.#refreshTask.isIdle) this.#requestReloads();
  }

  #requestReloads(): void {
    const { eventTimeoutMillis, lateEventTimeoutMillis } = this.#timing;
    const timeout = this.#hasFileEvents ? lateEventTimeoutMillis : eventTimeoutMillis;
    for (const [file, document] of this.#reader.documents) {
      if (this.#isClosed || this.#scanner.changed.has(file) || this.#reader.unfinished.has(file))
        continue;
      if (document.takeReloadRequest(this.#scanner.versionOf(file), timeout))
        this.#listener.stale(file);
    }
  }

  /**
   * Reads take turns, so that an older text never replaces a newer one. Resolves to the scanner's revision that
   * `folder` then has; null if a file is unfinished.
   */
  #readChanged(): Promise<number | null> {
    const reading = this.#reading.then(async () => {
      await this.#scanner.scan();
      if (!this.#isListed) await this.#list();
      const slicer = new TimeSlicer();
      const { revision } = this.#scanner;
      const changed = new Set([...this.#scanner.takeChanged(), ...this.#reader.unfinished]);
      for (const file of changed) {
        await this.#reader.read(file);
        if (slicer.isOver) await slicer.rest();
      }
      // A node writes its wal first. So a wal that is read last is never older than the other files.
      await this.#readWals(changed.size > 0);
      return this.#reader.unfinished.size === 0 ? revision : null;
    });
    this.#reading = reading.then(
      () => {},
      () => {},
    );
    this.#firstReading ??= this.#reading;
    return reading;
  }

  async #readWals(hasChanges: boolean): Promise<void> {
    const stems = walStemsOf([...this.#reader.closedFiles, ...this.#reader.documents.keys()]);
    // The scan covers the wals, too. One write is reported several times, so most reads find no change.
    if (!hasChanges && [...stems].join() === this.#stemsWithWals) return;
    const wals = await this.#wals?.read(stems);
    this.#stemsWithWals = [...(wals?.keys() ?? [])].join();
    if (wals !== undefined && this.folder.setWals(wals)) this.#checker.noteChange();
  }

  /** Only the highlights follow at once. The problems wait until the files are quiet. */
  async #readAhead(): Promise<void> {
    this.#hasFileEvents = true;
    try {
      await this.readNow();
      if (!this.#isClosed) this.#announceHighlights(this.folder.analysis());
    } catch (error) {
      this.#listener.failed(error);
    }
  }

  #announceHighlights(analysis: FolderAnalysis): void {
    const freshness = Array.from(this.#reader.documents.values(), (each) => each.freshness).join();
    if (this.#highlighted?.analysis === analysis && this.#highlighted.freshness === freshness)
      return;
    this.#highlighted = { analysis, freshness };
    this.#listener.highlightsChanged();
  }

  async #refresh(): Promise<void> {
    this.#poller?.onChange();
    try {
      const revision = await this.#readChanged();
      this.#requestReloads();
      // If no file has changed since the first scan, the texts are those of one moment.
      await this.#scanner.scan();
      if (this.#scanner.changed.size > 0) this.#refreshTask.schedule(this.#timing.debounceMillis);
      await this.#runChecks(revision);
    } catch (error) {
      this.#listener.failed(error);
    }
  }

  async #list(): Promise<void> {
    this.#isListed = true;
    if (this.#path === null) return;
    await this.#loadLinesFile(this.#path);
    const { names, left } = await labFilesIn(this.#path).catch((error: unknown) => {
      this.#listener.failed(error);
      return { names: [], left: [] };
    });
    // `folder.files` also has files that were deleted since. Reading them again removes them.
    for (const file of [...names, ...this.folder.files]) this.#scanner.markChanged(file);
    for (const { name, notice } of left) this.#reader.leaveOut(name, notice);
  }

  /** Reads `raft-lines.json`. If it has changed, all logs are read again with its new forms, and the result is true. */
  async #loadLinesFile(path: string): Promise<boolean> {
    const lines = await this.#findLines(path);
    if (this.#isClosed) return false;
    if (lines !== null) this.#listener.learned(lines);
    const text = lines?.text ?? "";
    if (text === this.#linesFileText) return false;
    this.#linesFileText = text;
    this.folder.forms = lines?.forms ?? [];
    this.#reader.reapplyDocuments();
    this.#closedLogs?.reloadAll();
    return true;
  }

  #closedLogsIn(path: string): ClosedLogTracker {
    return new ClosedLogTracker(path, this.folder, this.#timing.settleMillis, {
      isOpen: (file) => this.#reader.documents.has(file) || this.#scanner.isEntryLog(file),
      isChecked: () => this.#isChecked,
      isBusy: async (file) => (await this.#quietWaitMillis(file)) > 0,
      idle: async () => {
        await this.#checker.parsed();
        await this.#refreshTask.running;
      },
      changed: () => {
        this.#checker.noteChange();
        this.#refreshTask.schedule(0);
      },
      failed: (error) => this.#listener.failed(error),
    });
  }

  async #quietWaitMillis(file: string): Promise<number> {
    return this.#pendingChecks > 0 ? 0 : ((await this.#quiet?.waitMillis(file)) ?? 0);
  }

  async #runChecks(readRevision: number | null): Promise<void> {
    const waiting = this.#reader.remainingSettleMillis;
    if (waiting > 0) return this.#refreshTask.repeatAfter(waiting);
    await this.ready();
    if (this.#isClosed) return;
    const analysis = this.folder.analysis();
    const problems = await this.problems();
    if (this.#isClosed) return;
    const isSettled = readRevision === this.#scanner.revision;
    const isStable = !this.#reader.takeRecentChange() && isSettled;
    const { shown, isHolding } = this.#debouncer.filter(problems, isStable);
    this.#reporter.publish(withShortTexts(shown, analysis), analysis, this.#isChecked);
    this.#announceHighlights(analysis);
    if (isHolding) this.#refreshTask.schedule(this.#timing.debounceMillis);
  }
}
