import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { tarMembers } from "../../../../../sources/files/node/index.ts";
import { formatDetectionBytes } from "../../../../../sources/text/index.ts";
import { gunzipFile } from "../gunzip-file.ts";
import {
  joinSubmissionPath,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "../submission-file.ts";

/**
 * The files in a tar, which may be compressed with gzip. A tar has no index, so all of it is unpacked into memory,
 * within the limit for one file.
 *
 * @throws Unreadable
 */
export async function readTar(
  tar: SubmissionFile,
  budget: SubmissionReadBudget,
): Promise<readonly SubmissionFile[]> {
  const damaged = `${tar.path} is damaged, incomplete, or not a tar.`;
  const problems: string[] = [];
  const unpacked = await gunzipFile(tar, budget, problems);
  if (problems.length > 0) throw new UnreadableSubmission(damaged);
  const pieces = Readable.from([unpacked])[Symbol.asyncIterator]();
  const files: SubmissionFile[] = [];
  try {
    for await (const member of tarMembers(pieces, () => budget.takeFiles(tar.path, 1))) {
      if (member.path === undefined || member.obstacle !== null) continue;
      const content = await buffer(member.pieces());
      files.push({
        path: joinSubmissionPath(tar.path, member.path),
        bytes: content.length,
        onDisk: null,
        read: () => Promise.resolve(content),
        readStart: () => Promise.resolve(content.subarray(0, formatDetectionBytes)),
      });
    }
  } catch (error) {
    if (error instanceof UnreadableSubmission) throw error;
    throw new UnreadableSubmission(damaged, { cause: error });
  }
  return files;
}
