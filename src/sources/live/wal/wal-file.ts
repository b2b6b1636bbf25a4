import { chmod, lstat, type FileHandle } from "node:fs/promises";
import { dirname } from "node:path";
import { crc32 } from "node:zlib";
import {
  append,
  invariant,
  logWithSnapshot,
  termAt,
  truncateFrom,
  type Change,
  type Log,
  type Persistent,
  type Snapshot,
  type SnapshotChange,
} from "../../../raft/index.ts";
import type { Notice } from "../../../trace/index.ts";
import {
  findFolderLease,
  heldTimeoutMillis,
  isNotFoundError,
  openRegular,
  readAt,
  reportBytesRead,
  syncFolder,
  writeAt,
  writeAtomically,
  writeDurably,
} from "../../../platform/node/index.ts";
import { moveAside, moveAsideAndReport } from "../derived-file.ts";
import { isSameStamp, readFileStamp, type FileStamp } from "../file-change-detector.ts";
import { FolderListing } from "../folder-listing.ts";
import { emptyLogFileBeginning, extendLogFileBeginning } from "../raftos/log-file-beginning.ts";
import { NeededFile, readsContent, replaceChangedFile, type FileCheck } from "../needed-file.ts";
import { snapshotBeside } from "../node-paths.ts";
import { SerialQueue } from "./serial-queue.ts";
import { FileCheckTimer } from "./file-check-timer.ts";
import { runInTimeSlices } from "../../../platform/index.ts";
import { LeftFiles, type UnusableFiles } from "./left-files.ts";
import { checksumOfFile, hasChecksum, readWal, readWalFromHandle } from "./read-wal.ts";
import { isSameSnapshot, isSameWalContent } from "./same-content.ts";
import {
  readSnapshot,
  snapshotIdOf,
  writeSnapshot,
  type SnapshotReadResult,
} from "./snapshot-file.ts";
import { walWithSnapshot, type MergedWalAndSnapshot } from "./wal-and-snapshot.ts";
import type { SnapshotId } from "./wal-record.ts";
import {
  encodeChangesInSteps,
  encodeSnapshotId,
  encodeWalInChunks,
  uncompactedLogFileBeginning,
  type EncodedRecords,
  type RecoveredWal,
  type WalOwner,
} from "./wal.ts";
import type { LogFileBeginning, SubscribedWal, WalSubscriber } from "../wal-subscriber.ts";

/** The result of opening a wal. Only with `opened` can a node start. */
export type OpenedWal =
  | {
      readonly kind: "opened";
      readonly wal: WalFile;
      readonly saved: Persistent;
      /** The log before its last truncation. Other files may lag behind and still hold it. */
      readonly earlierLog: Log | null;
      /** How many bytes we have cut off the end, because they looked like a torn write. */
      readonly tornBytes: number;
      /** Reports a snapshot that we could not use and did not need. We have kept it under another name. */
      readonly notice: Notice | undefined;
    }
  | UnusableFiles;

/** Thrown by a write that was torn because a user asked for it. */
export class TornWrite extends Error {
  constructor() {
    super("the write was torn");
  }
}

/** How long a node that starts waits for a held wal or snapshot. Stopping the cluster waits for that start. */
export const startTimeoutMillis = 10_000;

const noopSubscriber: WalSubscriber = {
  saved() {},
  async beforeCut() {},
  restarted() {},
};

/**
 * The file with everything that a node has saved, except the snapshot, which has a file of its own. We only
 * append to the wal or replace it as a whole, so what is durable stays durable. Only one process may write
 * to it, see `lockFolder`.
 *
 * The wal records a snapshot before we save it, and loses the entries that it replaces only afterwards. After a
 * crash at any step, `walWithSnapshot` can therefore combine the two files.
 */
export class WalFile implements SubscribedWal {
  readonly #path: string;
  readonly #owner: WalOwner;
  #file: FileHandle;
  /** The file at our last look. Our writes since then have changed its length and its times, but not its id. */
  #stamp: FileStamp | null = null;
  #length: number;
  /** The checksum of all bytes that the file should have. */
  #crc: number;
  /** False while the file has an older version, which cannot record a snapshot. */
  #recordsSnapshots: boolean;
  readonly #snapshotFile: NeededFile;
  #nextNumber: number;
  /** Everything that is durable. */
  #saved: Persistent;
  #logFile: LogFileBeginning;
  readonly #writes = new SerialQueue();
  #closed = false;
  #shouldTearWrite = false;
  readonly #checkTimer = new FileCheckTimer(() => this.#enqueueFileCheck());

  private constructor(
    about: { readonly path: string; readonly owner: WalOwner; readonly file: FileHandle },
    saved: Persistent,
    { length, nextNumber, logFile, snapshots }: RecoveredWal,
    crc: number,
  ) {
    this.#path = about.path;
    this.#owner = about.owner;
    this.#file = about.file;
    this.#saved = saved;
    this.#length = length;
    this.#crc = crc;
    this.#recordsSnapshots = snapshots !== null;
    const snapshotPath = snapshotBeside(about.path);
    this.#snapshotFile = new NeededFile(snapshotPath, async () =>
      isSameSnapshot(await readSnapshot(snapshotPath, this.#owner), this.#saved.snapshot),
    );
    this.#nextNumber = nextNumber;
    this.#logFile = logFile;
  }

  get saved(): Persistent {
    return this.#saved;
  }

  get log(): Log {
    return this.#saved.log;
  }

  get logFile(): LogFileBeginning {
    return this.#logFile;
  }

  /**
   * Creates the wal of a new node, which may begin with entries from raftos. The file gets its name only
   * when all of it is durable. Otherwise a crash could leave half of the entries unnoticed.
   *
   * Rejects if the name exists already, because that file may hold what another node has saved.
   */
  static async create(path: string, owner: WalOwner, saved: Persistent): Promise<void> {
    if ((await readFileStamp(path)) !== null) throw new Error(`${path} exists`);
    await writeAtomically(path, encodeWalInChunks(owner, saved, uncompactedLogFileBeginning));
  }

  /**
   * Opens the wal of a node that starts, and cuts off a write that a crash has torn.
   *
   * The last write may be only in the system's memory, not on the disk. That happens if the old process was
   * killed before its sync, or if the sync failed, because then the system may wrongly treat the data as
   * written. But the node will rely on this data. So we write it once more, and sync it first. We also sync
   * the folder, because the file may have got its name only just before.
   *
   * Rejects only if the disk fails, or if the path is not a file.
   */
  static async open(path: string, owner: WalOwner, known?: Log): Promise<OpenedWal> {
    let file: FileHandle;
    try {
      file = await openRegular(path, "durable", startTimeoutMillis);
    } catch (error) {
      if (!isNotFoundError(error)) throw error;
      await findFolderLease(path)?.look();
      return { kind: "missing" };
    }
    try {
      const recovery = await readWalFromHandle(
        file,
        owner,
        (bytes) => reportBytesRead(path, bytes),
        known,
      );
      if (recovery.kind !== "recovered") {
        await file.close();
        return recovery;
      }
      const snapshot = await readSnapshot(snapshotBeside(path), owner, startTimeoutMillis);
      const found = await walWithSnapshot(recovery, snapshot);
      if (found.kind !== "joined") {
        await file.close();
        return found;
      }
      await findFolderLease(path)?.confirm();
      const length = await repairEnd(file, path, recovery);
      await writeAgain(file, recovery.lastWrite, length);
      await file.sync();
      await syncFolder(dirname(path));
      const crc = await checksumOfFile(file);
      const wal = new WalFile({ path, owner, file }, found.saved, { ...recovery, length }, crc);
      return await wal.#finishRecovery(recovery, found, snapshot);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Finishes what a crash has interrupted, so that the wal and the snapshot agree. */
  async #finishRecovery(
    { earlierLog, tornBytes }: RecoveredWal,
    { saved, isRestarted }: MergedWalAndSnapshot,
    snapshot: SnapshotReadResult,
  ): Promise<OpenedWal> {
    this.#stamp = await readFileStamp(this.#path);
    if (isRestarted) await this.#replace(saved, emptyLogFileBeginning(saved.log.start));
    const isUseless = snapshot.kind !== "missing" && saved.snapshot === undefined;
    const notice = isUseless ? await moveAside(snapshotBeside(this.#path)) : undefined;
    if (saved.snapshot !== undefined) await this.#snapshotFile.remember();
    const rest = { earlierLog: isRestarted ? null : earlierLog, tornBytes, notice };
    return { kind: "opened", wal: this, saved, ...rest };
  }

  /**
   * Appends the changes in one write, and resolves when all of them are durable. For a snapshot, we first
   * save the changes before it, then its record, then the snapshot, then a new wal without the entries that it replaces.
   *
   * After one failure, this always rejects, and the node must stop. After a failed sync, the system may
   * wrongly treat the data as written. So a second attempt could succeed and still lose the data.
   */
  append(changes: readonly Change[], subscriber: WalSubscriber = noopSubscriber): Promise<void> {
    if (this.#closed) return Promise.reject(new Error("the wal is closed"));
    return this.#writes.enqueue(() => this.#writeAll(changes, subscriber));
  }

  /** Tears the current write, or the next one. Only half of it stays in the file, as after a crash. */
  tearWrite(): void {
    this.#shouldTearWrite = true;
  }

  logFileLost(): Promise<void> {
    // Do this at once, because the next cut of the wal starts from this value.
    this.#logFile = emptyLogFileBeginning(this.#saved.log.start);
    // The wal is closed. The next start notices the loss again.
    if (this.#closed) return Promise.resolve();
    return this.#writes.enqueue(async () => {
      // Whoever has changed the log file may have changed the wal too, and that version must not be lost.
      await this.#repairWal();
      await this.#replace(this.#saved, this.#logFile);
    });
  }

  /** Resolves when the file with this name holds all that we have appended, or when a write has failed. */
  async settled(): Promise<void> {
    await this.#writes.settled();
    if (this.#checkTimer.isPending) this.#enqueueFileCheck();
    await this.#writes.settled();
  }

  /** Writes the wal and the snapshot again if somebody has deleted or changed them. Rejects like `append`. */
  async restore(listing: FolderListing): Promise<void> {
    if ((await this.#isAnyTouched(listing)) && !this.#closed) await this.#enqueueRepair(listing);
  }

  /** Runs `act` while no change is being saved. Rejects like `append`. */
  async betweenWrites(act: () => Promise<void>): Promise<void> {
    if (!this.#closed) await this.#writes.enqueue(act);
  }

  /**
   * Closes the file after the last write, and writes deleted or changed files again. Resolves even if a write failed:
   * its caller knows, or finds the file missing.
   */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.settled();
    // Close it before looking. Without POSIX semantics, as on FAT, Windows removes a deleted file only then.
    await this.#file.close();
    await this.#enqueueRepair(FolderListing.empty, "last").catch(() => {});
    await this.#file.close();
  }

  /** The files as `close` has left them. Never rejects. */
  async leftFiles(): Promise<LeftFiles> {
    const [path, owner] = [this.#path, this.#owner];
    const afterFailure = this.#writes.hasFailed
      ? await this.#readAfterFailure().catch(() => undefined)
      : undefined;
    const snapshotStamp = this.#saved.snapshot === undefined ? null : this.#snapshotFile.stamp;
    const stamps = [this.#stamp, snapshotStamp];
    return afterFailure ?? new LeftFiles(path, owner, this.#saved, stamps, this.#crc);
  }

  /** Undefined if the wal is no longer the file that we wrote to. */
  async #readAfterFailure(): Promise<LeftFiles | undefined> {
    const found = await readFileStamp(this.#path);
    const isOurs = found !== null && found.id === this.#stamp?.id && found.bytes >= this.#length;
    return isOurs ? await LeftFiles.read(this.#path, this.#owner) : undefined;
  }

  /** Compares only stamps, so it need not wait for a write. Never rejects. */
  async #isAnyTouched(listing: FolderListing): Promise<boolean> {
    try {
      if (!isSameStamp(await readFileStamp(this.#path), this.#stamp)) return true;
      return this.#mayHaveSnapshot(listing) && (await this.#snapshotFile.isTouched());
    } catch {
      return false;
    }
  }

  #mayHaveSnapshot(listing: FolderListing): boolean {
    return this.#saved.snapshot !== undefined || listing.has(this.#snapshotFile.path);
  }

  async #writeAll(changes: readonly Change[], subscriber: WalSubscriber): Promise<void> {
    let batch: Change[] = [];
    for (const change of changes) {
      const { vote, log, snapshot } = change;
      if (snapshot === undefined) {
        batch.push(change);
        continue;
      }
      // In one change, the vote comes first, then the snapshot, then the new entries.
      if (vote !== null) batch.push({ vote, log: null });
      await this.#write(batch, subscriber);
      await this.#saveSnapshotAndCompact(snapshot, subscriber);
      batch = log === null ? [] : [{ vote: null, log }];
    }
    await this.#write(batch, subscriber);
  }

  /** Looks at the file after the writes that are under way. */
  #enqueueFileCheck(): void {
    this.#checkTimer.markChecked();
    // If this fails, the next append fails for the same reason, and its caller stops the node.
    void this.#enqueueRepair();
  }

  #enqueueRepair(listing = FolderListing.empty, check: FileCheck = "stamps"): Promise<void> {
    return this.#writes.enqueue(async () => {
      await findFolderLease(this.#path)?.confirm();
      await this.#repairIfChanged(listing, check);
    });
  }

  async #write(changes: readonly Change[], subscriber: WalSubscriber): Promise<void> {
    if (changes.length === 0) return;
    // Do not await undefined: then the write would begin only after the turn, in which other nodes may
    // still have work to do.
    const confirmed = findFolderLease(this.#path)?.confirm();
    if (confirmed !== undefined) await confirmed;
    if (this.#checkTimer.isDue()) await this.#repairIfChanged(FolderListing.empty);
    const steps = encodeChangesInSteps(changes, this.#nextNumber);
    const first = steps.next();
    const records = first.done === true ? first.value : await this.#encodeRest(steps);
    const start = this.#length;
    await this.#appendRecords(records);
    if (this.#shouldTearWrite) {
      this.#length = start + tornLength(records.text);
      await this.#file.truncate(this.#length);
      throw new TornWrite();
    }
    this.#saved = changes.reduce(applyChange, this.#saved);
    subscriber.saved(changes);
  }

  async #appendRecords({ text, nextNumber }: EncodedRecords): Promise<void> {
    this.#length = await writeDurably(this.#file, this.#length, text);
    // Another process may have taken the folder while we slept. Then the records do not count as saved.
    await findFolderLease(this.#path)?.confirm();
    this.#crc = crc32(text, this.#crc);
    this.#nextNumber = nextNumber;
  }

  /** Encodes a long write in slices. That takes time, so we then check again that the folder is ours. */
  async #encodeRest(steps: Generator<void, EncodedRecords>): Promise<EncodedRecords> {
    const encoded = await runInTimeSlices(steps);
    await findFolderLease(this.#path)?.confirm();
    return encoded;
  }

  /** The snapshot comes first, because the wal is of no use without it. */
  async #repairIfChanged(listing: FolderListing, check: FileCheck = "stamps"): Promise<void> {
    if (this.#mayHaveSnapshot(listing)) await this.#repairSnapshot(check);
    await this.#repairWal(check);
  }

  async #repairSnapshot(check: FileCheck): Promise<void> {
    if (!(await this.#snapshotFile.isChanged(check))) return;
    const [{ snapshot }, { path }] = [this.#saved, this.#snapshotFile];
    if (snapshot === undefined) await moveAsideAndReport(path);
    else await replaceChangedFile(path, (before) => this.#writeSnapshot(snapshot, before));
  }

  async #writeSnapshot(snapshot: Snapshot, beforeRename?: () => Promise<void>): Promise<void> {
    await makeWritable(this.#snapshotFile.path);
    await writeSnapshot(this.#snapshotFile.path, this.#owner, snapshot, beforeRename);
    await this.#snapshotFile.remember();
  }

  /**
   * Writes the wal again if somebody has deleted, replaced or edited it, such as git or a sync client. Otherwise our
   * next writes could go to a file without a name and be lost. For the same reason, we cannot wait until that program
   * has finished. If an edit keeps the length and comes among our own writes, only the last check notices it.
   */
  async #repairWal(check: FileCheck = "stamps"): Promise<void> {
    const found = await readFileStamp(this.#path);
    const isOurFile = found?.id === this.#stamp?.id && found?.bytes === this.#length;
    // At the last check, the file is closed.
    const looksUntouched =
      isOurFile &&
      (check === "last" ? isSameStamp(found, this.#stamp) : await this.#looksUntouched(found));
    const needsReading = found !== null && (!looksUntouched || readsContent(check, found));
    const isIntact = (needsReading ? await this.#holdsWhatIsSaved() : undefined) ?? looksUntouched;
    if (isIntact && isOurFile) {
      this.#stamp = found;
      return;
    }
    const write = (before?: () => Promise<void>) =>
      this.#replace(this.#saved, this.#logFile, before);
    await findFolderLease(this.#path)?.look();
    await makeWritable(this.#path);
    await (isIntact ? write() : replaceChangedFile(this.#path, write));
  }

  /**
   * After our own writes, the times of the file tell nothing. If somebody has cut it since the last look, these
   * writes have made it as long as before, but with zeros in between.
   */
  async #looksUntouched(found: FileStamp): Promise<boolean> {
    const before = this.#stamp?.bytes ?? 0;
    if (before === this.#length) return isSameStamp(found, this.#stamp);
    const end = Buffer.alloc(1);
    await readAt(this.#file, before - 1, end);
    return end.toString() === "\n";
  }

  /** Undefined if the file cannot be read. */
  async #holdsWhatIsSaved(): Promise<boolean | undefined> {
    const hasOurBytes = await hasChecksum(this.#path, this.#crc).catch(() => undefined);
    if (hasOurBytes !== false) return hasOurBytes;
    const { log } = this.#saved;
    const found = await readWal(this.#path, this.#owner, () => {}, log).catch(() => undefined);
    if (found === undefined) return undefined;
    const isWhole = found.kind === "recovered" && found.tornBytes === 0;
    return isWhole && (await isSameWalContent(found.saved, this.#saved));
  }

  async #saveSnapshotAndCompact(
    { snapshot, logStart }: SnapshotChange,
    subscriber: WalSubscriber,
  ): Promise<void> {
    const before = this.#saved.log;
    invariant(
      snapshot.index >= before.start,
      "a snapshot stands for all that is gone from the log",
    );
    const id = await snapshotIdOf(snapshot);
    await subscriber.beforeCut();
    // Both files are about to be replaced, and a version that somebody has put there must not be lost.
    await this.#repairIfChanged(await FolderListing.read(dirname(this.#path)));
    await this.#recordSnapshot(id);
    await this.#writeSnapshot(snapshot);
    const isKept = termAt(before, snapshot.index) === snapshot.term;
    const log = logWithSnapshot(before, { snapshot, logStart });
    this.#saved = { ...this.#saved, snapshot, log };
    // Without a cut, we still need the stamp that the record has given to the file.
    if (isKept && log.start === before.start) return await this.#repairWal();
    const logFile = isKept
      ? await extendLogFileBeginning(this.#logFile, before, log.start)
      : emptyLogFileBeginning(log.start);
    await this.#replace(this.#saved, logFile);
    if (!isKept) subscriber.restarted(log.start);
  }

  async #recordSnapshot(id: SnapshotId): Promise<void> {
    if (!this.#recordsSnapshots) await this.#replace(this.#saved, this.#logFile);
    await findFolderLease(this.#path)?.confirm();
    await this.#appendRecords(encodeSnapshotId(id, this.#nextNumber));
  }

  /** Replaces the wal with a new one that holds this, and writes to the new one from then on. */
  async #replace(
    saved: Persistent,
    logFile: LogFileBeginning,
    beforeRename?: () => Promise<void>,
  ): Promise<void> {
    const written = { length: 0, nextNumber: 0, crc: 0 };
    const snapshot = saved.snapshot && (await snapshotIdOf(saved.snapshot));
    // Windows cannot replace an open file.
    await this.#file.close();
    await writeAtomically(
      this.#path,
      encodeWalInChunks(this.#owner, saved, logFile, written, snapshot),
      "umask",
      beforeRename,
    );
    this.#file = await openRegular(this.#path, "durable", heldTimeoutMillis.essential);
    this.#stamp = await readFileStamp(this.#path);
    this.#length = written.length;
    this.#crc = written.crc;
    this.#recordsSnapshots = true;
    this.#nextNumber = written.nextNumber;
    this.#saved = saved;
    this.#logFile = logFile;
  }
}

/** A new file inherits the mode of a copy that has taken its place. Windows could not even replace a read-only one. */
async function makeWritable(path: string): Promise<void> {
  const found = await lstat(path).catch(() => undefined);
  if (found?.isFile() !== true || (found.mode & 0o600) === 0o600) return;
  // If this fails, so does the next write, which reports it.
  await chmod(path, (found.mode & 0o777) | 0o600).catch(() => {});
}

function applyChange(saved: Persistent, { vote, log }: Change): Persistent {
  const voted = vote === null ? saved : { ...saved, ...vote };
  if (log === null) return voted;
  return { ...voted, log: append(truncateFrom(saved.log, log.from), log.entries) };
}

/**
 * Makes the wal end with a whole line, and returns its length. A file that somebody has shortened looks like a torn
 * write, so the bytes that we cut off are appended to `NAME.wal.cut`.
 */
async function repairEnd(
  file: FileHandle,
  path: string,
  { length, tornBytes, lacksNewline }: RecoveredWal,
): Promise<number> {
  if (tornBytes > 0) {
    const backupPath = `${path}.cut`;
    if ((await readFileStamp(backupPath)) === null) await writeAtomically(backupPath, []);
    const backup = await openRegular(backupPath, "write");
    try {
      const bytes = Buffer.alloc(tornBytes + 1, "\n");
      await readAt(file, length, bytes.subarray(0, tornBytes));
      await writeAt(backup, (await backup.stat()).size, bytes);
      await backup.sync();
    } finally {
      await backup.close();
    }
    await file.truncate(length);
  }
  return lacksNewline ? await writeDurably(file, length, "\n") : length;
}

async function writeAgain(file: FileHandle, from: number, end: number): Promise<void> {
  const bytes = Buffer.allocUnsafe(end - from);
  await readAt(file, from, bytes);
  await writeAt(file, from, bytes);
}

/** How many characters of a torn write stay in the file: about half. The last line is never whole. */
function tornLength(text: string): number {
  const half = Math.floor(text.length / 2);
  const endsAfterRecord = text[half - 1] === "\n" || text[half] === "\n";
  return endsAfterRecord ? half - 2 : half;
}
