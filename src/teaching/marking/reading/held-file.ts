/** A file of a submission that has not been read yet. */
export interface HeldFile {
  /** The path inside the submission, with slashes. A zip on the way counts as a folder. */
  readonly path: string;
  readonly bytes: number;
  /** The path on disk; null for a file inside a zip. */
  readonly onDisk: string | null;
  /** @throws Unreadable if the file cannot be read */
  readonly read: () => Promise<Uint8Array>;
}

/** Why a submission or one of its files cannot be read, as a sentence for the teacher. */
export class Unreadable extends Error {
  override readonly name = "Unreadable";
}

/**
 * These limits keep a submission from filling the memory or taking for ever. docs/marking.md lists them, too.
 */
export const limits = {
  /** The size of one file after unpacking. */
  fileBytes: 50 * 1024 * 1024,
  /** The size of all files that are read from one submission, after unpacking. */
  submissionBytes: 200 * 1024 * 1024,
  /** The number of files in one submission, of any kind. */
  files: 20_000,
  /** How deep folders may lie in folders. */
  depth: 16,
  /** How deep zips may lie in zips. */
  zips: 2,
} as const;

/** Counts the bytes that are read from one submission, and throws if they exceed a limit. */
export class Budget {
  #bytes = 0;

  take(path: string, bytes: number): void {
    this.#bytes += bytes;
    if (bytes > limits.fileBytes) throw new Unreadable(`${path} is larger than 50 MB.`);
    if (this.#bytes > limits.submissionBytes) {
      throw new Unreadable("The node files of this submission are larger than 200 MB.");
    }
  }
}
