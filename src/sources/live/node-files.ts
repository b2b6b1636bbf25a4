import { basename } from "node:path";
import type { Member } from "../../cluster/index.ts";
import {
  nothingSaved,
  unreachable,
  type Change,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
  type Persistent,
  type Snapshot,
} from "../../raft/index.ts";
import type { Failure, Notice } from "../../trace/index.ts";
import { moveAsideAndReport, moveAsideIfExists, type OnNotice } from "./derived-file.ts";
import { errorText } from "../../platform/node/index.ts";
import { FolderListing } from "./folder-listing.ts";
import { pathsOf, type NodePaths } from "./node-paths.ts";
import { RaftosFiles } from "./raftos/raftos-files.ts";
import type { LeftFiles, UnusableFiles } from "./wal/left-files.ts";
import type { BadSnapshot } from "./wal/snapshot-file.ts";
import { startTimeoutMillis, WalFile } from "./wal/wal-file.ts";

export interface NodeFilesOptions {
  readonly folder: string;
  /** The id of the cluster. */
  readonly cluster: string;
  readonly addressOf: (id: NodeId) => string;
  /** The log of any node that runs. A node that starts has most of the same entries. */
  readonly knownLog?: () => Log | undefined;
  /** Called if a file that we write from the wal cannot be written. The node goes on without it. */
  readonly fileFailed: (node: NodeId, file: string, error: unknown) => void;
}

export type OpenedNodeFiles =
  | { readonly kind: "opened"; readonly files: NodeFiles }
  | { readonly kind: "failed"; readonly failure: Failure };

/** The files of a node during one life of the node: the wal, and the files that we write from it. */
export class NodeFiles {
  readonly notices: readonly Notice[];
  readonly walName: string;
  readonly #wal: WalFile;
  readonly #raftos: RaftosFiles;

  constructor(about: Pick<NodeFiles, "notices" | "walName">, wal: WalFile, raftos: RaftosFiles) {
    this.notices = about.notices;
    this.walName = about.walName;
    this.#wal = wal;
    this.#raftos = raftos;
  }

  /** Everything that is durable. */
  get saved(): Persistent {
    return this.#wal.saved;
  }

  /**
   * Saves the changes, and resolves when they are durable. After one failure, every later
   * call rejects, too.
   */
  save(changes: readonly Change[]): Promise<void> {
    return this.#wal.append(changes, this.#raftos);
  }

  /**
   * Tears the current write to the wal, or the next one. Only half of it reaches the file,
   * and `save` rejects.
   */
  tearWrite(): void {
    this.#wal.tearWrite();
  }

  /** Called when the state machine has taken its state from this snapshot. */
  restore(snapshot: Snapshot): void {
    this.#raftos.restored(snapshot);
  }

  apply(entries: readonly Entry[]): void {
    this.#raftos.applied(entries);
  }

  /** Writes each file again that somebody has deleted, and a changed wal or snapshot. Rejects like `save`. */
  async restoreFiles(listing: FolderListing): Promise<void> {
    await this.#wal.restore(listing);
    const deleted = await this.#raftos.findDeleted(listing);
    // While the wal saves a snapshot, it may itself write the `.log` again.
    if (deleted.length > 0) await this.#wal.betweenWrites(() => this.#raftos.writeAgain(deleted));
  }

  async settled(): Promise<void> {
    await this.#wal.settled();
    await this.#raftos.settled();
  }

  async close(): Promise<void> {
    await this.#wal.close();
    await this.#raftos.close();
  }

  /** Call this after `close`. Never rejects. */
  leftFiles(): Promise<LeftFiles> {
    return this.#wal.leftFiles();
  }
}

/**
 * Creates the empty wal of a node that joins the cluster. Files with its name are from another past, as after a
 * checkout of an older `cluster.json`. Their entries may have the same indexes and terms as ours, so Raft would never
 * repair them.
 */
export async function createNodeFiles(
  member: Member,
  { folder, cluster }: NodeFilesOptions,
): Promise<void> {
  const { wal, ...others } = pathsOf(folder, member);
  for (const path of [...Object.values(others), `${wal}.cut`]) await moveAsideIfExists(path);
  await moveAsideAndReport(wal);
  await WalFile.create(wal, { node: member.id, cluster }, nothingSaved);
}

/**
 * Reads everything that a node has saved, and updates the files that we write from the wal. `left` is missing if the
 * node has not run since the cluster started.
 */
export async function openNodeFiles(
  member: Member,
  { folder, cluster, addressOf, knownLog, fileFailed }: NodeFilesOptions,
  onNotice: OnNotice,
  left?: LeftFiles,
): Promise<OpenedNodeFiles> {
  const paths = pathsOf(folder, member);
  const walName = basename(paths.wal);
  try {
    const opened =
      (await left?.findLoss(await FolderListing.read(folder), "last", startTimeoutMillis)) ??
      (await WalFile.open(paths.wal, { node: member.id, cluster }, knownLog?.()));
    if (opened.kind !== "opened") {
      return { kind: "failed", failure: failureOfFiles(opened, paths) };
    }
    const { wal, saved, earlierLog, tornBytes, notice } = opened;
    const raftos = await RaftosFiles.open({
      paths,
      saved,
      earlierLog,
      wal,
      addressOf,
      onError: (file, error) => fileFailed(member.id, file, error),
      onNotice,
    });
    const torn: Notice = { kind: "tailCut", file: walName, bytes: tornBytes };
    const early = [tornBytes > 0 ? torn : undefined, notice].filter((each) => each !== undefined);
    const notices = [...early, ...raftos.notices];
    return { kind: "opened", files: new NodeFiles({ notices, walName }, wal, raftos.files) };
  } catch (error) {
    return { kind: "failed", failure: { kind: "disk", file: walName, error: errorText(error) } };
  }
}

export function failureOfFiles(found: UnusableFiles, paths: NodePaths): Failure {
  const file = basename(paths.wal);
  switch (found.kind) {
    case "missing":
      return { kind: "missingWal", file };
    case "foreign":
      return { kind: "foreignWal", file, owner: found.owner };
    case "damaged":
      return { kind: "damagedWal", file, line: found.line };
    case "unsupported":
      return { kind: "unsupportedWal", file, line: found.line };
    case "missingSnapshot":
      return { kind: "missingSnapshot", file: basename(paths.snapshot), index: found.index };
    case "badSnapshot":
      return snapshotFailure(found.found, basename(paths.snapshot), found.index);
    default:
      return unreachable(found);
  }
}

function snapshotFailure(found: BadSnapshot, file: string, index: LogIndex): Failure {
  switch (found.kind) {
    case "foreign":
      return { kind: "foreignWal", file, owner: found.owner };
    case "damaged":
      return { kind: "damagedSnapshot", file, line: found.line, index };
    case "unsupported":
      return { kind: "unsupportedWal", file, line: found.line };
    default:
      return unreachable(found);
  }
}
