import { fileKindOfName } from "../../sources/file-text/index.ts";
import { walStemsOf } from "../../sources/node-files/index.ts";
import {
  FileVersions,
  timeResolutionMillis,
  isLabFileName,
  maxLabFiles,
  type FileVersion,
} from "../../sources/node-files/disk/index.ts";
import { EntryLogSearch } from "./entry-log-search.ts";
import type { LabTiming } from "./lab-timing.ts";

/** What `FileScanner` must know about the lab. */
export interface FileScannerHost {
  /** The files that are open in the editor. */
  openFiles(): readonly string[];
  /** The nodes' files that were read while closed. */
  closedFiles(): readonly string[];
  /** True if the user has said that all logs of the folder are of one cluster. */
  isOneCluster(): boolean;
  /** True if the user has asked to check the folder. */
  isChecked(): boolean;
}

/** Knows which files of a folder belong to nodes, and which of them must be read again. */
export class FileScanner {
  /** The folder's path on disk; null for unsaved documents. */
  readonly #path: string | null;
  readonly #host: FileScannerHost;
  /** The logs of entries that are followed although their names are not those of node files. */
  readonly #entryLogs = new Set<string>();
  /** Null for unsaved documents. */
  readonly #search: EntryLogSearch | null;
  /** Null for unsaved documents. */
  readonly #versions: FileVersions | null;
  #changed = new Set<string>();
  #revision = 0;

  constructor(path: string | null, timing: LabTiming, host: FileScannerHost) {
    this.#path = path;
    this.#host = host;
    this.#versions = path === null ? null : new FileVersions(path, timeResolutionMillis);
    this.#search = path === null ? null : new EntryLogSearch(path, timing);
  }

  get changed(): ReadonlySet<string> {
    return this.#changed;
  }

  /** Counts the changes. Unlike `changed`, it still shows a change that a read has taken. */
  get revision(): number {
    return this.#revision;
  }

  markChanged(file: string): void {
    this.#revision++;
    this.#changed.add(file);
  }

  /** A read takes the whole set first, so a change that comes during the read is not lost. */
  takeChanged(): ReadonlySet<string> {
    const changed = this.#changed;
    this.#changed = new Set();
    return changed;
  }

  /** The version that the last scan has found. */
  versionOf(file: string): FileVersion | undefined {
    return this.#versions?.of(file);
  }

  isNodeFile(file: string): boolean {
    return isLabFileName(file) || this.#entryLogs.has(file);
  }

  isEntryLog(file: string): boolean {
    return this.#entryLogs.has(file);
  }

  addEntryLog(file: string): void {
    this.#entryLogs.add(file);
  }

  /** The file may have become a log of entries, so the next search looks at it again. */
  onFileEvent(file: string): void {
    this.#search?.changed(file);
  }

  /** The next search for logs of entries looks at all files again. */
  resetSearch(): void {
    this.#search?.reset();
  }

  /** Searches for logs of entries as `check` does. */
  async findAllEntryLogs(): Promise<void> {
    if (this.#path === null) return;
    this.resetSearch();
    await this.#findEntryLogs();
  }

  /** Notes the files of nodes that have changed on disk since the last scan. */
  async scan(): Promise<void> {
    const isWanted = (file: string) =>
      this.#entryLogs.has(file) && (fileKindOfName(file) !== "log" || this.#host.isOneCluster());
    if (this.#host.isChecked() || this.#host.openFiles().some(isWanted))
      await this.#findEntryLogs();
    const changed = await this.#versions?.scan((names) => {
      const open = this.#host.openFiles();
      const named = names.filter(isLabFileName).toSorted().slice(0, maxLabFiles);
      const wals = Array.from(walStemsOf(named), (stem) => `${stem}.wal`);
      return [...named, ...wals, ...this.#entryLogs, ...this.#host.closedFiles(), ...open];
    });
    for (const file of changed ?? [])
      if (this.isNodeFile(file) || file.endsWith(".wal")) this.markChanged(file);
  }

  /** The other logs of entries in the folder are read, too, so that a caption can say which ones were left out. */
  async #findEntryLogs(): Promise<void> {
    const open = this.#host.openFiles().filter((file) => this.#entryLogs.has(file));
    for (const file of (await this.#search?.next(this.#host.isOneCluster(), open)) ?? []) {
      if (!this.#entryLogs.has(file)) this.markChanged(file);
      this.#entryLogs.add(file);
    }
  }
}
