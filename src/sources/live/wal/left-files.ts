import { setTimeout as sleep } from "node:timers/promises";
import { findFolderLease } from "../../../platform/node/index.ts";
import type { Persistent } from "../../../raft/index.ts";
import { moveAsideAndReport } from "../derived-file.ts";
import { isSameStamp, readFileStamp, type FileStamp } from "../file-change-detector.ts";
import type { FolderListing } from "../folder-listing.ts";
import { readsContent, type FileCheck } from "../needed-file.ts";
import { snapshotBeside } from "../node-paths.ts";
import { hasChecksum, readWal } from "./read-wal.ts";
import { isSameSnapshot, isSameWalContent } from "./same-content.ts";
import { readSnapshot } from "./snapshot-file.ts";
import { walWithSnapshot, type UnusableSnapshot } from "./wal-and-snapshot.ts";
import type { RecoveredWal, WalOwner, WalRecoveryResult } from "./wal.ts";

/** Why a node cannot start from its wal and its snapshot. */
export type UnusableFiles =
  | { readonly kind: "missing" }
  | Exclude<WalRecoveryResult, RecoveredWal>
  | UnusableSnapshot;

/** The stamps of a wal and of its snapshot; undefined if one is not known. */
type Stamps = readonly (FileStamp | null | undefined)[];

/** A file that has changed within this time may be the right one, which a slow program is still copying. */
const restMillis = 1_000;
/** A start or a stop waits for such a copy at most this often. */
const maxWaits = 10;

/**
 * The wal and the snapshot as a node left them when it went down. With any other version, the node could have
 * forgotten a vote or an entry, or remember another past. So it has lost its disk until these files are back.
 */
export class LeftFiles {
  readonly #path: string;
  readonly #owner: WalOwner;
  readonly #saved: Persistent;
  /** The checksum of the wal's bytes, if it is known. */
  readonly #crc: number | undefined;
  /** The result of the last comparison, which holds as long as the files have these stamps. */
  #compared: { readonly stamps: Stamps; readonly loss: UnusableFiles | undefined };
  /** The stamps with which a file had another version, and when we first saw them, by `performance.now()`. */
  #suspected: { readonly stamps: Stamps; readonly since: number } | undefined;
  #checking: Promise<unknown> = Promise.resolve();

  constructor(path: string, owner: WalOwner, saved: Persistent, stamps: Stamps, crc?: number) {
    this.#path = path;
    this.#owner = owner;
    this.#saved = saved;
    this.#crc = crc;
    this.#compared = { stamps, loss: undefined };
  }

  /** Takes the files as they are. For a node whose last write has failed, so that a part of it may be there. */
  static async read(path: string, owner: WalOwner): Promise<LeftFiles | undefined> {
    const wal = await readWal(path, owner, () => {});
    if (wal?.kind !== "recovered") return undefined;
    const found = await readSnapshot(snapshotBeside(path), owner);
    const saved =
      found.kind === "snapshot" ? { ...wal.saved, snapshot: found.snapshot } : wal.saved;
    return new LeftFiles(path, owner, saved, []);
  }

  /**
   * Undefined if the node may start. Before the last check, also if that is not known yet. The calls run one after the
   * other, so no earlier one can move a file that the node has opened. Rejects if the disk fails, or if the folder is no
   * longer ours, or if another program holds a file for longer than `timeoutMillis`.
   */
  findLoss(
    listing: FolderListing,
    check: FileCheck,
    timeoutMillis?: number,
  ): Promise<UnusableFiles | undefined> {
    const loss = this.#checking.then(() => this.#findLoss(listing, check, timeoutMillis));
    this.#checking = loss.catch(() => undefined);
    return loss;
  }

  /**
   * A damaged file stays in its place, because every start refuses it. Another valid version is moved aside once it has
   * rested: after the cluster has stopped, nobody would know that it is the wrong one.
   */
  async #findLoss(
    listing: FolderListing,
    check: FileCheck,
    timeoutMillis: number | undefined,
  ): Promise<UnusableFiles | undefined> {
    for (let waits = 0; ; waits++) {
      const stamps = await this.#readStamps(listing);
      const isKnown = areSame(stamps, this.#compared.stamps);
      if (isKnown && !stamps.some((stamp) => readsContent(check, stamp)))
        return this.#compared.loss;
      const { loss, others } = await this.#compare(timeoutMillis);
      if (others.length === 0 || this.#hasRested(await this.#readStamps(listing), stamps)) {
        for (const path of others) await moveAsideAndReport(path);
        this.#compared = { stamps: others.length === 0 ? stamps : [], loss };
        return loss;
      }
      if (check !== "last") return undefined;
      if (waits === maxWaits) return loss ?? { kind: "missing" };
      await sleep(restMillis);
    }
  }

  async #readStamps(listing: FolderListing): Promise<Stamps> {
    const stamps = [];
    for (const path of [this.#path, snapshotBeside(this.#path)])
      stamps.push(listing.has(path) ? await readFileStamp(path) : null);
    return stamps;
  }

  /** `compared` are the stamps from before the files were read. */
  #hasRested(stamps: Stamps, compared: Stamps): boolean {
    if (this.#suspected === undefined || !areSame(stamps, this.#suspected.stamps))
      this.#suspected = { stamps, since: performance.now() };
    // A timer may fire a little early.
    return (
      areSame(stamps, compared) && performance.now() - this.#suspected.since > 0.9 * restMillis
    );
  }

  /** `others` are the files that hold another valid version. The loss is what remains without them. */
  async #compare(
    timeoutMillis: number | undefined,
  ): Promise<{ loss: UnusableFiles | undefined; others: readonly string[] }> {
    await findFolderLease(this.#path)?.look();
    const snapshotPath = snapshotBeside(this.#path);
    const found = await readSnapshot(snapshotPath, this.#owner, timeoutMillis);
    const isSame = isSameSnapshot(found, this.#saved.snapshot);
    if (
      isSame &&
      this.#crc !== undefined &&
      (await hasChecksum(this.#path, this.#crc, timeoutMillis))
    )
      return { loss: undefined, others: [] };
    const isOther = found.kind === "snapshot" && !isSame;
    const others = isOther ? [snapshotPath] : [];
    const wal = await readWal(this.#path, this.#owner, () => {}, this.#saved.log, timeoutMillis);
    if (wal?.kind !== "recovered") return { loss: wal ?? { kind: "missing" }, others };
    if (!(await isSameWalContent(wal.saved, this.#saved)))
      return { loss: { kind: "missing" }, others: [...others, this.#path] };
    const joined = await walWithSnapshot(wal, isOther ? { kind: "missing" } : found);
    return { loss: joined.kind === "joined" ? undefined : joined, others };
  }
}

function areSame(found: Stamps, known: Stamps): boolean {
  return found.every((stamp, at) => isSameStamp(stamp ?? null, known[at]));
}
