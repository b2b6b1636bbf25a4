import { buffer } from "node:stream/consumers";
import { tarMembers } from "../../../../../sources/other-logs/node/index.ts";
import { formatDetectionBytes, isIgnoredName } from "../../../../../sources/file-text/index.ts";
import { gunzippedPieces, isGzip } from "../gunzip-file.ts";
import {
  joinSubmissionPath,
  submissionLimits,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "../submission-file.ts";

/**
 * The files in a tar, which may be compressed with gzip. A tar has no index, so its files are unpacked into memory,
 * together within the limit for one file. Ignored files, such as those in `.venv`, are listed without their content.
 *
 * @throws Unreadable
 */
export async function readTar(
  tar: SubmissionFile,
  budget: SubmissionReadBudget,
): Promise<readonly SubmissionFile[]> {
  const name = tar.path || "The archive";
  const pieces = piecesOf(await tar.read(), name, budget);
  let keptBytes = 0;
  const files: SubmissionFile[] = [];
  try {
    for await (const member of tarMembers(pieces, () => budget.takeFiles(name, 1))) {
      if (member.path === undefined || member.obstacle === "link") continue;
      const isIgnored = member.path.split("/").some(isIgnoredName);
      if (member.obstacle !== null && !isIgnored)
        throw new UnreadableSubmission(`${name} has a sparse file. Unpack it first.`);
      if (!isIgnored) keptBytes += member.bytes;
      if (keptBytes > submissionLimits.fileBytes)
        throw new UnreadableSubmission(`${name} is larger than 50 MB when it is unpacked.`);
      const content = isIgnored ? Buffer.alloc(0) : await buffer(member.pieces());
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
    throw new UnreadableSubmission(`${name} is damaged, incomplete, or not a tar.`, {
      cause: error,
    });
  } finally {
    await pieces.return(undefined);
  }
  return files;
}

/** Ignored files count for the limit of the whole submission, because unpacking them takes time. */
async function* piecesOf(
  tar: Uint8Array,
  name: string,
  budget: SubmissionReadBudget,
): AsyncGenerator<Uint8Array> {
  if (!isGzip(tar)) {
    yield tar;
    return;
  }
  for await (const piece of gunzippedPieces(tar)) {
    budget.take(name, piece.length);
    yield piece;
  }
}
