import { setTimeout } from "node:timers/promises";
import type { Diagnostic } from "vscode-languageserver";
import { isLogByText, type FileKind } from "../../sources/file-text/index.ts";
import type { CheckFolderResponse } from "../../sources/node-files/index.ts";
import {
  fileUriInFolder,
  folderPathOnDisk,
  folderUri,
  isSameDocument,
  splitDocumentUri,
  splitLogUri,
  type DocumentPath,
} from "./document-path.ts";
import { findLabOfLog, findLabOfPrintedLog, type LabOfLog } from "./node-folder.ts";
import type { LabTiming } from "./lab-timing.ts";
import { WatchedLab } from "./watched-lab.ts";
import {
  findLinesFile,
  isWithin,
  linesFileName,
  type LinesFileProblem,
} from "../../sources/node-files/disk/index.ts";
import { noticeToDiagnostic, toDiagnostic } from "./to-lsp.ts";

/** The functions of the editor that `LabRegistry` uses. */
export interface EditorConnection {
  publish(uri: string, diagnostics: Diagnostic[]): void;
  /** Asks the editor to report file changes in this folder. Call the returned function to end this. */
  watch(folder: string): () => void;
  /** All files of a folder were checked, so the highlighting in open files may be out of date. */
  checkedAll(): void;
  highlightsChanged(): void;
  /** Asks the editor to load an open document again, because its file has changed. */
  reload(uri: string): void;
  failed(error: unknown): void;
  /** The folders that are open in the editor. */
  readonly roots: readonly string[];
  /** A `raft-lines.json` was read. `problems` are the mistakes in it. */
  learned(uri: string, problems: readonly LinesFileProblem[]): void;
}

/** An open document, with the lab of its folder. */
export interface DocumentInLab {
  readonly lab: WatchedLab;
  readonly uri: string;
  /** The URI of the lab's folder. */
  readonly folder: string;
  readonly file: string;
  readonly uriOf: (file: string) => string;
}

interface LabEntry {
  readonly lab: WatchedLab;
  readonly unwatch: () => void;
  /** The URI of each open document, as the editor writes it, by file name. */
  readonly uris: Map<string, string>;
  readonly uriOf: (file: string) => string;
}

interface SyncedDocument {
  text: string;
  readonly kind: FileKind | undefined;
  /** True if it is open as a log without the user having chosen that. */
  readonly isDetected: boolean;
  /** True if it had entries when it was opened. */
  readonly isOfEntries: boolean;
  /** Its lab, and its name there. */
  path: DocumentPath;
  /** While its lab is searched, and for a pause after that. It is `outdated` if the text has changed meanwhile. */
  search?: "current" | "outdated" | undefined;
}

/** The pause between two searches for the neighbours of a printed log is this many times as long as a search. */
const pauseFactor = 20;
const maxPauseMillis = 60_000;

/** At most this many folders are followed without an open document: those that were checked last. */
const maxCheckedFolders = 8;

/** Follows the folders of open documents, and the folders that the user last checked with the command. */
export class LabRegistry {
  readonly #editor: EditorConnection;
  readonly #timing: LabTiming;
  readonly #entries = new Map<string, LabEntry>();
  /** The folders that the user checked with the command, the latest last. */
  #checked: readonly string[] = [];
  /** The documents of which the editor has said that they have no unsaved edits. Any other may have some. */
  readonly #clean = new Set<string>();
  /** The documents that the editor is about to open as logs, without the user having chosen that. */
  readonly #detected = new Set<string>();
  /** The folders whose logs the user wants compared, whatever their names. */
  #oneClusters: ReadonlySet<string> = new Set();
  readonly #documents = new Map<string, SyncedDocument>();

  constructor(editor: EditorConnection, timing: LabTiming) {
    this.#editor = editor;
    this.#timing = timing;
  }

  /** Takes the current text of a document that the editor has opened or changed. */
  syncDocument(uri: string, text: string, kind: FileKind | undefined): void {
    const known = this.#documents.get(uri);
    if (known !== undefined) {
      known.text = text;
      this.#getOrCreateEntry(known.path.folder).lab.change(known.path.file, text);
      return this.#followNeighbours(uri, known);
    }
    const isDetected = this.#detected.delete(uri);
    const isOfEntries = kind === "log" || isLogByText(splitDocumentUri(uri).file, text);
    const path = isOfEntries ? splitLogUri(uri) : splitDocumentUri(uri);
    const document = { text, kind, isDetected, isOfEntries, path };
    this.#documents.set(uri, document);
    this.#open(uri, document);
    if (document.isOfEntries) void this.#relocate(uri, document);
    else this.#followNeighbours(uri, document);
  }

  #open(uri: string, { text, kind, isDetected, path }: SyncedDocument): void {
    const { lab, uris } = this.#getOrCreateEntry(path.folder);
    uris.set(path.file, uri);
    const given = isDetected && kind === "log" ? "detectedLog" : kind;
    lab.open(path.file, text, given, !this.#clean.has(uri));
  }

  #close({ folder, file }: DocumentPath): void {
    const entry = this.#entries.get(folder);
    if (entry === undefined || !entry.uris.has(file)) return;
    entry.lab.closeDocument(file);
    entry.uris.delete(file);
    this.#releaseIfUnused(folder);
  }

  #isInWorkspace(folder: string): boolean {
    return this.#editor.roots.some((root) => `${folder}/`.startsWith(`${folderUri(root)}/`));
  }

  /** A printed log's neighbours may print their first lines later, so each change of its text repeats the search. */
  #followNeighbours(uri: string, document: SyncedDocument): void {
    if (document.isOfEntries) return;
    const isSearching = document.search !== undefined;
    document.search = "outdated";
    if (!isSearching) void this.#searchUntilCurrent(uri, document);
  }

  async #searchUntilCurrent(uri: string, document: SyncedDocument): Promise<void> {
    while (document.search === "outdated" && this.#documents.get(uri) === document) {
      document.search = "current";
      const start = performance.now();
      await this.#relocate(uri, document);
      const pause = Math.max(pauseFactor * (performance.now() - start), this.#timing.settleMillis);
      await setTimeout(Math.min(pause, maxPauseMillis), undefined, { ref: false });
    }
    document.search = undefined;
  }

  /** Moves a log to another lab, if the disk or the user's word shows that its path has misled us. Never rejects. */
  async #relocate(uri: string, document: SyncedDocument): Promise<void> {
    const oneClusters = this.#oneClusters;
    try {
      const found = await this.#findLab(uri, document);
      const isCurrent = this.#documents.get(uri) === document && oneClusters === this.#oneClusters;
      if (!isCurrent || found === undefined) return;
      const { folder, file, logsBelow } = found;
      if (logsBelow !== undefined) this.#getOrCreateEntry(folder).lab.setLogsBelow(logsBelow);
      if (folder === document.path.folder) return;
      this.#close(document.path);
      document.path = { folder, file };
      this.#open(uri, document);
    } catch (error) {
      this.#editor.failed(error);
    }
  }

  /** Undefined if the document is no log. */
  async #findLab(uri: string, document: SyncedDocument): Promise<LabOfLog | undefined> {
    const { kind, isDetected, path, text } = document;
    // A guess never leads out of the workspace, nor away from the folder of a log that the user has declared.
    const mayGuess = (folder: string) =>
      this.#isInWorkspace(folder) && (isDetected || kind !== "log");
    if (document.isOfEntries || isLogByText(path.file, text))
      return findLabOfLog(uri, mayGuess, this.#oneClusters);
    const log = await this.#entries.get(path.folder)?.lab.printedLog(path.file);
    return log && findLabOfPrintedLog(uri, log, mayGuess, this.#oneClusters);
  }

  setOneClusterFolders(folders: readonly string[]): void {
    this.#oneClusters = new Set(folders);
    for (const [folder, { lab }] of this.#entries) lab.setOneCluster(this.#oneClusters.has(folder));
    for (const [uri, document] of this.#documents) void this.#relocate(uri, document);
  }

  markDetected(uri: string): void {
    this.#detected.add(uri);
  }

  /** The editor may say this before it opens the document. */
  setDirty(uri: string, isDirty: boolean): void {
    if (isDirty) this.#clean.delete(uri);
    else this.#clean.add(uri);
    const found = this.find(uri);
    found?.lab.setDirty(found.file, isDirty);
  }

  removeDocument(uri: string): void {
    this.#clean.delete(uri);
    const document = this.#documents.get(uri);
    this.#documents.delete(uri);
    if (document !== undefined) this.#close(document.path);
  }

  changedOnDisk(uri: string): void {
    const { folder, file } = splitDocumentUri(uri);
    if (file === linesFileName) {
      for (const { lab } of this.#entries.values()) lab.reloadLinesFile();
    }
    this.#entries.get(folder)?.lab.changedOnDisk(file);
    if (!this.#isCheckedAbove(folder, file)) return;
    const above = splitDocumentUri(folder);
    this.#entries.get(above.folder)?.lab.changedOnDisk(`${above.file}/${file}`);
  }

  /** Finds an open document; undefined if the editor has not opened it. */
  find(uri: string): DocumentInLab | undefined {
    const { folder, file } = this.#documents.get(uri)?.path ?? splitDocumentUri(uri);
    const entry = this.#entries.get(folder);
    if (entry?.uris.has(file) !== true) return undefined;
    return { lab: entry.lab, uri, folder, file, uriOf: entry.uriOf };
  }

  /** Checks a folder now, and follows it from now on. */
  async check(uri: string): Promise<CheckFolderResponse> {
    const folder = folderUri(uri);
    const others = this.#checked.filter((each) => each !== folder);
    this.#checked = [...others, folder].slice(-maxCheckedFolders);
    const { lab } = this.#getOrCreateEntry(folder);
    for (const other of others) this.#releaseIfUnused(other);
    await lab.check();
    const problems = [...(await lab.problems()).values()].flat();
    const read = lab.folder.readStatistics();
    const { skipped, skipsOnlySupported } = lab;
    return {
      ...(read.logs + read.ofTester > 0 && { read }),
      ...(skipped.length > 0 && { skipped }),
      ...(skipsOnlySupported && { skipsOnlySupported }),
      files: lab.folder.checked.length,
      errors: problems.filter(({ severity }) => severity === "error").length,
      warnings: problems.filter(({ severity }) => severity === "warning").length,
    };
  }

  /** Stops following all folders, because the editor ends. The editor removes the shown problems itself. */
  close(): void {
    for (const { lab } of this.#entries.values()) lab.close();
    this.#entries.clear();
    this.#documents.clear();
  }

  #getOrCreateEntry(folder: string): LabEntry {
    const known = this.#entries.get(folder);
    if (known !== undefined) return known;
    const uris = new Map<string, string>();
    // An unsaved document is its own folder.
    const isAlone = splitDocumentUri(folder).folder === folder;
    const uriOf = (file: string): string =>
      uris.get(file) ?? (isAlone ? folder : fileUriInFolder(folder, file));
    const path = folderPathOnDisk(folder);
    const lab = new WatchedLab(path, this.#timing, (at) => findLinesFile(at, this.#topOf(at)), {
      learned: ({ up, problems }) => {
        const above = folder.split("/").slice(0, folder.split("/").length - up);
        this.#editor.learned(fileUriInFolder(above.join("/"), linesFileName), problems);
      },
      checked: (file, problems, notice) => {
        const diagnostics = problems.map((problem) => toDiagnostic(problem, uriOf));
        if (notice !== null) diagnostics.push(noticeToDiagnostic(notice));
        if (this.#isShownElsewhere({ folder, file })) return;
        this.#editor.publish(uriOf(file), diagnostics);
      },
      checkedAll: () => this.#editor.checkedAll(),
      highlightsChanged: () => this.#editor.highlightsChanged(),
      stale: (file) => this.#editor.reload(uriOf(file)),
      failed: (error) => this.#editor.failed(error),
    });
    lab.setOneCluster(this.#oneClusters.has(folder));
    const unwatch = path === null ? (): void => {} : this.#editor.watch(folder);
    const entry = { lab, unwatch, uris, uriOf };
    this.#entries.set(folder, entry);
    return entry;
  }

  /** The folders that may contain the source code of the program that wrote this log. */
  sourcesOf(uri: string): readonly string[] {
    const path = folderPathOnDisk(splitDocumentUri(uri).folder);
    const roots = this.#editor.roots.flatMap((root) => folderPathOnDisk(folderUri(root)) ?? []);
    if (path === null) return [];
    const around = roots.filter((root) => isWithin(path, root));
    return around.length > 0 ? around : [path, ...roots];
  }

  /** The highest folder in which to look for the `raft-lines.json` of the logs in `path`. */
  #topOf(path: string): string {
    const tops = this.#editor.roots.flatMap((root) => folderPathOnDisk(folderUri(root)) ?? []);
    const above = tops.filter((top) => isWithin(path, top));
    return above.toSorted((one, other) => one.length - other.length)[0] ?? path;
  }

  #releaseIfUnused(folder: string): void {
    const entry = this.#entries.get(folder);
    if (entry === undefined || entry.uris.size > 0 || this.#checked.includes(folder)) return;
    this.#entries.delete(folder);
    entry.unwatch();
    for (const file of entry.lab.close()) {
      if (!this.#isShownElsewhere({ folder, file })) this.#editor.publish(entry.uriOf(file), []);
    }
  }

  /**
   * Two labs may have a file. The one that the user has checked shows its problems, or else the one in which it is open,
   * or else the one with the other nodes.
   */
  #isShownElsewhere(path: DocumentPath): boolean {
    const { folder, file } = path;
    const isAbove = this.#isCheckedAbove(folder, file);
    if (isAbove && this.#checked.includes(splitDocumentUri(folder).folder)) return true;
    if (file.includes("/") && this.#checked.includes(folder)) return false;
    const open = [...this.#documents.values()].find((each) => isSameDocument(each.path, path));
    return open === undefined ? isAbove : open.path.folder !== folder;
  }

  #isCheckedAbove(folder: string, file: string): boolean {
    const { folder: above, file: name } = splitDocumentUri(folder);
    return this.#entries.get(above)?.lab.folder.files.includes(`${name}/${file}`) === true;
  }
}
