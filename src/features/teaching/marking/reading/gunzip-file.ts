import { fileNoticeText } from "../../../../sources/file-text/index.ts";
import { gunzipped, readErrorNotice } from "../../../../sources/other-logs/node/index.ts";
import {
  submissionLimits,
  UnreadableSubmission,
  type SubmissionFile,
  type SubmissionReadBudget,
} from "./submission-file.ts";

/**
 * The content of a file that was compressed with gzip. If the file is damaged, a sentence is added to `problems`,
 * and the whole lines before the damage count.
 *
 * @throws Unreadable if the content exceeds a limit
 */
export async function gunzipFile(
  file: SubmissionFile,
  budget: SubmissionReadBudget,
  problems: string[],
): Promise<Uint8Array> {
  const packed = await file.read();
  // A browser may unpack a download and keep its name.
  if (!isGzip(packed)) return packed;
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  try {
    for await (const piece of gunzippedPieces(packed)) {
      bytes += piece.length;
      if (bytes > submissionLimits.fileBytes)
        throw new UnreadableSubmission(`${file.path} is larger than 50 MB when it is unpacked.`);
      // Each piece counts at once. Otherwise many small files could each be unpacked up to the limit.
      budget.take(file.path, piece.length);
      pieces.push(piece);
    }
    return Buffer.concat(pieces);
  } catch (error) {
    if (error instanceof UnreadableSubmission) throw error;
    problems.push(`${file.path}: ${fileNoticeText(readErrorNotice(error))}`);
    const text = Buffer.concat(pieces);
    return text.subarray(0, text.lastIndexOf("\n") + 1);
  }
}

export function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

export function gunzippedPieces(packed: Uint8Array): AsyncGenerator<Uint8Array> {
  const read = (at: number, length: number) =>
    Promise.resolve(Buffer.from(packed.subarray(at, at + length)));
  return gunzipped(read, pieceBytes);
}

const pieceBytes = 256 * 1024;
