import { textOfBytes } from "../../../../platform/index.ts";
import { printedFilesIn } from "../../../../sources/node-files/index.ts";
import { formatDetectionBytes, withLineFeeds } from "../../../../sources/file-text/index.ts";
import { detectContent } from "./detect-content.ts";
import {
  folderOf,
  joinSubmissionPath,
  submissionFileName,
  type SubmissionFile,
} from "./submission-file.ts";

/** The files that these copies of terminals show, as if the student had handed them in. */
export async function unpackPastes(
  pastes: readonly SubmissionFile[],
): Promise<readonly SubmissionFile[]> {
  const files = new Map<string, SubmissionFile>();
  for (const paste of pastes) {
    const text = withLineFeeds(textOfBytes(await paste.read()));
    for (const [name, printed] of printedFilesIn(submissionFileName(paste), text)) {
      const path = joinSubmissionPath(folderOf(paste), name.replaceAll("\\", "/"));
      const bytes = new TextEncoder().encode(printed);
      const file = { path, bytes: bytes.length, onDisk: null, read: () => Promise.resolve(bytes) };
      const content = await detectContent(
        submissionFileName(file),
        bytes.subarray(0, formatDetectionBytes),
      );
      files.set(path, { ...file, ...content });
    }
  }
  return [...files.values()];
}
