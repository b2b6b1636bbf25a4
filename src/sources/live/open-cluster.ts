import { lstat, mkdir, readdir, stat } from "node:fs/promises";
import { nanoid } from "nanoid";
import {
  presets,
  type Listener,
  type Member,
  type Preset,
  type PresetName,
} from "../../cluster/index.ts";
import { logOf, paperOnly, unreachable, type Extensions, type NodeId } from "../../raft/index.ts";
import { isNotFoundError, removeLeftovers, toFileResult } from "../../platform/node/index.ts";
import {
  maxClusterSize,
  readClusterFile,
  writeClusterFile,
  type ClusterFile,
} from "./cluster-file.ts";
import { readCrashedNodes } from "./crash-marks.ts";
import { archiveCluster } from "./archive-cluster.ts";
import { lockFolder, type FolderLost } from "./folder-lock/folder-lock.ts";
import { freePorts } from "./sockets/free-ports.ts";
import { readRaftosFolder, type RaftosNode } from "./raftos/import-raftos.ts";
import { LiveCluster } from "./live-cluster.ts";
import { pathsOf, type NodePaths } from "./node-paths.ts";
import { loopback } from "./sockets/sockets.ts";
import type { SnapshotThreshold } from "./node-environment.ts";
import { WalFile } from "./wal/wal-file.ts";

/** What we found in a folder in which a cluster should start. */
export type FolderContents =
  | { readonly kind: "nothing" }
  | { readonly kind: "cluster"; readonly size: number }
  /** Only files of raftos. A new cluster begins with their entries. */
  | { readonly kind: "raftosFiles"; readonly size: number }
  | { readonly kind: "unusable"; readonly problems: readonly FolderProblem[] };

export interface FolderProblem {
  readonly file: string;
  /** Counted from 1; null if the problem is about the whole file. */
  readonly line: number | null;
  readonly reason: string;
}

export interface OpenOptions {
  /** Created if it does not exist. */
  readonly folder: string;
  readonly size: number;
  /** If true, we first move the files of the old cluster to `earlier/`, and then begin a new one. */
  readonly startAnew: boolean;
  /** If true, the nodes that were crashed stay down. By default every node starts. */
  readonly keepsCrashes?: boolean;
  /** How fast the cluster runs: the name of one of our presets, or a preset of your own. */
  readonly preset: PresetName | Preset;
  /** What the nodes do beyond Figure 2. By default nothing. */
  readonly extensions?: Extensions;
  /**
   * If true, followers notice at once that the process of their leader has ended, and wait only for the random
   * part of their election timeout. By default they wait for the whole timeout, as in the paper.
   */
  readonly quickElections?: boolean;
  /** When the nodes take snapshots. By default never. */
  readonly snapshotAfter?: SnapshotThreshold;
  /** Gets every event, from the first one on. */
  readonly listener: Listener;
  /** Called if a file cannot be written, but the node can go on without it. */
  readonly fileFailed?: (node: NodeId, file: string, error: unknown) => void;
  /**
   * Called if another process has started the cluster of this folder, or if the folder was moved. The first
   * can happen while a laptop sleeps, or if the folder is synced between computers. Our cluster then writes
   * nothing more and closes.
   */
  readonly folderLost?: (error: FolderLost) => void;
  /**
   * Called when another process asks us to stop the cluster. The folder stays ours until this settles. Without
   * it, we cannot be asked.
   */
  readonly askedToStop?: () => Promise<void>;
  /** If true, and another process runs the cluster, we ask it to stop, and start when it has done so. */
  readonly stopsHolder?: boolean;
  /**
   * Called if we cannot use this file yet, because another program keeps it open. We try for up to a minute.
   */
  readonly waitsFor?: (file: string) => void;
  /**
   * Called if somebody has deleted a file of the running cluster, or changed one that a start needs, so that we have
   * written it again. `keptAs` is the name under which we kept the changed version; null if the file was missing.
   */
  readonly wroteAgain?: (file: string, keptAs: string | null) => void;
  /** Called if we have renamed a file from another time, so that no node starts from it. */
  readonly movedAside?: (file: string, keptAs: string) => void;
  /** Called for each connection between two running nodes that fails to open for some seconds. */
  readonly cannotConnect?: (error: Error) => void;
  /** Called with the share of the nodes' files that we have read so far, from 0 to 1. */
  readonly progress?: (share: number) => void;
  /** Called once the folder is ours. The nodes start when it has resolved. */
  readonly beforeStart?: (signal: AbortSignal) => Promise<void>;
  readonly signal: AbortSignal;
}

/** Thrown if we cannot start a cluster from the files in a folder. */
export class OpenFailure extends Error {
  override readonly name = "OpenFailure";
  readonly problems: readonly FolderProblem[];

  constructor(problems: readonly FolderProblem[]) {
    super(problems.map(({ file, reason }) => `${file}: ${reason}`).join("\n"));
    this.problems = problems;
  }
}

/** Looks into a folder without changing it. Rejects only if the disk fails. */
export async function inspectFolder(folder: string): Promise<FolderContents> {
  const contents = await readFolderContents(folder);
  switch (contents.kind) {
    case "cluster":
      return { kind: "cluster", size: contents.file.members.length };
    case "raftosFiles":
      return { kind: "raftosFiles", size: contents.nodes.length };
    case "nothing":
    case "unusable":
      return contents;
    default:
      return unreachable(contents);
  }
}

/**
 * Starts the cluster that the folder holds, or a new one if the folder holds none.
 *
 * @throws OpenFailure when the folder holds something that cannot be started
 * @throws FolderInUse when another process runs it
 */
export async function openCluster(options: OpenOptions): Promise<LiveCluster> {
  const { folder, signal, listener, preset, fileFailed = () => {} } = options;
  const { waitsFor = () => {}, wroteAgain = () => {}, movedAside = () => {} } = options;
  const { extensions = paperOnly, snapshotAfter = { entries: 0 } } = options;
  const { quickElections = false } = options;
  signal.throwIfAborted();
  await mkdir(folder, { recursive: true });
  // We do not follow a link. In a workspace that somebody else made, it could lead anywhere.
  if (!(await lstat(folder)).isDirectory()) {
    throw new OpenFailure([{ file: folder, line: null, reason: "this is a link, not a folder" }]);
  }
  let cluster: LiveCluster | undefined;
  let isOpen = false;
  let lost: FolderLost | undefined;
  const readProgress = new ReadProgress(options);
  const unlock = await lockFolder(folder, {
    signal,
    askedToStop: options.askedToStop,
    stopsHolder: options.stopsHolder,
    listener: {
      waitsFor,
      wroteAgain,
      movedAside,
      hasRead: (bytes) => {
        if (!isOpen) readProgress.take(bytes);
      },
    },
    lost: (error) => {
      lost = error;
      void cluster?.close();
      // If the cluster is not open yet, `openCluster` throws this error instead.
      if (isOpen) options.folderLost?.(error);
    },
  });
  try {
    await options.beforeStart?.(signal);
    signal.throwIfAborted();
    await removeLeftovers(folder);
    if (options.startAnew) await archiveCluster(folder, signal);
    const { file, imported } = await prepare(options);
    await readProgress.begin(file.members.map((member) => pathsOf(folder, member)));
    signal.throwIfAborted();
    cluster = new LiveCluster({
      folder,
      file,
      imported,
      unlock,
      listener,
      fileFailed: (...args) => {
        // After a cancelled start, a file that was not written is no problem to report. If even the folder is
        // gone, `folderLost` reports that.
        const isWithoutFolder = lost !== undefined || isNotFoundError(args[2]);
        if (!signal.aborted && !isWithoutFolder) fileFailed(...args);
      },
      cannotConnect: options.cannotConnect ?? (() => {}),
      extensions,
      quickElections,
      snapshotAfter,
      preset: typeof preset === "string" ? presets[preset] : preset,
      token: nanoid(32),
    });
    const opening = cluster;
    signal.addEventListener("abort", () => void opening.close(), { once: true });
    await cluster.start(options.keepsCrashes === true ? await readCrashedNodes(folder) : []);
    signal.throwIfAborted();
    if (lost !== undefined) throw lost;
    isOpen = true;
    return cluster;
  } catch (error) {
    if (cluster === undefined) await unlock();
    else await cluster.close();
    throw error;
  }
}

/**
 * Counts how much we have read at the start: of the wals, and of the `.log` files that we
 * compare with them.
 */
class ReadProgress {
  readonly #signal: AbortSignal;
  readonly #progress: (share: number) => void;
  #total = 0;
  #done = 0;
  #reported = 0;

  constructor({ signal, progress = () => {} }: Pick<OpenOptions, "signal" | "progress">) {
    this.#signal = signal;
    this.#progress = progress;
  }

  async begin(nodes: readonly NodePaths[]): Promise<void> {
    for (const file of nodes.flatMap(({ wal, log }) => [wal, log])) {
      const found = await toFileResult(stat(file));
      if (found.kind === "found") this.#total += found.value.size;
    }
  }

  /** @throws if the start was cancelled, so that we stop reading */
  take(bytes: number): void {
    this.#signal.throwIfAborted();
    this.#done += bytes;
    if (this.#total === 0) return;
    const percent = Math.min(Math.floor((100 * this.#done) / this.#total), 100);
    if (percent === this.#reported) return;
    this.#reported = percent;
    this.#progress(percent / 100);
  }
}

type Contents =
  | { readonly kind: "nothing" }
  | { readonly kind: "cluster"; readonly file: ClusterFile }
  | { readonly kind: "raftosFiles"; readonly nodes: readonly RaftosNode[] }
  | { readonly kind: "unusable"; readonly problems: readonly FolderProblem[] };

async function readFolderContents(folder: string): Promise<Contents> {
  const found = await readClusterFile(folder);
  if (found.kind === "cluster") return found;
  if (found.kind === "bad") {
    return unusable({ file: "cluster.json", line: null, reason: found.reason });
  }
  const wal = await strayWal(folder);
  if (wal !== undefined) {
    const reason =
      "this file holds a node's data, but the cluster.json that describes its cluster is missing";
    return unusable({ file: wal, line: null, reason });
  }
  const raftos = await readRaftosFolder(folder);
  if (raftos.kind === "none") return { kind: "nothing" };
  if (raftos.kind === "bad") return { kind: "unusable", problems: raftos.problems };
  const { nodes } = raftos;
  if (nodes.length <= maxClusterSize) return { kind: "raftosFiles", nodes };
  const reason = `these are the files of ${nodes.length} nodes; at most ${maxClusterSize} can run`;
  return unusable({ file: folder, line: null, reason });
}

/**
 * Finds a wal or a snapshot in a folder without a `cluster.json`; undefined if there is none.
 *
 * If there is one, we cannot begin a cluster from the `.log` files. After a snapshot, a `.log` need not
 * begin with the first entry, and only the wal knows with which entry it begins.
 */
async function strayWal(folder: string): Promise<string | undefined> {
  try {
    return (await readdir(folder)).find((name) => /_\d{1,5}\.(?:wal|snapshot)$/.test(name));
  } catch (error) {
    if (isNotFoundError(error)) return undefined;
    throw error;
  }
}

function unusable(problem: FolderProblem): Contents {
  return { kind: "unusable", problems: [problem] };
}

interface Prepared {
  readonly file: ClusterFile;
  /** True if we have just read the nodes' logs from files of raftos. */
  readonly imported: boolean;
}

/** Makes sure that the folder holds a cluster of the requested size. */
async function prepare({ folder, size }: OpenOptions): Promise<Prepared> {
  const contents = await readFolderContents(folder);
  if (contents.kind === "unusable") throw new OpenFailure(contents.problems);
  const existingSize =
    contents.kind === "cluster"
      ? contents.file.members.length
      : contents.kind === "raftosFiles"
        ? contents.nodes.length
        : size;
  if (!Number.isInteger(size) || size < 1 || size > maxClusterSize) {
    throw new RangeError(`a cluster has 1 to ${maxClusterSize} nodes, not ${size}`);
  }
  if (existingSize !== size) {
    const reason = `the folder contains a cluster of ${existingSize} nodes, not of ${size}`;
    throw new OpenFailure([{ file: folder, line: null, reason }]);
  }
  if (contents.kind === "cluster") return { file: contents.file, imported: false };
  const imported = contents.kind === "raftosFiles";
  return { file: await create(folder, imported ? contents.nodes : await newNodes(size)), imported };
}

/**
 * Creates the wal of every node, and then `cluster.json`. If the process ends before that, the folder holds
 * no cluster. Nothing is lost then, because no node has run yet.
 */
async function create(folder: string, nodes: readonly RaftosNode[]): Promise<ClusterFile> {
  const members = nodes.map(({ address }, i): Member => {
    return { id: `n${i + 1}`, name: `node${i + 1}`, address };
  });
  const idOf = new Map(members.map(({ id, address }) => [address, id]));
  const cluster = nanoid();
  for (const [i, member] of members.entries()) {
    const node = nodes[i];
    if (node === undefined) continue;
    const { currentTerm, votedForAddress, entries } = node.saved;
    const votedFor = votedForAddress === null ? null : (idOf.get(votedForAddress) ?? null);
    const saved = { currentTerm, votedFor, log: logOf(entries) };
    await WalFile.create(pathsOf(folder, member).wal, { node: member.id, cluster }, saved);
  }
  const file = {
    cluster,
    members,
    founders: members.map(({ id }) => id),
    departed: [],
    departing: [],
  };
  await writeClusterFile(folder, file);
  return file;
}

/** New nodes with empty logs, at the first free ports. */
async function newNodes(size: number): Promise<readonly RaftosNode[]> {
  const ports = await freePorts(size);
  return ports.map((port) => {
    const saved = { currentTerm: 0, votedForAddress: null, entries: [] };
    return { address: `${loopback}:${port}`, saved };
  });
}
