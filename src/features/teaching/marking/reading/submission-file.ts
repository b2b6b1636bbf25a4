import { countLineEnds, embedLimits } from "../../../../sources/saved/index.ts";
import type { SavedReportFormat } from "../../../../sources/file-text/index.ts";

/** A file of a submission that has not been read yet. */
export interface SubmissionFile {
  /** The path inside the submission, with slashes. A zip or a report on the way counts as a folder. */
  readonly path: string;
  readonly bytes: number;
  /** The path on disk; null for a file inside a zip or a report. */
  readonly onDisk: string | null;
  /** @throws Unreadable if the file cannot be read */
  readonly read: () => Promise<Uint8Array>;
  /** Reads the first bytes, which count for no limit. Missing for a file inside a report. It may reject. */
  readonly readStart?: () => Promise<Uint8Array | null>;
  /** Only for a file that begins as a lab report, whatever its name is. */
  readonly reportForm?: SavedReportFormat;
  /** What the start of any other file shows it to be, whatever its name is. */
  readonly contentKind?:
    | "zip"
    | "tar"
    | "otherArchive"
    | "run"
    | "answers"
    | "log"
    | "nodeOutput"
    | "pastedLogs";
}

/** Why a submission or one of its files cannot be read, as a sentence for the teacher. */
export class UnreadableSubmission extends Error {
  override readonly name = "Unreadable";
}

/**
 * These limits keep a submission from filling the memory or taking for ever. docs/marking-reference.md lists them, too.
 */
export const submissionLimits = {
  /** The size of one file after unpacking. */
  fileBytes: embedLimits.fileBytes,
  /** The size of all files that are read from one submission, after unpacking. */
  submissionBytes: embedLimits.allBytes,
  /** The lines of all node files and logs of one submission. */
  lines: embedLimits.lines,
  /** The number of files in one submission, of any kind, with those in its zips. */
  files: 20_000,
  /** How deep folders may lie in folders. */
  depth: 16,
  /** How deep zips may lie in zips. */
  zips: 2,
  /** How many zips of one submission are opened, and how many of its web pages. */
  packs: 100,
} as const;

/**
 * Counts what is read from one submission. Each method throws `Unreadable` if a limit would be exceeded. What
 * is refused does not count, so smaller files can still be read after it.
 */
export class SubmissionReadBudget {
  #bytes = 0;
  #lines = 0;
  #files = 0;

  take(path: string, bytes: number): void {
    if (bytes > submissionLimits.fileBytes)
      throw new UnreadableSubmission(`${path} is larger than 50 MB.`);
    if (this.#bytes + bytes > submissionLimits.submissionBytes) {
      throw new UnreadableSubmission(
        `${path} was not read: the limit for one submission is 200 MB.`,
      );
    }
    this.#bytes += bytes;
  }

  takeLines(path: string, text: Uint8Array): void {
    const lines = this.#lines + countLineEnds(text);
    if (lines > submissionLimits.lines) {
      throw new UnreadableSubmission(
        `${path} was not read: the limit for one submission is 1,000,000 lines.`,
      );
    }
    this.#lines = lines;
  }

  /** `holder` is the zip or folder with these files. */
  takeFiles(holder: string, count: number): void {
    if (count > submissionLimits.files) {
      throw new UnreadableSubmission(
        `${holder} contains more than ${submissionLimits.files} files.`,
      );
    }
    if (this.#files + count > submissionLimits.files) {
      throw new TooManyFiles(`The submission contains more than ${submissionLimits.files} files.`);
    }
    this.#files += count;
  }
}

/** The files of a submission exceed the limit together, so it is no use to list more of them. */
export class TooManyFiles extends UnreadableSubmission {}

export function folderOf(file: Pick<SubmissionFile, "path">): string {
  return file.path.slice(0, Math.max(0, file.path.length - submissionFileName(file).length - 1));
}

export function submissionFileName({ path }: Pick<SubmissionFile, "path">): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** The path of a file in a folder of the submission; `folder` is "" for the submission itself. */
export function joinSubmissionPath(folder: string, name: string): string {
  return folder === "" ? name : `${folder}/${name}`;
}

/** True if the path is that of the folder, or of something in it. */
export function isBelow(path: string, folder: string): boolean {
  return folder === "" || path === folder || path.startsWith(`${folder}/`);
}

export function problemText(error: unknown): string {
  if (error instanceof UnreadableSubmission) return error.message;
  const cause = error instanceof Error ? error.message : String(error);
  return `Raft Lab failed while it read this submission (${cause.slice(0, 200)}).`;
}
