import { textOfBytes } from "../../../../platform/index.ts";
import { nodeOfFileName } from "../../../../sources/file-text/index.ts";
import { isDocument } from "../file-types.ts";
import {
  submissionFileName,
  UnreadableSubmission,
  type SubmissionFile,
} from "./submission-file.ts";
import { withSubmission, type StoredSubmission, type SubmissionListing } from "./listing.ts";
import { extractReportFiles, findReportCandidates } from "./reports.ts";

/** The paths of all files of a submission, with those that its reports embed. Reports come first, then node files. */
export function listSubmissionPaths(stored: StoredSubmission): Promise<readonly string[]> {
  return withSubmission(stored, async (listing) => {
    const files = [...listing.files, ...(await embeddedFilesIn(listing, () => true))];
    return files
      .toSorted((one, other) => rankOf(one) - rankOf(other) || (one.path < other.path ? -1 : 1))
      .map(({ path }) => path);
  });
}

function rankOf(file: SubmissionFile): number {
  if (file.reportForm !== undefined) return 0;
  return nodeOfFileName(submissionFileName(file)) === null ? 2 : 1;
}

/** Where a file of a submission is on disk; null if it is inside a zip or a report, or is gone. */
export function pathOnDisk(stored: StoredSubmission, file: string): Promise<string | null> {
  return withSubmission(
    stored,
    ({ files }) => files.find(({ path }) => path === file)?.onDisk ?? null,
  );
}

/**
 * The text of one file of a submission. `file` is its path in a `SubmissionLocation`.
 *
 * @throws Unreadable
 */
export function readSubmissionFile(stored: StoredSubmission, file: string): Promise<string> {
  return withSubmission(stored, async (listing) => {
    const embedded = await embeddedFilesIn(listing, ({ path }) => file.startsWith(`${path}/`));
    const found = [...listing.files, ...embedded].find(({ path }) => path === file);
    if (found === undefined) throw new UnreadableSubmission(`${file} is no longer there.`);
    if (isDocument(file)) throw new UnreadableSubmission(`Unpack the zip to open ${file}.`);
    return textOfBytes(await found.read());
  });
}

async function embeddedFilesIn(
  { files, budget }: SubmissionListing,
  isWanted: (page: SubmissionFile) => boolean,
): Promise<readonly SubmissionFile[]> {
  const embedded: SubmissionFile[] = [];
  for (const page of findReportCandidates(files).filter(isWanted)) {
    try {
      embedded.push(...(await extractReportFiles(page, budget)));
    } catch (error) {
      // The marks say why this page cannot be read.
      if (!(error instanceof UnreadableSubmission)) throw error;
    }
  }
  return embedded;
}
