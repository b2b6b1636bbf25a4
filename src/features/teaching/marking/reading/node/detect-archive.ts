import { promisify } from "node:util";
import { constants, gunzip } from "node:zlib";

/** The first bytes of rar, 7z, xz, bzip2 and zstd, none of which Raft Lab opens. */
const otherSignatures = ["526172211a07", "377abcaf271c", "fd377a585a00", "425a6839", "28b52ffd"];

/** Recognises an archive other than a zip by its start. A tar may be compressed with gzip. */
export async function detectArchive(
  start: Uint8Array,
): Promise<"tar" | "otherArchive" | undefined> {
  const bytes = Buffer.from(start.subarray(0, 1024));
  const signature = bytes.toString("hex", 0, 6);
  if (otherSignatures.some((each) => signature.startsWith(each))) return "otherArchive";
  const header = signature.startsWith("1f8b") ? await gunzipStart(bytes) : bytes;
  // POSIX ends the word with a zero byte, and GNU with two spaces. A text may have "mustard" here.
  const magic = header.toString("latin1", 257, 265);
  return magic.startsWith("ustar\0") || magic === "ustar  \0" ? "tar" : undefined;
}

async function gunzipStart(start: Buffer): Promise<Buffer> {
  try {
    return await promisify(gunzip)(start, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    // If the name says that it is a tar, opening it reports the damage.
    return Buffer.alloc(0);
  }
}
