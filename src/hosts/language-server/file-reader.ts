import { join } from "node:path";
import { setTimeout as startTimer } from "node:timers";
import {
  findDuplicateCopies,
  isLogByText,
  isSameOriginal,
  isNamedAfterAddress,
  type UndecodedBytes,
  type FileNotice,
} from "../../sources/file-text/index.ts";
import type { GivenKind } from "../../sources/node-files/index.ts";
import {
  maxLabFiles,
  readLabFile,
  type LabFileReadResult,
} from "../../sources/node-files/disk/index.ts";
import type { FileScanner } from "./file-scanner.ts";
import type { FolderChecker } from "./folder-checker.ts";
import { OpenDocument } from "./open-document.ts";
import { TextDebouncer, type FileTextOrMissing } from "./text-debouncer.ts";

/** What `FileReader` needs from the lab. */
export interface FileReaderHost {
  /** Marks the file as changed, and schedules a refresh. */
  readAgain(file: string): void;
  /** True if the file is followed as the closed log of another program. */
  isFollowedElsewhere(file: string): boolean;
  /** How long to wait before the file is opened, because its program keeps changing it. */
  quietWaitMillis(file: string): Promise<number>;
}

/**
 * Reads the nodes' files, and decides which text of each file is checked: the editor's, the one on disk, or
 * an earlier one while the file looks unfinished.
 */
export class FileReader {
  /** The folder's path on disk; null for unsaved documents. */
  readonly #path: string | null;
  readonly #settleMillis: number;
  readonly #scanner: FileScanner;
  readonly #checker: FolderChecker;
  readonly #host: FileReaderHost;
  /** The files that are open in the editor. Each has its own state, a `DocumentSyncState`. */
  readonly #documents = new Map<string, OpenDocument>();
  /** The nodes' files that were read while closed. While one is open, its entry in `#documents` counts. */
  readonly #onDisk = new Map<string, TextDebouncer>();
  /** The texts of closed files that the checker has. One write is reported several times. */
  readonly #appliedTexts = new Map<string, string>();
  readonly #unfinished = new Set<string>();
  readonly #notices = new Map<string, FileNotice>();
  /** The bytes that are no UTF-8, with the text that they were read as. An edit makes them unknown. */
  readonly #undecoded = new Map<string, { text: string; bytes: readonly UndecodedBytes[] }>();
  #hasRecentChange = false;
  #isClosed = false;

  constructor(
    path: string | null,
    settleMillis: number,
    scanner: FileScanner,
    checker: FolderChecker,
    host: FileReaderHost,
  ) {
    this.#path = path;
    this.#settleMillis = settleMillis;
    this.#scanner = scanner;
    this.#checker = checker;
    this.#host = host;
  }

  get documents(): ReadonlyMap<string, OpenDocument> {
    return this.#documents;
  }

  /** The nodes' files that were read while closed. */
  get closedFiles(): readonly string[] {
    return [...this.#onDisk.keys()];
  }

  /** The files whose last read did not count. */
  get unfinished(): ReadonlySet<string> {
    return this.#unfinished;
  }

  get notices(): ReadonlyMap<string, FileNotice> {
    return this.#notices;
  }

  /** How many milliseconds to wait until no open document counts as unfinished. */
  get remainingSettleMillis(): number {
    return Math.max(0, ...Array.from(this.#documents.values(), (each) => each.unfinishedMillis));
  }

  /** True if a file that was changed a moment ago has been read since the last call. */
  takeRecentChange(): boolean {
    const hasRecentChange = this.#hasRecentChange;
    this.#hasRecentChange = false;
    return hasRecentChange;
  }

  open(file: string, text: string, kind: GivenKind | undefined, isDirty: boolean): void {
    this.#documents.set(file, new OpenDocument(text, kind, isDirty, this.#settleMillis));
    this.#notices.delete(file);
    this.#scanner.markChanged(file);
    this.#rereadCopies(file);
    this.#apply(file, text, kind);
  }

  closeDocument(file: string): void {
    this.#documents.delete(file);
    this.#onDisk.delete(file);
  }

  /** Changes a document. If its text differs afterwards, the new text is checked. */
  update(file: string, document: OpenDocument, update: (document: OpenDocument) => void): void {
    const before = document.text;
    update(document);
    if (document.text !== before) this.#applyDocument(file, document);
  }

  /** Parses all open documents again, and each closed file at its next read, because the way to read them has changed. */
  reapplyDocuments(): void {
    this.#appliedTexts.clear();
    for (const [file, document] of this.#documents) this.#applyDocument(file, document);
  }

  /** Notes why a file is not read. An open document is always read. */
  leaveOut(file: string, notice: FileNotice): void {
    if (!this.#documents.has(file)) this.#notices.set(file, notice);
  }

  async read(file: string): Promise<void> {
    if (this.#path === null || !this.#scanner.isNodeFile(file)) {
      const isFollowed = this.#documents.has(file) || this.#host.isFollowedElsewhere(file);
      if (!isFollowed) this.#untrackFile(file);
      return;
    }
    const document = this.#documents.get(file);
    // The log of another program only grows and may be long. Its older text contradicts no other file.
    if (document?.kind === "labLog" && !this.#scanner.isEntryLog(file))
      return void this.#unfinished.delete(file);
    if (document === undefined && (this.#skipIfOverLimit(file) || this.#skipIfCopy(file))) return;
    const wait = await this.#waitMillisFor(file, document);
    if (wait > 0) return this.#scheduleReread(file, wait);
    const found = await readLabFile(join(this.#path, file));
    if (found.kind === "text" && found.undecoded)
      this.#undecoded.set(file, { text: found.text, bytes: found.undecoded });
    else this.#undecoded.delete(file);
    // If the user has opened or closed the file meanwhile, it is read again anyway.
    if (this.#documents.get(file) !== document || this.#isClosed) return;
    if (document === undefined) this.#applyClosedFileRead(file, found);
    else this.#applyOpenFileRead(file, document, found);
  }

  /** A read that is still under way is dropped. */
  close(): void {
    this.#isClosed = true;
  }

  /** Our own nodes never wait for a reader, and the first read of a file is what the user is waiting for. */
  async #waitMillisFor(file: string, document: OpenDocument | undefined): Promise<number> {
    const isOfOtherProgram = this.#scanner.isEntryLog(file) || file.endsWith(".raft.log");
    const wasRead =
      document === undefined ? this.#onDisk.has(file) : document.onDisk.settledText !== null;
    if (!isOfOtherProgram || isNamedAfterAddress(file) || !wasRead) return 0;
    return this.#host.quietWaitMillis(file);
  }

  #applyClosedFileRead(file: string, found: LabFileReadResult): void {
    const text = found.kind === "text" ? found.text : null;
    const mayBeHeld = isUnreadable(found) && this.#onDisk.has(file);
    if (found.kind !== "notice" || mayBeHeld) {
      this.#notices.delete(file);
      if (!this.#isSettled(file, this.#textDebouncerFor(file, text), found)) return;
    }
    if (text === null) this.#untrackFile(file);
    else if (this.#appliedTexts.get(file) !== text || this.#undecoded.has(file)) {
      this.#apply(file, text, undefined);
      this.#appliedTexts.set(file, text);
    }
    if (found.kind !== "missing" && found.notice !== null) this.#notices.set(file, found.notice);
  }

  /** If the file cannot be read, the document keeps the text that it has. */
  #applyOpenFileRead(file: string, document: OpenDocument, found: LabFileReadResult): void {
    if (found.kind === "notice" && !isUnreadable(found)) return void this.#unfinished.delete(file);
    if (!this.#isSettled(file, document.onDisk, found) || found.kind === "notice") return;
    this.update(file, document, () => document.readFromDisk(document.onDisk.settledText));
    // The editor's text may be the same as before, although the bytes were not known then.
    if (this.#undecoded.has(file)) this.#applyDocument(file, document);
  }

  /** Whether this reading of a file counts. If not, the file is read again later. */
  #isSettled(file: string, debouncer: TextDebouncer, found: LabFileReadResult): boolean {
    const now = Date.now();
    const { text, modified } = found.kind === "text" ? found : { text: null, modified: now };
    if (text !== debouncer.settledText && now - modified < this.#settleMillis) {
      this.#hasRecentChange = true;
    }
    const left = debouncer.observe(text, now, modified);
    if (left > 0) this.#scheduleReread(file, left);
    else this.#unfinished.delete(file);
    return left === 0;
  }

  /** Keeps the earlier text of an unfinished file, and reads the file again after `delay` milliseconds. */
  #scheduleReread(file: string, delay: number): void {
    this.#unfinished.add(file);
    startTimer(() => {
      if (this.#unfinished.has(file)) this.#host.readAgain(file);
    }, delay).unref();
  }

  #textDebouncerFor(file: string, text: FileTextOrMissing): TextDebouncer {
    const known = this.#onDisk.get(file);
    if (known !== undefined) return known;
    // If the editor has just closed this file, its text on disk counts at once.
    const wasOpen = this.#checker.folder.files.includes(file) && text !== null;
    const debouncer = new TextDebouncer(wasOpen ? text : null, this.#settleMillis);
    this.#onDisk.set(file, debouncer);
    if (!wasOpen) this.#rereadCopies(file);
    return debouncer;
  }

  /** Checks if another copy of this file is read instead. If so, this one is forgotten and gets a notice. */
  #skipIfCopy(file: string): boolean {
    const instead = findDuplicateCopies([
      file,
      ...this.#onDisk.keys(),
      ...this.#documents.keys(),
    ]).get(file);
    if (instead === undefined) return false;
    this.#untrackFile(file);
    this.#notices.set(file, { kind: "copy", instead });
    return true;
  }

  /** Reads the copies of a file again. Only one copy is read, and `file` may have changed which one. */
  #rereadCopies(file: string): void {
    const known = [...this.#onDisk.keys(), ...this.#notices.keys()];
    const copies = known.filter((each) => each !== file && isSameOriginal(each, file));
    for (const copy of copies) this.#host.readAgain(copy);
  }

  #untrackFile(file: string): void {
    if (this.#onDisk.has(file)) this.#rereadCopies(file);
    this.#notices.delete(file);
    this.#unfinished.delete(file);
    this.#onDisk.delete(file);
    this.#undecoded.delete(file);
    this.#appliedTexts.delete(file);
    this.#checker.delete(file);
  }

  /** True if the file is new and the folder already has `maxLabFiles` files. Then it is not read. */
  #skipIfOverLimit(file: string): boolean {
    const isNew = !this.#onDisk.has(file) && !this.#checker.folder.files.includes(file);
    if (!isNew || this.#onDisk.size < maxLabFiles) return false;
    this.#notices.set(file, { kind: "tooMany", limit: maxLabFiles });
    return true;
  }

  #applyDocument(file: string, { text, kind }: OpenDocument): void {
    if (text === null) this.#untrackFile(file);
    else this.#apply(file, text, kind);
  }

  /** Whatever its language, a text with entries is read as a log. An edit may have added the first one. */
  #apply(file: string, text: string, given: GivenKind | undefined): void {
    const isLog = given === "log" || given === "detectedLog";
    const hasEntries = !isLog && this.#documents.has(file) && isLogByText(file, text);
    if (isLog || hasEntries) this.#scanner.addEntryLog(file);
    const kind = hasEntries ? "detectedLog" : given;
    this.#appliedTexts.delete(file);
    const read = this.#undecoded.get(file);
    const undecoded = read?.text === text ? read.bytes : undefined;
    this.#checker.set(file, text, kind, undecoded);
  }
}

function isUnreadable(found: LabFileReadResult): boolean {
  return found.kind === "notice" && found.notice.kind === "unreadable";
}
