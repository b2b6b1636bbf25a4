import { crc32 } from "node:zlib";
import { resultOf } from "../../../cluster/index.ts";
import {
  append,
  emptyLog,
  entryAt,
  lastIndex,
  lastTerm,
  logAfter,
  nothingSaved,
  slice,
  truncateFrom,
  unreachable,
  type Change,
  type Entry,
  type Log,
  type NodeId,
  type Persistent,
} from "../../../raft/index.ts";
import { isIdenticalEntry } from "../../../trace/index.ts";
import {
  currentWalVersion,
  decodeLine,
  decodeTrailingRecord,
  encodeRecord,
  isRecordPrefix,
  recordLimit,
  startVersion,
  walVersion,
  writeOfPrefix,
  type DecodedLine,
  type EntryRecord,
  type SnapshotId,
  type StartRecord,
  type VoteRecord,
  type WalPosition,
  type WalRecord,
} from "./wal-record.ts";
import type { LogFileBeginning } from "../wal-subscriber.ts";

// The text of a node's wal: a header, and then, in order, every change to the state that Figure 2 calls
// persistent. To find out what a node has saved, we apply all these changes.

/** The node to which a wal belongs, and its cluster. */
export interface WalOwner {
  readonly node: NodeId;
  readonly cluster: string;
}

/** The file of another node, or of a node in another cluster. `owner` tells a user whose file it is. */
export interface ForeignFile {
  readonly kind: "foreign";
  readonly owner: string;
}

/** Undefined if the file with this header belongs to `owner`. */
export function detectForeignFile(
  owner: WalOwner,
  { node, cluster }: WalOwner,
): ForeignFile | undefined {
  if (cluster !== owner.cluster) return { kind: "foreign", owner: `${node} of cluster ${cluster}` };
  return node === owner.node ? undefined : { kind: "foreign", owner: node };
}

/** Records as text, and the number of the record that comes next. */
export interface EncodedRecords {
  readonly text: string;
  readonly nextNumber: number;
}

/**
 * Makes the records for several changes. They must be written and synced together. None of the changes may
 * be a snapshot.
 */
export function encodeChanges(changes: readonly Change[], firstNumber: number): EncodedRecords {
  return resultOf(encodeChangesInSteps(changes, firstNumber));
}

/** One step of `encodeChangesInSteps` makes about this many characters. */
const stepCharacters = 64 * 1024;

/** Like `encodeChanges`, in short steps. A typical write needs only one. */
export function* encodeChangesInSteps(
  changes: readonly Change[],
  firstNumber: number,
): Generator<void, EncodedRecords> {
  let text = "";
  let stepStart = 0;
  let n = firstNumber;
  const next = (): WalPosition => {
    const write = n === firstNumber ? undefined : firstNumber;
    return { n: n++, write };
  };
  for (const { vote, log } of changes) {
    if (vote !== null) {
      const { currentTerm: term, votedFor } = vote;
      text += encodeRecord({ kind: "vote", ...next(), term, votedFor });
    }
    if (log === null) continue;
    let index = log.from;
    for (const entry of log.entries) {
      if (text.length - stepStart >= stepCharacters) {
        yield;
        stepStart = text.length;
      }
      text += encodeRecord(entryRecord(next(), index++, entry));
    }
    if (log.entries.length === 0) {
      text += encodeRecord({ kind: "truncation", ...next(), from: log.from });
    }
  }
  return { text, nextNumber: n };
}

/** The value for a wal that still holds all entries, so that we could write the whole `.log` again. */
export const uncompactedLogFileBeginning: LogFileBeginning = { after: 0, bytes: 0, crc: 0 };

/** The header with which a wal begins. */
export function encodeHeader({ node, cluster }: WalOwner): string {
  return encodeRecord({ kind: "header", n: 0, version: currentWalVersion, node, cluster });
}

/** The header, and a `StartRecord` if the log does not begin with the first entry. */
export function encodeBeginning(
  owner: WalOwner,
  { start: index, startTerm: term }: Log,
  logFile: LogFileBeginning,
): EncodedRecords {
  if (index === 0) return { text: encodeHeader(owner), nextNumber: 1 };
  const record: StartRecord = { kind: "start", n: 1, index, term, logFile };
  return { text: encodeHeader(owner) + encodeRecord(record), nextNumber: 2 };
}

/** A write that records this snapshot. */
export function encodeSnapshotId(id: SnapshotId, n: number): EncodedRecords {
  return { text: encodeRecord({ kind: "snapshot", n, ...id }), nextNumber: n + 1 };
}

const chunkBytes = 64 * 1024;

/** Makes the whole text of a wal for what a node has saved, in pieces. Each piece is quick to make. */
export function* encodeWalInChunks(
  owner: WalOwner,
  { currentTerm, votedFor, log }: Persistent,
  logFile: LogFileBeginning,
  written: WalWriteProgress = { length: 0, nextNumber: 0, crc: 0 },
  snapshot?: SnapshotId,
): Iterable<string> {
  let piece = "";
  const take = ({ text, nextNumber }: EncodedRecords): void => {
    piece += text;
    // The text is ASCII, so each character is one byte.
    written.length += text.length;
    written.nextNumber = nextNumber;
  };
  const finishPiece = (): string => {
    const finished = piece;
    piece = "";
    written.crc = crc32(finished, written.crc);
    return finished;
  };
  take(encodeBeginning(owner, log, logFile));
  if (snapshot !== undefined) take(encodeSnapshotId(snapshot, written.nextNumber));
  const vote = { currentTerm, votedFor };
  take(encodeChanges([{ vote, log: null }], written.nextNumber));
  for (let from = log.start + 1; from <= lastIndex(log); from++) {
    const change = { vote: null, log: { from, entries: slice(log, from, from) } };
    take(encodeChanges([change], written.nextNumber));
    if (piece.length < chunkBytes) continue;
    yield finishPiece();
  }
  if (piece !== "") yield finishPiece();
}

/** The length and the checksum of the text so far, and the number of the next record. All are final after the last piece. */
export interface WalWriteProgress {
  length: number;
  crc: number;
  nextNumber: number;
}

/** The result of reading a wal. Lines are counted from 1. */
export type WalRecoveryResult =
  | RecoveredWal
  /** A record that the node had promised to keep is damaged, or the records contradict each other. */
  | { readonly kind: "damaged"; readonly line: number }
  | ForeignFile
  /** Another version of Raft Lab has written the wal, or at least this line. */
  | { readonly kind: "unsupported"; readonly line: number };

export interface RecoveredWal {
  readonly kind: "recovered";
  /** Everything that the node has saved, except a snapshot. */
  readonly saved: Persistent;
  /** The snapshots that the wal has recorded; null if its version records none. */
  readonly snapshots: readonly SnapshotId[] | null;
  readonly logFile: LogFileBeginning;
  /**
   * The log before its last truncation; null if it was never truncated. Other files may lag behind and
   * still hold it.
   */
  readonly earlierLog: Log | null;
  readonly nextNumber: number;
  /** The position at which the last write begins. Only this write may be incomplete. */
  readonly lastWrite: number;
  /** How many bytes are undamaged. Everything after them must be cut off. */
  readonly length: number;
  /** The last record is whole, but its newline is missing. */
  readonly lacksNewline: boolean;
  /** How many bytes come after the undamaged ones. They look like a write that a crash interrupted. */
  readonly tornBytes: number;
}

/**
 * Reads a wal piece by piece, each byte as one character.
 *
 * After a power failure, the last write may be on the disk only in parts. Its end may be missing, or zeros
 * may stand before whole records. This write was never synced, so the node has promised none of it. We cut
 * it off from its first broken line on. Blank lines at the end, which an editor may add, are cut off too.
 *
 * Anything else is damage: a broken line in an earlier write, or one that is neither cut short nor has zeros.
 * The node may have lost entries or a vote that it had promised to keep. If it went on without them, it could
 * vote twice or break a quorum (Figure 3).
 *
 * Each record names the first record of its write. If no record of a later write follows the broken line, we
 * assume that it is in the last one.
 */
export class WalReader {
  readonly #owner: WalOwner;
  readonly #known: Log;
  readonly #onRecord: ((record: WalRecord) => void) | undefined;
  #saved: Persistent = nothingSaved;
  #logFile = uncompactedLogFileBeginning;
  #version = walVersion;
  #snapshots: readonly SnapshotId[] = [];
  #earlierLog: Log | null = null;
  /** Entries that we have read but not yet added to the log. It costs less to add many of them together. */
  #pending: Entry[] = [];
  #line = 1;
  #nextNumber = 0;
  /** The number of the first record in the last write, and its position. */
  #write = { first: 0, start: 0 };
  #bytesRead = 0;
  /** The position after the last undamaged record. */
  #length = 0;
  #lacksNewline = false;
  /** The beginning of a line whose end has not come yet. */
  #partialLine = "";
  #firstBroken: number | undefined;
  /** True after a blank line. Only blank lines may follow, because no crash leaves one in place of a record. */
  #isAfterBlank = false;
  #failure: Exclude<WalRecoveryResult, RecoveredWal> | undefined;

  /**
   * If `known` has an identical entry, the reader takes that one. All nodes of a cluster live in one process.
   * Otherwise a node that starts again would keep a copy of every entry.
   */
  constructor(owner: WalOwner, known: Log = emptyLog, onRecord?: (record: WalRecord) => void) {
    this.#onRecord = onRecord;
    this.#owner = owner;
    this.#known = known;
  }

  /** True once the result is certain, so that nobody needs to read on. */
  get isDone(): boolean {
    return this.#failure !== undefined;
  }

  feed(text: string): void {
    const whole = this.#partialLine + text;
    // Add this to a position in `whole` to get the position in the file.
    const offset = this.#bytesRead - this.#partialLine.length;
    this.#bytesRead += text.length;
    let start = 0;
    for (let end = whole.indexOf("\n"); end !== -1; end = whole.indexOf("\n", start)) {
      this.#parseLine(whole.slice(start, end), offset + start, true);
      if (this.#failure !== undefined) return;
      this.#line++;
      start = end + 1;
    }
    this.#partialLine = whole.slice(start);
    // Only zeros can make a line this long. We need not keep them all.
    if (this.#partialLine.length > 2 * recordLimit) {
      this.#parsePartialLine();
      this.#partialLine = "\0";
    }
    this.#flush();
  }

  /** Call this at the end of the file, to get the result. If the file grows, `feed` may follow. */
  end(): WalRecoveryResult {
    if (this.#failure === undefined) this.#parsePartialLine();
    this.#flush();
    if (this.#failure !== undefined) return this.#failure;
    // Even the header is missing. That is damage, because a wal gets its name only after its
    // header is written.
    if (this.#nextNumber === 0) return { kind: "damaged", line: 1 };
    // The second record may be a `StartRecord`. It is written together with the header, so no crash loses it.
    if (this.#nextNumber === 1 && this.#version >= startVersion)
      return { kind: "damaged", line: 2 };
    return {
      kind: "recovered",
      saved: this.#saved,
      snapshots: this.#version === currentWalVersion ? this.#snapshots : null,
      logFile: this.#logFile,
      earlierLog: this.#earlierLog,
      nextNumber: this.#nextNumber,
      lastWrite: this.#write.start,
      length: this.#length,
      lacksNewline: this.#lacksNewline,
      tornBytes: this.#bytesRead - this.#length,
    };
  }

  #parsePartialLine(): void {
    this.#parseLine(this.#partialLine, this.#bytesRead - this.#partialLine.length, false);
  }

  /** `start` is the position of the line. A line without its newline may come again when it has grown. */
  #parseLine(line: string, start: number, hasNewline: boolean): void {
    if (!/[^ \t\r]/.test(line)) {
      if (!hasNewline) return;
      this.#firstBroken ??= this.#line;
      this.#isAfterBlank = true;
      return;
    }
    const zero = line.indexOf("\0");
    const head = zero === -1 ? line : line.slice(0, zero);
    const decoded = decodeLine(head);
    const isWhole = zero === -1 && hasNewline;
    let isTorn = true;
    if (decoded.kind === "broken") {
      isTorn = !isWhole && isRecordPrefix(head) && (writeOfPrefix(head) ?? 0) <= this.#brokenNumber;
    } else if (this.#firstBroken !== undefined) {
      isTorn = this.#isInTornWrite(decoded);
    } else {
      if (start === this.#length) this.#takeRecord(decoded);
      this.#length = start + head.length + (isWhole ? 1 : 0);
      this.#lacksNewline = !isWhole;
      if (isWhole) return;
    }
    // A whole record may stand at the end of the line, after the zeros.
    if (zero !== -1) isTorn &&= this.#isInTornWrite(decodeTrailingRecord(line.slice(zero)));
    if (!isTorn || this.#isAfterBlank)
      this.#failure ??= { kind: "damaged", line: this.#firstBroken ?? this.#line };
    if (hasNewline) this.#firstBroken ??= this.#line;
  }

  #takeRecord(decoded: Exclude<DecodedLine, { kind: "broken" }>): void {
    if (decoded.kind === "unknown") {
      this.#failure = { kind: "unsupported", line: this.#line };
      return;
    }
    this.#failure = this.#applyRecord(decoded.record);
    if (this.#failure === undefined) this.#onRecord?.(decoded.record);
  }

  /** The number of the record to which the first missing byte belongs. */
  get #brokenNumber(): number {
    return this.#lacksNewline ? this.#nextNumber - 1 : this.#nextNumber;
  }

  /** Whether a record after the first missing byte may belong to the same write as that byte. */
  #isInTornWrite(after: DecodedLine): boolean {
    if (after.kind !== "record") return after.kind === "broken";
    const { n, write = n } = after.record;
    return write <= this.#brokenNumber && n > this.#brokenNumber;
  }

  /** Applies the record. Returns what is wrong if that is impossible; otherwise undefined. */
  #applyRecord(record: WalRecord): Exclude<WalRecoveryResult, RecoveredWal> | undefined {
    const { n, write = n } = record;
    if (write === n) this.#write = { first: n, start: this.#length };
    if (n !== this.#nextNumber || write !== this.#write.first) {
      return { kind: "damaged", line: this.#line };
    }
    this.#nextNumber++;
    const isFirst = n === 0;
    const isStartDue = n === 1 && this.#version === startVersion;
    if (isStartDue && record.kind !== "start") return { kind: "damaged", line: this.#line };
    switch (record.kind) {
      case "header":
        if (!isFirst) break;
        if (record.version < walVersion || record.version > currentWalVersion) {
          return { kind: "unsupported", line: this.#line };
        }
        this.#version = record.version;
        return detectForeignFile(this.#owner, record);
      case "start":
        if (n !== 1 || this.#version < startVersion || !isStart(record)) break;
        this.#saved = { ...this.#saved, log: logAfter(record.index, record.term) };
        this.#logFile = record.logFile;
        return undefined;
      case "snapshot":
        if (this.#version !== currentWalVersion) break;
        this.#snapshots = [...this.#snapshots, record];
        return undefined;
      case "vote":
        if (isFirst || !this.#isNextVote(record)) break;
        this.#saved = { ...this.#saved, currentTerm: record.term, votedFor: record.votedFor };
        return undefined;
      case "entry":
        if (isFirst || record.index <= this.#saved.log.start) break;
        if (record.index > this.#lastIndex() + 1) break;
        this.#truncate(record.index);
        if (!this.#isNextEntry(record)) break;
        this.#pending.push(this.#internEntry(record));
        return undefined;
      case "truncation":
        if (isFirst || record.from <= this.#saved.log.start) break;
        if (record.from > this.#lastIndex() + 1) break;
        this.#truncate(record.from);
        return undefined;
      default:
        return unreachable(record);
    }
    return { kind: "damaged", line: this.#line };
  }

  /**
   * Whether this vote may follow. A node's term never falls, and it votes for only one node in
   * each term (§5.2).
   */
  #isNextVote({ term, votedFor }: VoteRecord): boolean {
    const { currentTerm, votedFor: before, log } = this.#saved;
    if (term < log.startTerm) return false;
    return term > currentTerm || (term === currentTerm && (before === null || before === votedFor));
  }

  /**
   * Whether this entry may follow. Terms never fall along a log, and no entry has a later term
   * than its node.
   */
  #isNextEntry({ term }: EntryRecord): boolean {
    const previous = this.#pending.at(-1)?.term ?? lastTerm(this.#saved.log);
    return term >= Math.max(previous, 1) && term <= this.#saved.currentTerm;
  }

  #lastIndex(): number {
    return lastIndex(this.#saved.log) + this.#pending.length;
  }

  #internEntry(record: EntryRecord): Entry {
    const [entry, known] = [entryFromRecord(record), entryAt(this.#known, record.index)];
    return known !== undefined && isIdenticalEntry(known, entry) ? known : entry;
  }

  #truncate(from: number): void {
    if (from > this.#lastIndex()) return;
    this.#flush();
    this.#earlierLog = this.#saved.log;
    this.#saved = { ...this.#saved, log: truncateFrom(this.#saved.log, from) };
  }

  #flush(): void {
    if (this.#pending.length === 0) return;
    this.#saved = { ...this.#saved, log: append(this.#saved.log, this.#pending) };
    this.#pending = [];
  }
}

function isStart({ index, term, logFile }: StartRecord): boolean {
  return index > 0 && term > 0 && logFile.after <= index;
}

function entryRecord({ n, write }: WalPosition, index: number, entry: Entry): EntryRecord {
  const { kind, term } = entry;
  const record = { kind: "entry", n, write, index, term } as const;
  if (kind === "configuration") {
    return { ...record, command: null, configuration: entry.configuration };
  }
  if (kind === "noOp") return { ...record, command: null };
  const { command, session } = entry;
  return session === undefined ? { ...record, command } : { ...record, command, session };
}

export function entryFromRecord({ term, command, configuration, session }: EntryRecord): Entry {
  if (configuration !== undefined) return { kind: "configuration", term, configuration };
  if (command === null) return { kind: "noOp", term };
  const entry = { kind: "command", term, command } as const;
  return session === undefined ? entry : { ...entry, session };
}
