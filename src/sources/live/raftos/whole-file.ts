import { rename, rm } from "node:fs/promises";
import { crc32 } from "node:zlib";
import {
  fileCompletedNotice,
  moveAsideIfExists,
  reportWrittenAgain,
  type OnNotice,
} from "../derived-file.ts";
import {
  createReplacement,
  isFileHeldError,
  NotAFile,
  openRegular,
  readRegular,
  retryWhileHeld,
  temporaryPathBeside,
  toFileResult,
  writeAt,
} from "../../../platform/node/index.ts";
import { FileChangeDetector } from "../file-change-detector.ts";
import type { FolderListing } from "../folder-listing.ts";

/**
 * A derived file that we always write as a whole. If somebody has changed it, we first keep their version
 * under another name. But a change that comes between our look at the file and our write is lost.
 */
export class WholeFile {
  readonly #path: string;
  readonly #onNotice: OnNotice;
  readonly #changeDetector: FileChangeDetector;
  #bytes = 0;
  #crc = 0;

  constructor(path: string, onNotice: OnNotice) {
    this.#path = path;
    this.#onNotice = onNotice;
    this.#changeDetector = new FileChangeDetector(path);
  }

  /** Remembers that the file holds this text, as it should. Undefined means that the file does not exist. */
  async recordContent(text: string | undefined): Promise<void> {
    this.#bytes = Buffer.byteLength(text ?? "");
    this.#crc = crc32(text ?? "");
    await this.#changeDetector.recordWrite(text === undefined ? null : this.#bytes);
  }

  /** Whether somebody has deleted the file. Never rejects. */
  async isGone(listing: FolderListing): Promise<boolean> {
    return this.#bytes > 0 && (await listing.isDeleted(this.#path));
  }

  async write(text: string): Promise<void> {
    const since = await this.#changeDetector.check();
    if (since === "gone") this.#onNotice(fileCompletedNotice(this.#path));
    if (since === "touched" && !(await this.#isSame())) {
      const kept = await moveAsideIfExists(this.#path);
      if (kept !== null) this.#onNotice(kept);
    }
    await replaceFileText(this.#path, text);
    if (since === "gone") reportWrittenAgain(this.#path);
    await this.recordContent(text);
  }

  async #isSame(): Promise<boolean> {
    const found = await toFileResult(readRegular(this.#path, this.#bytes));
    if (found.kind !== "found" || found.value === undefined) return false;
    return found.value.length === this.#bytes && crc32(found.value) === this.#crc;
  }
}

/**
 * Replaces the text of the file, so that no reader ever sees half of it.
 *
 * On Windows, we cannot replace a file while another program keeps it open, which may take hours. But we
 * can write to the file, so we do that then. A node must not wait for the readers of its files.
 */
export async function replaceFileText(path: string, text: string): Promise<void> {
  const temporary = temporaryPathBeside(path);
  try {
    const file = await createReplacement(temporary, path);
    try {
      await file.appendFile(text);
    } finally {
      await file.close();
    }
    await retryWhileHeld(path, () => replaceOrWriteOver(temporary, path, text));
  } finally {
    await retryWhileHeld(temporary, () => rm(temporary, { force: true }));
  }
}

async function replaceOrWriteOver(temporary: string, path: string, text: string): Promise<void> {
  try {
    await rename(temporary, path);
  } catch (error) {
    // The program that keeps the file open may have deleted it. Then we can replace it in a moment.
    if (!isFileHeldError(error) || !(await tryOverwrite(path, text))) throw error;
  }
}

/** Writes over the text of the file. False if the file does not exist. */
async function tryOverwrite(path: string, text: string): Promise<boolean> {
  const found = await toFileResult(openRegular(path, "write", 0));
  if (found.kind === "notAFile") throw new NotAFile(path);
  if (found.kind === "absent") return false;
  const file = found.value;
  try {
    await file.truncate(await writeAt(file, 0, text));
    return true;
  } finally {
    await file.close();
  }
}
