import { isIgnoredName } from "../../../../sources/file-text/index.ts";
import { isTar, isZip } from "../file-types.ts";
import type { Upload } from "../marked-submission.ts";
import { uploadedFiles, type SkippedUpload } from "./node/folder-files.ts";
import {
  submissionLimits,
  SubmissionReadBudget,
  TooManyFiles,
  UnreadableSubmission,
  type SubmissionFile,
} from "./submission-file.ts";
import { withDetectedContent } from "./detect-content.ts";
import { readTar } from "./node/read-tar.ts";
import { openZip, type OpenZip } from "./zip-files.ts";

/** Where a submission is on disk. */
export interface StoredSubmission {
  /** The folder that holds the uploads. */
  readonly root: string;
  readonly uploads: readonly Upload[];
  /** Whether the file or archive with this path is left out. */
  readonly isExcluded?: (path: string) => boolean;
}

/** The files in a submission. */
export interface SubmissionListing {
  /** All files, including those in zips. */
  readonly files: readonly SubmissionFile[];
  /** A sentence for each zip or folder in the submission that cannot be opened. */
  readonly problems: readonly string[];
  /** The zips, tars and folders that are not empty and could not be opened, or only in part; "" for the submission itself. */
  readonly unopened?: readonly string[];
  readonly skipped: readonly SkippedUpload[];
  readonly budget: SubmissionReadBudget;
}

/**
 * Opens a submission, and calls `use` with its files. They can be read only until `use` is done.
 *
 * @throws Unreadable if its folders hold too many files
 */
export async function withSubmission<Result>(
  stored: StoredSubmission,
  use: (listing: SubmissionListing) => Promise<Result> | Result,
): Promise<Result> {
  const listing = new OpenListing();
  try {
    await listing.fill(stored);
    return await use(listing);
  } finally {
    listing.close();
  }
}

class OpenListing implements SubmissionListing {
  readonly files: SubmissionFile[] = [];
  readonly problems: string[] = [];
  readonly skipped: SkippedUpload[] = [];
  readonly budget = new SubmissionReadBudget();
  readonly unopened: string[] = [];
  readonly #zips: OpenZip[] = [];
  #triedZips = 0;

  async fill({ root, uploads, isExcluded }: StoredSubmission): Promise<void> {
    const onDisk = await uploadedFiles(root, uploads, this.budget);
    this.problems.push(...onDisk.problems);
    this.skipped.push(...onDisk.skipped);
    this.unopened.push(...onDisk.unopened);
    let found = onDisk.files;
    for (let depth = 0; found.length > 0; depth++) {
      const included = found.filter(({ path }) => isExcluded?.(path) !== true);
      found = await this.#take(included, depth);
    }
  }

  close(): void {
    for (const zip of this.#zips) zip.close();
  }

  /**
   * Keeps the plain files, and returns the files in the zips and tars among them. A file without a path is the zip
   * that is the submission.
   */
  async #take(files: readonly SubmissionFile[], depth: number): Promise<readonly SubmissionFile[]> {
    const wanted: SubmissionFile[] = [];
    for (const file of files) {
      const { path } = file;
      if (depth > 0 && path.split("/").some(isIgnoredName)) {
        this.skipped.push({ path, why: "name" });
      } else wanted.push(file);
    }
    const zips: SubmissionFile[] = [];
    for (const file of await withDetectedContent(wanted)) {
      if (isZipOrTar(file)) zips.push(file);
      // A report that poses as the zip of the whole submission has no path yet.
      else this.files.push({ ...file, path: file.path || "report.html" });
    }
    const inside: SubmissionFile[] = [];
    for (const [at, zip] of zips.entries()) {
      const leaveRest = () => this.unopened.push(...zips.slice(at).map(({ path }) => path));
      if (this.#triedZips++ === submissionLimits.packs) {
        this.problems.unshift(`The submission contains more than ${submissionLimits.packs} zips.`);
      }
      if (this.#triedZips > submissionLimits.packs) {
        leaveRest();
        break;
      }
      try {
        inside.push(...(await this.#open(zip, depth)));
      } catch (error) {
        if (!(error instanceof UnreadableSubmission)) throw error;
        if (error instanceof TooManyFiles) {
          leaveRest();
          this.problems.unshift(error.message);
          break;
        }
        if (zip.bytes > 0) this.unopened.push(zip.path);
        this.problems.push(error.message);
      }
    }
    return inside;
  }

  async #open(file: SubmissionFile, depth: number): Promise<readonly SubmissionFile[]> {
    const { path, onDisk, contentKind } = file;
    if (depth === submissionLimits.zips) {
      throw new UnreadableSubmission(`${path} was not opened: it is a zip in a zip in a zip.`);
    }
    if (contentKind === "tar" || (isTar(path) && contentKind !== "zip"))
      return await readTar(file, this.budget);
    const zip = await openZip(onDisk ?? Buffer.from(await file.read()), path, this.budget);
    this.#zips.push(zip);
    if (zip.hasLockedFiles) this.unopened.push(path);
    return zip.files;
  }
}

function isZipOrTar({ path, contentKind, reportForm }: SubmissionFile): boolean {
  if (contentKind === "zip" || contentKind === "tar") return true;
  // Some students make a zip by changing the ending of their report.
  return (path === "" || isZip(path) || isTar(path)) && reportForm === undefined;
}
