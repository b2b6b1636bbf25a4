import type { FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { openRegular, readAt } from "../../../platform/node/index.ts";
import { emptyLog, type LogIndex, type NodeId, type Term } from "../../../raft/index.ts";
import { fileStem, readClusterFile } from "../cluster-file.ts";
import { logLine } from "../raftos/raftos-format.ts";
import { Roster } from "../roster.ts";
import { decodeLine, type WalRecord } from "../wal/wal-record.ts";
import { entryFromRecord, WalReader, type WalOwner } from "../wal/wal.ts";

/** What a node's wal proves about its `.log` and `.storage`. It does not record which entries were applied. */
export interface NodeWal {
  /** The index of the first line of the `.log`. */
  readonly firstIndex: LogIndex;
  /** The last entry that a snapshot has replaced; 0 without a snapshot. */
  readonly start: LogIndex;
  /** The wal has only a checksum of the lines up to `start`. Returns them if this text begins with them. */
  readonly beginningIn: (text: string) => string | undefined;
  /** The lines of the entries after `start`. */
  readonly text: string;
  /** The lines that a later leader has replaced. A `.log` that lags may still hold them. */
  readonly replaced: readonly { readonly from: LogIndex; readonly text: string }[];
  /** The address that got the vote in each term that the wal records. Null if `cluster.json` is missing. */
  readonly votes: ReadonlyMap<Term, string | null> | null;
  readonly term: Term;
  /** True if the last record is damaged. It may have held something that the other files rightly have. */
  readonly isTorn: boolean;
}

/** The wals of a folder. Of a wal that has only grown, the next call reads only the new records. */
export class FolderWals {
  readonly #folder: string;
  #followers = new Map<string, WalFollower>();
  #clusterKey = "";

  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * The wals that can be read, by the stem of their file names. An unchanged wal gives the same object. Call this
   * after reading the other files, because a running node writes its wal first. Calls must not overlap.
   */
  async read(stems: ReadonlySet<string>): Promise<ReadonlyMap<string, NodeWal>> {
    const wals = new Map<string, NodeWal>();
    if (stems.size === 0) return wals;
    const found = await readClusterFile(this.#folder).catch(() => undefined);
    const cluster = found?.kind === "cluster" ? found.file : undefined;
    const roster = cluster && new Roster(this.#folder, cluster);
    const before = this.#clusterKey === JSON.stringify(cluster ?? "") ? this.#followers : undefined;
    this.#clusterKey = JSON.stringify(cluster ?? "");
    this.#followers = new Map();
    for (const stem of stems) {
      const follower = await follow(join(this.#folder, `${stem}.wal`), before?.get(stem)).catch(
        () => undefined,
      );
      if (follower === undefined) continue;
      this.#followers.set(stem, follower);
      const { owner } = follower;
      const member = roster?.known.find((each) => fileStem(each) === stem);
      const isForeign =
        member !== undefined && (member.id !== owner.node || cluster?.cluster !== owner.cluster);
      const wal = isForeign ? undefined : follower.result(member && roster?.addressOf);
      if (wal !== undefined) wals.set(stem, wal);
    }
    return wals;
  }
}

const chunkBytes = 64 * 1024;
/** The wal of the longest log that Raft Lab reads is shorter than this. */
const maxWalBytes = 256 * 1024 * 1024;

async function follow(
  path: string,
  known: WalFollower | undefined,
): Promise<WalFollower | undefined> {
  const file = await openRegular(path, "read");
  try {
    const { size } = await file.stat();
    if (size > maxWalBytes) return undefined;
    const follower = (await known?.isBeginningOf(file)) ? known : await newFollower(file);
    await follower?.readUpTo(file, size);
    return follower;
  } finally {
    await file.close();
  }
}

async function newFollower(file: FileHandle): Promise<WalFollower | undefined> {
  const [first = ""] = (await textAt(file, 0, 1024)).split("\n", 1);
  const line = decodeLine(first);
  return line.kind === "record" && line.record.kind === "header"
    ? new WalFollower(line.record)
    : undefined;
}

async function textAt(file: FileHandle, position: number, length: number): Promise<string> {
  const buffer = Buffer.allocUnsafe(length);
  return buffer.toString("latin1", 0, await readAt(file, position, buffer));
}

class WalFollower {
  readonly owner: WalOwner;
  readonly #reader: WalReader;
  readonly #lines: string[] = [];
  readonly #replaced: NodeWal["replaced"][number][] = [];
  readonly #votes = new Map<Term, NodeId | null>();
  #start = 0;
  #position = 0;
  /** The last bytes that were read. Each record has its number and a checksum, so a rewritten wal differs here. */
  #tail = "";
  #result: NodeWal | undefined;

  constructor(owner: WalOwner) {
    this.owner = owner;
    this.#reader = new WalReader(owner, emptyLog, (record) => this.#take(record));
  }

  async isBeginningOf(file: FileHandle): Promise<boolean> {
    const { length } = this.#tail;
    return (
      !this.#reader.isDone && (await textAt(file, this.#position - length, length)) === this.#tail
    );
  }

  async readUpTo(file: FileHandle, size: number): Promise<void> {
    while (this.#position < size && !this.#reader.isDone) {
      const text = await textAt(file, this.#position, chunkBytes);
      if (text === "") return;
      this.#reader.feed(text);
      this.#position += text.length;
      this.#tail = (this.#tail + text).slice(-chunkBytes);
      this.#result = undefined;
    }
  }

  /** Undefined if the wal is damaged. */
  result(addressOf: ((node: NodeId) => string) | undefined): NodeWal | undefined {
    const wal = this.#reader.end();
    if (wal.kind !== "recovered") return undefined;
    const { after, bytes, crc } = wal.logFile;
    return (this.#result ??= {
      firstIndex: after + 1,
      start: this.#start,
      // The lines are ASCII, so a byte is a character.
      beginningIn: (text) =>
        crc32(text.slice(0, bytes)) === crc ? text.slice(0, bytes) : undefined,
      text: this.#lines.join(""),
      replaced: [...this.#replaced],
      votes: addressOf
        ? new Map(Array.from(this.#votes, ([term, node]) => [term, node && addressOf(node)]))
        : null,
      term: wal.saved.currentTerm,
      isTorn: wal.tornBytes > 0,
    });
  }

  #take(record: WalRecord): void {
    if (record.kind === "start") this.#start = record.index;
    if (record.kind === "vote") this.#votes.set(record.term, record.votedFor);
    if (record.kind === "truncation") this.#truncate(record.from);
    if (record.kind !== "entry") return;
    this.#truncate(record.index);
    this.#lines.push(logLine(entryFromRecord(record)));
  }

  #truncate(from: LogIndex): void {
    const line = from - this.#start - 1;
    if (line < this.#lines.length)
      this.#replaced.push({ from, text: this.#lines.splice(line).join("") });
  }
}
