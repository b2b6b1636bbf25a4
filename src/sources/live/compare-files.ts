import { basename } from "node:path";
import { crc32 } from "node:zlib";
import type { Member } from "../../cluster/index.ts";
import {
  entryAt,
  lastIndex,
  sameEntry,
  termAt,
  unreachable,
  type Log,
  type LogIndex,
  type NodeId,
  type Persistent,
  type Term,
} from "../../raft/index.ts";
import { errorText, isNotFoundError, readRegular } from "../../platform/node/index.ts";
import { readClusterFile } from "./cluster-file.ts";
import { Roster } from "./roster.ts";
import { pathsOf, type NodePaths } from "./node-paths.ts";
import { TimeSlicer, withLfEnds } from "../../platform/index.ts";
import { logLine, storageText } from "./raftos/raftos-format.ts";
import { isOlderStorage } from "./raftos/raftos-storage-file.ts";
import { findIndexMatchingState } from "./raftos/raftos-state-file.ts";
import { readSnapshot } from "./wal/snapshot-file.ts";
import { walWithSnapshot } from "./wal/wal-and-snapshot.ts";
import { readWal } from "./wal/read-wal.ts";
import type { LogFileBeginning } from "./wal-subscriber.ts";
import type { WalOwner } from "./wal/wal.ts";

/** A file of a node that does not hold what it should. */
export interface FileDifference {
  readonly node: NodeId;
  readonly file: string;
  readonly difference: Difference;
}

export type Difference =
  | { readonly kind: "unreadable"; readonly error: string }
  /** The file is missing. */
  | { readonly kind: "gone" }
  /** The wal belongs to another node or another cluster. */
  | { readonly kind: "foreign"; readonly owner: string }
  /** The wal is damaged, or written by another version, at this line. */
  | { readonly kind: "damaged"; readonly line: number }
  /** This is the first line that differs from what the node wrote. */
  | { readonly kind: "otherLine"; readonly line: number }
  /** The file should hold this term and this vote. `votedFor` is an address. */
  | { readonly kind: "otherVote"; readonly term: Term; readonly votedFor: string | null }
  /** The state in the file does not match the log, however many of its entries we apply. */
  | { readonly kind: "noState" }
  /** The file holds an old state: the node has applied more entries since. */
  | { readonly kind: "oldState" }
  | { readonly kind: "lacksEntry"; readonly index: LogIndex }
  /** The committed entry at `index` differs from the one in the log of the node `than`. */
  | { readonly kind: "otherEntry"; readonly index: LogIndex; readonly than: NodeId }
  /**
   * The lines up to this entry are not the ones that the node wrote. The wal no longer holds these entries,
   * so only a checksum shows the difference.
   */
  | { readonly kind: "otherBeginning"; readonly upTo: LogIndex }
  /** The wal no longer holds the entries up to this one, and no snapshot replaces them. */
  | { readonly kind: "noSnapshot"; readonly upTo: LogIndex };

export interface ComparedNode {
  readonly member: Member;
  /**
   * How far the node was when the comparison was requested. Its files may be further by now. Null if the
   * node is down.
   */
  readonly running: StoredProgress | null;
}

export interface StoredProgress {
  /** The last entry that was committed and that the node had saved. */
  readonly committed: LogIndex;
  readonly lastApplied: LogIndex;
}

export interface CompareOptions {
  readonly folder: string;
  /** The id of the cluster. */
  readonly cluster: string;
  readonly nodes: readonly ComparedNode[];
  /** Knows the nodes that have left, too, because a node may have voted for one of them. */
  readonly addressOf: (id: NodeId) => string;
  readonly signal: AbortSignal;
}

/**
 * Compares every node's files with its wal, and the nodes' logs with each other. Changes nothing.
 *
 * The nodes may run meanwhile. A node writes everything to its wal first. So we read the wal last, and it
 * may be ahead of the other files.
 */
export async function compareFiles(options: CompareOptions): Promise<readonly FileDifference[]> {
  const found: FileDifference[] = [];
  const logs: ComparedLog[] = [];
  const slicer = new TimeSlicer(() => options.signal.throwIfAborted());
  for (const node of options.nodes) {
    options.signal.throwIfAborted();
    const { differences, saved } = await compareNode(node, options, slicer);
    found.push(...differences);
    if (saved !== undefined) logs.push({ ...node, log: saved.log });
  }
  found.push(...(await compareLogs(logs, options.folder, slicer)));
  return found;
}

/** The names of the files in a cluster's folder that do not hold what their nodes wrote. */
export async function findEditedFiles(folder: string): Promise<readonly string[]> {
  const found = await readClusterFile(folder);
  if (found.kind !== "cluster") return [];
  const { members, addressOf } = new Roster(folder, found.file);
  const nodes = members.map((member) => ({ member, running: null }));
  const { signal } = new AbortController();
  const options = { folder, cluster: found.file.cluster, nodes, addressOf, signal };
  return (await compareFiles(options)).map(({ file }) => file);
}

interface NodeComparison {
  readonly differences: readonly FileDifference[];
  readonly saved: Persistent | undefined;
}

async function compareNode(
  { member, running }: ComparedNode,
  { folder, cluster, addressOf, signal }: CompareOptions,
  slicer: TimeSlicer,
): Promise<NodeComparison> {
  const paths = pathsOf(folder, member);
  const differences: FileDifference[] = [];
  const differs = (path: string, difference: Difference): void => {
    differences.push({ node: member.id, file: basename(path), difference });
  };
  const read = async (path: string): Promise<Buffer | undefined> => {
    try {
      return await bytesOf(path);
    } catch (error) {
      differs(path, { kind: "unreadable", error: errorText(error) });
      return undefined;
    }
  };
  const state = (await read(paths.stateMachine))?.toString("latin1");
  const log = await read(paths.log);
  const storage = (await read(paths.storage))?.toString("latin1");
  const truth = await readRecoveredState(
    paths,
    { node: member.id, cluster },
    { differs, signal, isRunning: running !== null },
  );
  if (truth === undefined) return { differences, saved: undefined };

  const { saved, logFile } = truth;
  // The node may have taken a snapshot since the comparison was requested. Its files may not show that yet,
  // so we do not check them then.
  const isCutSince = running !== null && saved.log.start > running.committed;
  const isTakenSince = running !== null && (saved.snapshot?.index ?? 0) > running.lastApplied;
  if (!isCutSince) {
    const committed = running?.committed ?? null;
    const written = { log: saved.log, logFile, committed };
    const difference = await logDifference(
      await normalizeLineEnds(log ?? Buffer.alloc(0), slicer),
      written,
      slicer,
    );
    if (difference !== undefined) {
      differs(paths.log, log === undefined ? { kind: "gone" } : difference);
    }
  }
  const { currentTerm: term, votedFor } = saved;
  const vote = votedFor === null ? null : addressOf(votedFor);
  const expected = { term, votedFor: vote };
  const isBehind = running !== null && isOlderStorage(storage, expected);
  if (storage !== storageText(expected) && !isBehind) {
    const other = { kind: "otherVote", ...expected } as const;
    differs(paths.storage, storage === undefined ? { kind: "gone" } : other);
  }
  if (!isTakenSince) {
    const held = state === undefined ? 0 : await findIndexMatchingState(state, saved, slicer);
    if (held === undefined) {
      differs(paths.stateMachine, { kind: "noState" });
    } else if (held < lastCommand(saved, running?.lastApplied ?? 0)) {
      differs(paths.stateMachine, { kind: state === undefined ? "gone" : "oldState" });
    }
  }
  return { differences, saved };
}

interface RecoveredState {
  readonly saved: Persistent;
  readonly logFile: LogFileBeginning;
}

interface Reader {
  readonly differs: (path: string, difference: Difference) => void;
  readonly signal: AbortSignal;
  readonly isRunning: boolean;
}

/**
 * Reads the wal, then the snapshot. A node saves the snapshot before it cuts the wal, so this order never finds a
 * wal that is newer than its snapshot.
 */
async function readRecoveredState(
  paths: NodePaths,
  owner: WalOwner,
  { differs, signal, isRunning }: Reader,
): Promise<RecoveredState | undefined> {
  let path = paths.wal;
  try {
    const recovery = await readWal(path, owner, () => signal.throwIfAborted());
    if (recovery === undefined) differs(path, { kind: "gone" });
    else if (recovery.kind === "foreign") differs(path, recovery);
    else if (recovery.kind !== "recovered") differs(path, { kind: "damaged", line: recovery.line });
    if (recovery?.kind !== "recovered") return undefined;
    path = paths.snapshot;
    // A running node may have recorded another snapshot since we read its wal. It guards that file itself.
    const wal = isRunning ? { ...recovery, snapshots: null } : recovery;
    const found = await walWithSnapshot(wal, await readSnapshot(path, owner));
    switch (found.kind) {
      case "joined":
        return { saved: found.saved, logFile: recovery.logFile };
      case "missingSnapshot":
        differs(path, { kind: "noSnapshot", upTo: found.index });
        return undefined;
      case "badSnapshot":
        if (found.found.kind === "foreign") differs(path, found.found);
        else differs(path, { kind: "damaged", line: found.found.line });
        return undefined;
      default:
        return unreachable(found);
    }
  } catch (error) {
    signal.throwIfAborted();
    differs(path, { kind: "unreadable", error: errorText(error) });
    return undefined;
  }
}

/** The bytes of the file; undefined if the file does not exist. */
async function bytesOf(path: string): Promise<Buffer | undefined> {
  try {
    return await readRegular(path, Number.POSITIVE_INFINITY);
  } catch (error) {
    if (isNotFoundError(error)) return undefined;
    throw error;
  }
}

/** The bytes of a `.log` with our line ends. */
async function normalizeLineEnds(file: Buffer, slicer: TimeSlicer): Promise<Buffer> {
  if (!file.includes("\r")) return file;
  const pieces = Array.from({ length: Math.ceil(file.length / chunkBytes) }, (_, at) =>
    file.subarray(at * chunkBytes, (at + 1) * chunkBytes),
  );
  const converted: Uint8Array[] = [];
  for await (const piece of withLfEnds(pieces)) {
    converted.push(piece);
    if (slicer.isOver) await slicer.rest();
  }
  return Buffer.concat(converted);
}

interface WrittenLog {
  readonly log: Log;
  readonly logFile: LogFileBeginning;
  readonly committed: LogIndex | null;
}

/**
 * Finds the first line of a `.log` that differs from the log. Lines are counted from 1.
 *
 * A running node may be in the middle of a write, but its file must hold every entry up to `committed`. If
 * the node is down, `committed` is null, and the file must be complete.
 */
async function logDifference(
  file: Buffer,
  { log, logFile, committed }: WrittenLog,
  slicer: TimeSlicer,
): Promise<Difference | undefined> {
  let position = logFile.bytes;
  if (!(await matchesPrefixChecksum(file, logFile, slicer)))
    return { kind: "otherBeginning", upTo: log.start };
  for (let index = log.start + 1; index <= lastIndex(log); index++) {
    const entry = entryAt(log, index);
    const line = entry === undefined ? "" : logLine(entry);
    // Turn only this line into text. The whole file would hold up the extension host, and may be too long
    // for a JavaScript string.
    const found = file.toString("latin1", position, position + line.length + 1);
    if (!found.startsWith(line)) {
      const isBehind = committed !== null && index > committed;
      if (isBehind && line.startsWith(found)) return undefined;
      return { kind: "otherLine", line: index - logFile.after };
    }
    position += line.length;
    if (slicer.isOver) await slicer.rest();
  }
  if (position === file.length) return undefined;
  return { kind: "otherLine", line: lastIndex(log) - logFile.after + 1 };
}

/** Whether the first bytes of the file, as many as `bytes` says, have this checksum. */
async function matchesPrefixChecksum(
  file: Buffer,
  { bytes, crc }: LogFileBeginning,
  slicer: TimeSlicer,
): Promise<boolean> {
  let found = 0;
  for (let at = 0; at < bytes; at += chunkBytes) {
    found = crc32(file.subarray(at, Math.min(at + chunkBytes, bytes)), found);
    if (slicer.isOver) await slicer.rest();
  }
  return bytes <= file.length && found === crc;
}

const chunkBytes = 64 * 1024;

/** The index of the last entry up to `index` that changes the state machine; 0 if no entry does. */
function lastCommand({ log, snapshot }: Persistent, index: LogIndex): LogIndex {
  // We do not know the entries that a snapshot replaces. We see only whether their state is empty.
  const first = snapshot === undefined || snapshot.data === "{}" ? 0 : snapshot.index;
  let last = index;
  while (last > first && entryAt(log, last)?.kind !== "command") last--;
  return last;
}

interface ComparedLog extends ComparedNode {
  readonly log: Log;
}

/**
 * Compares the committed entries, which must be the same on all nodes (§5.4.3). Later entries may still be
 * overwritten. A node that is down may lack committed entries, or hold uncommitted entries in their place.
 */
async function compareLogs(
  logs: readonly ComparedLog[],
  folder: string,
  slicer: TimeSlicer,
): Promise<readonly FileDifference[]> {
  const committed = (log: ComparedLog): LogIndex => log.running?.committed ?? 0;
  const reference = logs.toSorted((one, other) => committed(other) - committed(one))[0];
  if (reference === undefined) return [];
  const found: FileDifference[] = [];
  for (const each of logs) {
    const isRunning = each.running !== null;
    const until = isRunning ? committed(each) : Math.min(committed(reference), lastIndex(each.log));
    // Entries that a log no longer holds were committed, and a snapshot replaces them.
    for (let index = Math.max(each.log.start, reference.log.start) + 1; index <= until; index++) {
      if (slicer.isOver) await slicer.rest();
      const [one, other] = [entryAt(each.log, index), entryAt(reference.log, index)];
      if (other === undefined || (one !== undefined && sameEntry(one, other))) continue;
      // Two entries with the same index and the same term must be equal (§5.3). But a node that is down may
      // hold an uncommitted entry of another term here.
      if (!isRunning && termAt(each.log, index) !== other.term) break;
      const difference: Difference =
        one === undefined
          ? { kind: "lacksEntry", index }
          : { kind: "otherEntry", index, than: reference.member.id };
      const file = basename(pathsOf(folder, each.member).wal);
      found.push({ node: each.member.id, file, difference });
      break;
    }
  }
  return found;
}
