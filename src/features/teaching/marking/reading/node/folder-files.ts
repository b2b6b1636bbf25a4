import { constants } from "node:fs";
import { lstat, open, readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { retryRead } from "../../../../../platform/node/index.ts";
import { errorName } from "../../../../../cluster/index.ts";
import { readFileStart } from "../../../../../sources/node-files/disk/index.ts";
import { isIgnoredName } from "../../../../../sources/file-text/index.ts";
import type { Upload } from "../../marked-submission.ts";
import {
  joinSubmissionPath,
  submissionLimits,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "../submission-file.ts";

/** The files of a submission on disk, and what was left out. */
export interface FilesOnDisk {
  readonly files: readonly SubmissionFile[];
  /** A sentence for each file or folder that could not be read. */
  readonly problems: readonly string[];
  /** Their paths. */
  readonly unopened: readonly string[];
  readonly skipped: readonly SkippedUpload[];
}

/** A link, or a file or folder with a name for which `isIgnoredName` is true. */
export interface SkippedUpload {
  readonly path: string;
  readonly why: "link" | "name";
}

/**
 * Lists the uploads in the folder `root`, with all files below them. Links are not followed,
 * because they could lead out of the submission.
 *
 * @throws TooManyFiles
 */
export async function uploadedFiles(
  root: string,
  uploads: readonly Upload[],
  budget: SubmissionReadBudget,
): Promise<FilesOnDisk> {
  const files: SubmissionFile[] = [];
  const problems: string[] = [];
  const unopened: string[] = [];
  const skipped: SkippedUpload[] = [];
  const visit = async (onDisk: string, path: string, depth: number): Promise<void> => {
    const shown = path === "" ? basename(onDisk) : path;
    try {
      const found = await lstat(onDisk);
      if (found.isSymbolicLink()) skipped.push({ path: shown, why: "link" });
      else if (found.isFile()) {
        budget.takeFiles(shown, 1);
        files.push({
          path,
          bytes: found.size,
          onDisk,
          read: () => readFrom(onDisk, shown, budget),
          readStart: () => readFileStart(onDisk),
        });
      } else if (!found.isDirectory()) problems.push(`${shown} is not a regular file.`);
      else if (depth > submissionLimits.depth) {
        unopened.push(shown);
        problems.push(
          `${shown} was not read: it is more than ${submissionLimits.depth} folders deep.`,
        );
      } else {
        for (const name of await readdir(onDisk)) {
          if (isIgnoredName(name))
            skipped.push({ path: joinSubmissionPath(path, name), why: "name" });
          else await visit(join(onDisk, name), joinSubmissionPath(path, name), depth + 1);
        }
      }
    } catch (error) {
      if (error instanceof UnreadableSubmission) throw error;
      unopened.push(shown);
      problems.push(`${shown} cannot be read (${errorName(error)}).`);
    }
  };
  for (const { name, at } of uploads) await visit(join(root, name), at, 0);
  return { files, problems, unopened, skipped };
}

async function readFrom(
  onDisk: string,
  path: string,
  budget: SubmissionReadBudget,
): Promise<Uint8Array> {
  try {
    // Something else may have replaced the file since it was listed. With these flags we do not follow a
    // link, and do not wait for ever for a pipe. Windows has neither of them.
    const flags = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);
    const file = await retryRead(onDisk, () => open(onDisk, flags));
    try {
      const { size } = await file.stat();
      budget.take(path, size);
      const bytes = Buffer.alloc(size);
      let at = 0;
      // The file may change while we read it. If it grows, we stop at its old size; if it shrinks, at its new
      // end.
      for (let read = -1; at < size && read !== 0; at += read) {
        read = (await file.read(bytes, at, size - at, at)).bytesRead;
      }
      return bytes.subarray(0, at);
    } finally {
      await file.close();
    }
  } catch (error) {
    if (error instanceof UnreadableSubmission) throw error;
    throw new UnreadableSubmission(`${path} cannot be read (${errorName(error)}).`);
  }
}
