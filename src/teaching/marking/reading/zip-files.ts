import yauzl from "yauzl";
import { bytesLookedAt } from "../../../sources/text/index.ts";
import { pathIn, UnreadableSubmission, type Budget, type HeldFile } from "./held-file.ts";
import { pathInZip } from "./zip-names.ts";

/** The path of a zip on disk, or the bytes of a zip that lies in another zip. */
export type ZipSource = string | Buffer;

export interface OpenZip {
  readonly files: readonly HeldFile[];
  readonly close: () => void;
}

const options = { decodeStrings: false, autoClose: false } as const;

/**
 * Lists the files in a zip. Nothing is unpacked to disk, and a file is unpacked only when it is read. `path`
 * is the path of the zip inside the submission, or "" if the zip is the submission.
 *
 * @throws Unreadable
 */
export async function openZip(source: ZipSource, path: string, budget: Budget): Promise<OpenZip> {
  const at = path === "" ? "The zip" : path;
  const zip = await asked(at, () =>
    typeof source === "string"
      ? yauzl.openPromise(source, options)
      : yauzl.fromBufferPromise(source, options),
  );
  try {
    budget.takeFiles(at, zip.entryCount);
    const files: HeldFile[] = [];
    await asked(at, async () => {
      for await (const entry of zip.eachEntry()) {
        const inside = pathInZip(entry.fileName, (entry.generalPurposeBitFlag & utf8Flag) !== 0);
        if (inside === undefined || inside.endsWith("/")) continue;
        const full = pathIn(path, inside);
        const read = () => unpacked(zip, entry, full, budget);
        const readStart = () => startOfEntry(zip, entry);
        files.push({ path: full, bytes: entry.uncompressedSize, onDisk: null, read, readStart });
      }
    });
    return { files, close: () => zip.close() };
  } catch (error) {
    zip.close();
    throw error;
  }
}

const utf8Flag = 0x800;

async function unpacked(
  zip: yauzl.ZipFile,
  entry: yauzl.Entry,
  path: string,
  budget: Budget,
): Promise<Uint8Array> {
  if (entry.isEncrypted()) throw new UnreadableSubmission(`${path} is encrypted with a password.`);
  if (!entry.canDecodeFileData()) {
    throw new UnreadableSubmission(`${path} uses a compression method that Raft Lab cannot read.`);
  }
  budget.take(path, entry.uncompressedSize);
  return asked(path, async () => {
    const pieces: Buffer[] = [];
    // The stream fails as soon as the file turns out larger than the zip says.
    for await (const piece of await zip.openReadStreamPromise(entry)) pieces.push(piece);
    return Buffer.concat(pieces);
  });
}

async function startOfEntry(zip: yauzl.ZipFile, entry: yauzl.Entry): Promise<Uint8Array> {
  let start = Buffer.alloc(0);
  for await (const piece of await zip.openReadStreamPromise(entry)) {
    start = Buffer.concat([start, piece]);
    if (start.length >= bytesLookedAt) break;
  }
  return start;
}

async function asked<Result>(at: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof UnreadableSubmission) throw error;
    throw new UnreadableSubmission(`${at} is damaged, incomplete, or not a zip.`, { cause: error });
  }
}
