import { open } from "node:fs/promises";
import { posix } from "node:path";
import { pipeline } from "node:stream";
import { createGunzip } from "node:zlib";
import { retryRead } from "../../../platform/node/index.ts";
import { errorName } from "../../../cluster/index.ts";
import type { LineForm } from "../../logs/index.ts";
import { isArchive, isNamedAsLog, isPassedOver, mayBeLog } from "../../text/index.ts";
import { mayHoldLogs } from "./exports/export-form.ts";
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

// These limits keep a small archive from taking for ever. The notices and docs/logs.md name them, too.
const mostMembers = 20_000;
const mostBytesOfMember = 1_000_000_000;
/** Only the files that are read as logs count. */
const mostBytesRead = 10_000_000_000;

interface ArchiveOptions extends ReadLimits {
  readonly signal?: AbortSignal | undefined;
}

/** Reads the logs in a zip or a tar archive, without writing to the disk. If it is too large, none is returned. */
export async function archiveLogs(
  path: string,
  forms: readonly LineForm[],
  options: ArchiveOptions = {},
  mostBytes = mostBytesRead,
): Promise<ArchiveLogs> {
  const reading = new ArchiveReading(forms, options, mostBytes);
  const count = (members = 1) => reading.countMembers(members);
  const members = /\.zip$/i.test(path) ? eachInZip(path, count) : eachInTar(path, count, options);
  try {
    for await (const member of members) {
      await reading.take(member);
      if (reading.isTooLarge || options.budget?.isExceeded === true) break;
    }
  } catch (error) {
    const isOfSystem = error instanceof Error && "syscall" in error;
    reading.tell(
      "",
      isOfSystem
        ? { kind: "unreadable", error: errorName(error) }
        : { kind: "archive", why: "damaged" },
    );
  }
  return reading.result();
}

/** Reads each member of one archive, or notes why it does not. */
class ArchiveReading {
  readonly #logs = new Map<string, ReadLog | null>();
  readonly #notices: LeftOut[] = [];
  readonly #otherFiles: string[] = [];
  readonly #forms: readonly LineForm[];
  readonly #limits: ReadLimits;
  #bytesLeft: number;
  #membersLeft = mostMembers;

  constructor(forms: readonly LineForm[], limits: ReadLimits, mostBytes: number) {
    this.#forms = forms;
    this.#limits = limits;
    this.#bytesLeft = mostBytes;
  }

  get isTooLarge(): boolean {
    return this.#bytesLeft < 0 || this.#membersLeft < 0;
  }

  countMembers(members: number): void {
    this.#membersLeft -= members;
    if (this.isTooLarge) throw new RangeError("The archive has too many files.");
  }

  tell(name: string, notice: FileNotice): void {
    this.#notices.push({ name, notice });
  }

  async take({ name, path, bytes, obstacle, pieces }: ArchiveMember): Promise<void> {
    if (path === undefined) return this.tell("", { kind: "leadsOut", member: name });
    const base = posix.basename(path);
    // macOS stores the attributes of each file under such a name.
    if (base.startsWith("._")) return;
    if (path.split("/").some(isPassedOver)) return this.#passOver(path);
    if (isArchive(base)) return this.tell(path, { kind: "archive", why: "nested" });
    if (!mayBeLog(base) || (obstacle === "link" && !isNamedAsLog(base)))
      return this.#passOver(path);
    if (obstacle !== null) return this.tell(path, { kind: "archive", why: obstacle });
    if (/\.(?:bz2|xz|zst)$/i.test(base)) return this.tell(path, { kind: "packed" });
    if (bytes > mostBytesOfMember) return this.tell(path, { kind: "archive", why: "largeMember" });
    const { start, all, close } = await peeked(/\.gz$/i.test(base) ? unpacked(pieces()) : pieces());
    if (await mayHoldLogs(base, start)) {
      this.#logs.set(path, await readPieces(this.#counted(all), path, this.#forms, this.#limits));
    } else this.#passOver(path);
    await close();
  }

  result(): ArchiveLogs {
    if (this.isTooLarge) {
      return {
        logs: new Map(),
        notices: [{ name: "", notice: { kind: "archive", why: "large" } }],
      };
    }
    if (this.#otherFiles.length > 0)
      this.tell("", { kind: "otherFiles", members: this.#otherFiles });
    return { logs: this.#logs, notices: this.#notices };
  }

  #passOver(path: string): void {
    this.#otherFiles.push(path);
  }

  async *#counted(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const piece of pieces) {
      this.#bytesLeft -= piece.length;
      if (this.isTooLarge) return;
      yield piece;
    }
  }
}

async function* eachInZip(
  path: string,
  count: (members: number) => void,
): AsyncGenerator<ArchiveMember> {
  const zip = await zipMembers(path);
  try {
    count(zip.count);
    yield* await zip.list();
  } finally {
    zip.close();
  }
}

async function* eachInTar(
  path: string,
  count: () => void,
  { signal }: ArchiveOptions,
): AsyncGenerator<ArchiveMember> {
  const file = await retryRead(path, () => open(path, openFlags));
  const pieces = piecesOf(file, smallPieceBytes);
  // It takes long to get past a large file, even if that file is not read.
  const next = () => {
    signal?.throwIfAborted();
    return pieces.next();
  };
  try {
    yield* tarMembers({ next }, count);
  } finally {
    await pieces.return(undefined);
    await file.close();
  }
}

/** A rotated log in an archive is compressed once more. */
async function* unpacked(packed: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  async function* copies() {
    for await (const piece of packed) yield Buffer.from(piece);
  }
  let ended = (): void => {};
  const end = new Promise<void>((resolve) => (ended = resolve));
  try {
    for await (const piece of pipeline(copies(), createGunzip(), () => ended())) {
      if (piece instanceof Uint8Array) yield piece;
    }
  } finally {
    // The pipeline reads ahead. It must have stopped before the archive's next file is read.
    await end;
  }
}
