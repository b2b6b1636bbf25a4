import { CannotUnpack, embeddedFiles } from "../../../../sources/saved/index.ts";
import { isHtmlFile } from "../file-types.ts";
import {
  joinSubmissionPath,
  submissionLimits,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "./submission-file.ts";

/** The web pages that may be lab reports. The largest come first, because a report that embeds a run is large. */
export function findReportCandidates(files: readonly SubmissionFile[]): readonly SubmissionFile[] {
  return files
    .filter(({ path, reportForm: form }) => isHtmlFile(path) || form === "html" || form === "mhtml")
    .toSorted((one, other) => other.bytes - one.bytes)
    .slice(0, submissionLimits.packs);
}

/**
 * The files that a report embeds, as if the report were their folder. Other pages embed none.
 *
 * @throws Unreadable
 */
export async function extractReportFiles(
  page: SubmissionFile,
  budget: SubmissionReadBudget,
): Promise<readonly SubmissionFile[]> {
  const embedded = embeddedFiles(await page.read());
  budget.takeFiles(page.path, embedded.length);
  return embedded.map(({ name, bytes, unpack }) => {
    const path = joinSubmissionPath(page.path, name);
    const read = async () => {
      budget.take(path, bytes);
      try {
        return await unpack();
      } catch (error) {
        throw error instanceof CannotUnpack ? new UnreadableSubmission(error.message) : error;
      }
    };
    return { path, bytes, onDisk: null, read };
  });
}
