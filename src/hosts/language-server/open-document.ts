import type { GivenKind } from "../../sources/node-files/index.ts";
import type { FileVersion } from "../../sources/node-files/disk/index.ts";
import { TextDebouncer, type FileTextOrMissing } from "./text-debouncer.ts";

/** How the editor's text relates to the file on disk. */
export type DocumentSyncState =
  /** The editor has the file's text, or unsaved edits of that text. */
  | "current"
  /** The file has changed, and the editor has not loaded it again. */
  | "stale"
  /** A log has only grown below unsaved edits. The edited text counts, with the new lines after it. */
  | "appended"
  /** The file has changed in another way below unsaved edits. */
  | "conflict"
  | "deleted";

export function hasChangedBelowEdits(state: DocumentSyncState): boolean {
  return state === "appended" || state === "conflict";
}

/**
 * A document in the editor, beside its file on disk. The editor's text counts only while it is current. An
 * older text would contradict the newer files of its node, although nobody made a mistake.
 */
export class OpenDocument {
  readonly kind: GivenKind | undefined;
  /** Decides when a new text of the file counts. */
  readonly onDisk: TextDebouncer;
  readonly #inEditor: TextDebouncer;
  #text: string;
  #previousText: string;
  #isDirty: boolean;
  /** The texts on which the unsaved edits may be based. Empty until the file is read next. */
  #bases: readonly FileTextOrMissing[] = [];
  /** Undefined until the file is read next. */
  #diskText: FileTextOrMissing | undefined;
  #freshness: DocumentSyncState = "current";
  /** Until this time, by `performance.now()`, the editor's text counts as unfinished. */
  #unfinishedUntil = 0;
  /** When the document was first found to lag behind its file, by `performance.now()`. */
  #staleSince: number | undefined;
  /** The version of the file that the editor was asked to load, since its text last changed. */
  #requested: string | undefined;
  /** True if the editor has missed a change of the file, and has reported none since. */
  #areEventsMissing = false;
  /** True once the file has had the size of the text in UTF-8. With another encoding, it never has. */
  #isSizeComparable = false;
  /** The size of the file at the first scan after the editor has loaded it again. */
  #loadedBytes: number | undefined;

  constructor(text: string, kind: GivenKind | undefined, isDirty: boolean, settleMillis: number) {
    this.kind = kind;
    this.#text = text;
    this.#previousText = text;
    // The file may have grown before its first scan.
    this.#loadedBytes = Buffer.byteLength(text);
    this.#isDirty = isDirty;
    this.#inEditor = new TextDebouncer(text, settleMillis);
    this.onDisk = new TextDebouncer(null, settleMillis);
  }

  get freshness(): DocumentSyncState {
    return this.#freshness;
  }

  /** The text to compare with the other files. */
  get text(): FileTextOrMissing {
    if (this.#freshness === "appended") return this.#text + (this.#appendedText ?? "");
    return this.#freshness === "current" ? this.#text : (this.#diskText ?? null);
  }

  /** True if the file must be read before the text can be trusted. */
  get needsReading(): boolean {
    return this.#diskText === undefined;
  }

  get unfinishedMillis(): number {
    return Math.max(this.#unfinishedUntil - performance.now(), 0);
  }

  changedInEditor(text: string): void {
    this.#previousText = this.#text;
    this.#text = text;
    const left = this.#inEditor.observe(text, Date.now());
    this.#unfinishedUntil = left > 0 ? performance.now() + left : 0;
    this.#staleSince = undefined;
    this.#requested = undefined;
    this.#loadedBytes = undefined;
    // The editor has loaded the file again, and may have a newer text than we have.
    if (!this.#isDirty) this.#diskText = undefined;
    this.#compare();
  }

  setDirty(isDirty: boolean): void {
    if (isDirty === this.#isDirty) return;
    this.#isDirty = isDirty;
    // VS Code may report the first edit before it reports that the document is dirty, or after.
    this.#bases = isDirty ? [this.#previousText, this.#text] : [];
    this.#diskText = undefined;
    this.#compare();
  }

  /** The user may have typed on during the save. Those edits are based on the saved text. */
  saved(): void {
    this.#bases = [];
    this.#diskText = undefined;
    this.#compare();
  }

  readFromDisk(text: FileTextOrMissing): void {
    this.#diskText = text;
    if (this.#bases.length === 0 || isSameText(text, this.#text)) this.#bases = [text];
    this.#compare();
  }

  /** The editor has reported a change of the file, so it will load the file by itself. */
  onFileEvent(): void {
    this.#areEventsMissing = false;
    this.#staleSince = undefined;
  }

  /**
   * Whether to ask the editor to load the file again. This is true once for each version of the file. The editor
   * first has `timeoutMillis` to notice the change itself, unless it has missed the previous change, too.
   */
  takeReloadRequest(version: FileVersion | undefined, timeoutMillis: number): boolean {
    if (this.#isDirty || version === undefined || version.id === this.#requested) return false;
    const isStale = this.needsReading ? this.#hasOtherSize(version) : this.#freshness === "stale";
    if (isStale && !this.#areEventsMissing) {
      const now = performance.now();
      if (now - (this.#staleSince ??= now) < timeoutMillis) return false;
      this.#areEventsMissing = true;
    }
    this.#staleSince = undefined;
    this.#requested = version.id;
    return isStale;
  }

  /** The log of another program is not read from disk while it is open, so only its size shows a change. */
  #hasOtherSize({ bytes }: FileVersion): boolean {
    const textBytes = Buffer.byteLength(this.#text);
    this.#isSizeComparable ||= bytes === textBytes;
    // UTF-8 with a byte order mark, UTF-16 with and without one, and a code page such as Windows-1252.
    const { length } = this.#text;
    const isEncodedText = [textBytes + 3, 2 * length + 2, 2 * length, length].includes(bytes);
    const mayBeEncoded = !this.#isSizeComparable && isEncodedText;
    if (this.#loadedBytes === undefined || mayBeEncoded) this.#loadedBytes = bytes;
    return bytes !== (this.#isSizeComparable ? textBytes : this.#loadedBytes);
  }

  /** The lines that a log has got on disk since the edits began; undefined if it has changed in another way. */
  get #appendedText(): string | undefined {
    const disk = this.#diskText;
    const isLog = this.kind === "log" || this.kind === "detectedLog";
    if (!isLog || disk == null || !this.#text.endsWith("\n")) return undefined;
    const lengths = this.#bases.flatMap((base) =>
      base?.endsWith("\n") && disk.startsWith(base) ? base.length : [],
    );
    return lengths.length === 0 ? undefined : disk.slice(Math.max(...lengths));
  }

  #compare(): void {
    const disk = this.#diskText;
    const isCurrent =
      disk === undefined ||
      isSameText(disk, this.#text) ||
      (this.#isDirty && this.#bases.some((base) => isSameText(disk, base)));
    if (isCurrent) this.#freshness = "current";
    else if (this.#isDirty)
      this.#freshness = this.#appendedText === undefined ? "conflict" : "appended";
    else this.#freshness = disk === null ? "deleted" : "stale";
  }
}

/** VS Code gives all lines of a document the same line end. */
function isSameText(one: FileTextOrMissing, other: FileTextOrMissing): boolean {
  if (one === other) return true;
  if (one === null || other === null || !(one.includes("\r") || other.includes("\r"))) return false;
  return one.replaceAll(/\r\n?/g, "\n") === other.replaceAll(/\r\n?/g, "\n");
}
