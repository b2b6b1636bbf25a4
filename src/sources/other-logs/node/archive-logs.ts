import { open } from "node:fs/promises";
import { posix } from "node:path";
import { pipeline } from "node:stream";
import { createGunzip } from "node:zlib";
import { openFlags, retryRead } from "../../../platform/node/index.ts";
import { errorName } from "../../../cluster/index.ts";
import { textOfBytes } from "../../../platform/index.ts";
import type { LineForm } from "../index.ts";
import {
  isArchive,
  isIgnoredName,
  isLogByText,
  isNamedAsLog,
  mayBeLog,
  inputLimits,
  type FileNotice,
  type OmittedFile,
} from "../../file-text/index.ts";
import { NamesTooLong } from "./archive-names.ts";
import { mayHoldLogs } from "./exports/export-format.ts";
import {
  readFileChunks,
  readLogFromChunks,
  smallChunkBytes,
  type ReadLimits,
} from "./lab-log-file.ts";
import { peekStream, type PeekedStream } from "./peek-stream.ts";
import { tarMembers } from "./tar-members.ts";
import { zipMembers, type ArchiveMember } from "./zip-members.ts";
import type { LogReadResult } from "./log-read-result.ts";

/** The files of an archive that may be logs, and the notices. Both are named by their paths in the archive. */
export interface ArchiveLogs {
  readonly logs: Map<string, LogReadResult | null>;
  /** The empty name is that of the archive itself. */
  readonly notices: OmittedFile[];
}

interface ArchiveOptions extends ReadLimits {
  readonly signal?: AbortSignal | undefined;
}

/** Reads the logs in a zip or a tar archive, without writing to the disk. If it is too large, none is returned. */
export async function readArchiveLogs(
  path: string,
  forms: readonly LineForm[],
  options: ArchiveOptions = {},
  maxBytes: number = inputLimits.maxArchiveBytes,
): Promise<ArchiveLogs> {
  let measured: Promise<FileNotice | null> | undefined;
  const reader = new ArchiveReader(forms, options, async (bytesRead) => {
    if (bytesRead > maxBytes) return tooManyBytes;
    // Measuring unpacks a tar a second time, so it waits until the logs turn out to be large.
    if (bytesRead > maxBytes / 200) measured ??= measuredExcess(path, maxBytes, options);
    return measured ?? null;
  });
  try {
    for await (const member of membersOf(path, smallChunkBytes, options)) {
      await reader.take(member);
      if (reader.excess !== null) return refused(reader.excess);
      if (options.budget?.isExceeded === true) break;
    }
  } catch (error) {
    const excess = excessOf(error);
    if (excess !== null) return refused(excess);
    const isOfSystem = error instanceof Error && "syscall" in error;
    reader.addNotice(
      "",
      isOfSystem
        ? { kind: "unreadable", error: errorName(error) }
        : { kind: "archive", why: "damaged" },
    );
  }
  return reader.result();
}

class TooManyMembers extends Error {}

/** Names the limit that has ended the listing of the members; null for any other error. */
function excessOf(error: unknown): FileNotice | null {
  if (error instanceof TooManyMembers) return { kind: "manyMembers" };
  return error instanceof NamesTooLong ? { kind: "archive", why: "longNames" } : null;
}

const tooManyBytes: FileNotice = { kind: "archive", why: "large" };

function refused(notice: FileNotice): ArchiveLogs {
  return { logs: new Map(), notices: [{ name: "", notice }] };
}

/** Large pieces are unpacked faster. That work is done outside the main thread. */
const largePieceBytes = 1024 * 1024;

/** Adds up the sizes of the logs without reading their lines, which would take minutes. */
async function measuredExcess(
  path: string,
  maxBytes: number,
  options: ArchiveOptions,
): Promise<FileNotice | null> {
  let bytes = 0;
  try {
    for await (const member of membersOf(path, largePieceBytes, options)) {
      const use = useOf(member);
      const log = use.kind === "log" ? await openedLog(member, use.path, largePieceBytes) : null;
      if (log === null || log === "entries") continue;
      if (isGzipped(member.name)) {
        for await (const piece of log.all) {
          options.signal?.throwIfAborted();
          bytes += piece.length;
          if (bytes > maxBytes) break;
        }
      } else bytes += member.bytes;
      await log.close();
      if (bytes > maxBytes) return tooManyBytes;
    }
  } catch (error) {
    // The reading meets any other error, too, and reports it after the logs before it.
    return excessOf(error);
  }
  return null;
}

type MemberUse =
  | { readonly kind: "log" | "otherFile" | "ignored"; readonly path: string }
  | { readonly kind: "notice"; readonly path: string; readonly notice: FileNotice };

/** Decides by a member's name and size whether it may be read as a log. */
function useOf({ name, path, bytes, obstacle }: ArchiveMember): MemberUse {
  const unread = (notice: FileNotice): MemberUse => ({ kind: "notice", path: path ?? "", notice });
  if (path === undefined) return unread({ kind: "leadsOut", member: name });
  const base = posix.basename(path);
  // macOS stores the attributes of each file under such a name.
  if (base.startsWith("._")) return { kind: "ignored", path };
  if (path.split("/").some(isIgnoredName)) return { kind: "otherFile", path };
  if (isArchive(base)) return unread({ kind: "archive", why: "nested" });
  if (!mayBeLog(base) || (obstacle === "link" && !isNamedAsLog(base)))
    return { kind: "otherFile", path };
  if (obstacle !== null) return unread({ kind: "archive", why: obstacle });
  if (/\.(?:bz2|xz|zst)$/i.test(base)) return unread({ kind: "packed" });
  if (bytes > inputLimits.maxArchivedLogBytes)
    return unread({ kind: "archive", why: "largeMember" });
  return { kind: "log", path };
}

/** Null if the first bytes show that the member is no log. */
async function openedLog(
  { pieces }: ArchiveMember,
  path: string,
  pieceBytes: number,
): Promise<PeekedStream | "entries" | null> {
  const log = await peekStream(isGzipped(path) ? unpacked(pieces(), pieceBytes) : pieces());
  if (await mayHoldLogs(posix.basename(path), log.start)) return log;
  await log.close();
  return isLogByText("", textOfBytes(log.start)) ? "entries" : null;
}

function isGzipped(name: string): boolean {
  return /\.gz$/i.test(name);
}

/** Names the limit that the archive exceeds, as far as that is known after this many bytes of logs. */
type ExcessAt = (bytesRead: number) => Promise<FileNotice | null>;

/** Reads each member of one archive, or notes why it does not. */
class ArchiveReader {
  readonly #logs = new Map<string, LogReadResult | null>();
  readonly #notices: OmittedFile[] = [];
  readonly #entryLogs: string[] = [];
  readonly #otherFiles: string[] = [];
  readonly #forms: readonly LineForm[];
  readonly #limits: ReadLimits;
  readonly #excessAt: ExcessAt;
  #bytesRead = 0;
  excess: FileNotice | null = null;

  constructor(forms: readonly LineForm[], limits: ReadLimits, excessAt: ExcessAt) {
    this.#forms = forms;
    this.#limits = limits;
    this.#excessAt = excessAt;
  }

  addNotice(name: string, notice: FileNotice): void {
    this.#notices.push({ name, notice });
  }

  async take(member: ArchiveMember): Promise<void> {
    const use = useOf(member);
    const { path } = use;
    if (use.kind === "ignored") return;
    if (use.kind === "notice") return this.addNotice(path, use.notice);
    const log = use.kind === "log" ? await openedLog(member, path, smallChunkBytes) : null;
    if (log === "entries") return void this.#entryLogs.push(path);
    if (log === null) return this.#passOver(path);
    this.#logs.set(
      path,
      await readLogFromChunks(this.#counted(log.all), path, this.#forms, this.#limits),
    );
    await log.close();
  }

  result(): ArchiveLogs {
    if (this.#otherFiles.length > 0)
      this.addNotice("", { kind: "otherFiles", members: this.#otherFiles });
    if (this.#entryLogs.length > 0)
      this.addNotice("", { kind: "otherFiles", members: this.#entryLogs, areEntries: true });
    return { logs: this.#logs, notices: this.#notices };
  }

  #passOver(path: string): void {
    this.#otherFiles.push(path);
  }

  async *#counted(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const piece of pieces) {
      this.#bytesRead += piece.length;
      this.excess = await this.#excessAt(this.#bytesRead);
      if (this.excess !== null) return;
      yield piece;
    }
  }
}

function membersOf(
  path: string,
  pieceBytes: number,
  options: ArchiveOptions,
): AsyncGenerator<ArchiveMember> {
  let members = 0;
  const count = (more = 1) => {
    members += more;
    if (members > inputLimits.maxArchiveFiles) throw new TooManyMembers();
  };
  return /\.zip$/i.test(path)
    ? eachInZip(path, count)
    : eachInTar(path, count, pieceBytes, options);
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
  pieceBytes: number,
  { signal }: ArchiveOptions,
): AsyncGenerator<ArchiveMember> {
  const file = await retryRead(path, () => open(path, openFlags));
  const pieces = readFileChunks(file, pieceBytes);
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
async function* unpacked(
  packed: AsyncIterable<Uint8Array>,
  chunkSize: number,
): AsyncGenerator<Uint8Array> {
  async function* copies() {
    for await (const piece of packed) yield Buffer.from(piece);
  }
  let ended = (): void => {};
  const end = new Promise<void>((resolve) => (ended = resolve));
  try {
    for await (const piece of pipeline(copies(), createGunzip({ chunkSize }), () => ended())) {
      if (piece instanceof Uint8Array) yield piece;
    }
  } finally {
    // The pipeline reads ahead. It must have stopped before the archive's next file is read.
    await end;
  }
}
