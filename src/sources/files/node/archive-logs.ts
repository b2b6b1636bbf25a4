import { open } from "node:fs/promises";
import { posix } from "node:path";
import { pipeline } from "node:stream";
import { createGunzip } from "node:zlib";
import { errorName } from "../../../cluster/index.ts";
import type { LineForm } from "../../logs/index.ts";
import { beginsAsLog, isArchive, isNamedAsLog, isPassedOver, mayBeLog } from "../../text/index.ts";
import { openFlags, type LeftOut } from "./lab-files.ts";
import { piecesOf, readPieces, smallPieceBytes } from "./lab-log-file.ts";
import type { ReadLimits } from "./lab-log-file.ts";
import type { FileNotice, ReadLog } from "./notice.ts";
import { peeked } from "./peeked.ts";
import { tarMembers } from "./tar-members.ts";
import { zipMembers, type ArchiveMember } from "./zip-members.ts";

/** The files of an archive that may be logs, and the notices. Both are named by their paths in the archive. */
export interface ArchiveLogs {
  readonly logs: Map<string, ReadLog | null>;
  /** The empty name is that of the archive itself. */
  readonly notices: LeftOut[];
}

/** These limits keep a small archive from taking for ever. The notice and docs/logs.md name them, too. */
const [mostMembers, mostUnpackedBytes] = [20_000, 1_000_000_000];

/** Reads the logs in a zip or a tar archive, without writing to the disk. Past a limit, it returns none of them. */
export async function archiveLogs(
  path: string,
  forms: readonly LineForm[],
  limits: ReadLimits = {},
  mostBytes = mostUnpackedBytes,
): Promise<ArchiveLogs> {
  const found: ArchiveLogs = { logs: new Map(), notices: [] };
  const tell = (name: string, notice: FileNotice): void => {
    found.notices.push({ name, notice });
  };
  let [members, bytes] = [0, 0];
  const isTooLarge = () => members > mostMembers || bytes > mostBytes;
  const count = (moreBytes: number, moreMembers = 1) => {
    [members, bytes] = [members + moreMembers, bytes + moreBytes];
    if (isTooLarge()) throw new RangeError("The archive is too large.");
  };
  const read = async ({ path: name, obstacle, pieces }: ArchiveMember): Promise<void> => {
    if (limits.budget?.isExceeded === true) return;
    if (name === undefined) return tell("", { kind: "archive", why: "leadsOut" });
    if (name.split("/").some(isPassedOver)) return;
    const base = posix.basename(name);
    if (isArchive(base)) return tell(name, { kind: "archive", why: "nested" });
    if (!mayBeLog(base)) return;
    if (obstacle !== null) return tell(name, { kind: "archive", why: obstacle });
    if (/\.(?:bz2|xz|zst)$/i.test(base)) {
      return isNamedAsLog(base) ? tell(name, { kind: "packed" }) : undefined;
    }
    const text = /\.gz$/i.test(base) ? unpacked(pieces(), count) : pieces();
    const { start, all, close } = await peeked(text);
    if (beginsAsLog(base, start)) found.logs.set(name, await readPieces(all, name, forms, limits));
    await close();
    count(0, 0);
  };
  try {
    await (/\.zip$/i.test(path) ? eachInZip(path, count, read) : eachInTar(path, count, read));
  } catch (error) {
    if (isTooLarge()) {
      return {
        logs: new Map(),
        notices: [{ name: "", notice: { kind: "archive", why: "large" } }],
      };
    }
    const isOfSystem = error instanceof Error && "syscall" in error;
    tell(
      "",
      isOfSystem
        ? { kind: "unreadable", error: errorName(error) }
        : { kind: "archive", why: "damaged" },
    );
  }
  return found;
}

type Count = (bytes: number, members?: number) => void;
type ReadMember = (member: ArchiveMember) => Promise<void>;

/** A zip lists its sizes, so it is refused before anything is unpacked. Only what may be a log counts. */
async function eachInZip(path: string, count: Count, read: ReadMember): Promise<void> {
  const zip = await zipMembers(path);
  try {
    count(0, zip.count);
    const members = await zip.list();
    for (const each of members) if (mayBeLog(posix.basename(each.path ?? ""))) count(each.bytes, 0);
    for (const each of members) await read(each);
  } finally {
    zip.close();
  }
}

async function eachInTar(path: string, count: Count, read: ReadMember): Promise<void> {
  const file = await open(path, openFlags);
  const pieces = piecesOf(file, smallPieceBytes);
  try {
    for await (const member of tarMembers(pieces, count)) await read(member);
  } finally {
    await pieces.return(undefined);
    await file.close();
  }
}

/** A rotated log in an archive is compressed once more. Its size shows only while it is unpacked. */
async function* unpacked(
  packed: AsyncIterable<Uint8Array>,
  count: Count,
): AsyncGenerator<Uint8Array> {
  async function* copies() {
    for await (const piece of packed) yield Buffer.from(piece);
  }
  let ended = (): void => {};
  const end = new Promise<void>((resolve) => (ended = resolve));
  try {
    for await (const piece of pipeline(copies(), createGunzip(), () => ended())) {
      if (!(piece instanceof Uint8Array)) continue;
      count(piece.length, 0);
      yield piece;
    }
  } finally {
    // The pipeline reads ahead. It must have stopped before the archive's next file is read.
    await end;
  }
}
