import { conflictOriginalOf } from "../../../platform/index.ts";
import { readJson } from "../../../trace/index.ts";
import { TraceEncoder } from "../codec/codec.ts";
import { historyAuthor } from "../reading/remark-authors.ts";

// A cluster's history is all its runs. Each run is stored in parts, and each part is a saved run of its own.

/** A file that may be a part of a history: on disk, in a zip, or in a report. */
export interface StoredFile {
  /** The name without a folder. */
  readonly name: string;
  readonly bytes: number;
  readonly read: () => Promise<Uint8Array>;
}

/** Where a part belongs. Both numbers count from 1. */
export interface HistoryPartId {
  readonly run: number;
  readonly part: number;
  /** The beginning of the cluster's id. */
  readonly cluster: string;
}

export type ClusterHistoryFile<File extends StoredFile = StoredFile> = File & HistoryPartId;

export const clusterHistoryLimits = {
  /** The events of one part. The state of the cluster, with which a part begins, does not count. */
  partBytes: 1024 * 1024,
  /** All parts. Only those that `partsToDrop` never drops can exceed it. */
  bytes: 16 * 1024 * 1024,
  parts: 128,
};

export function partFileName({ run, part, cluster }: HistoryPartId): string {
  return `run${run}-part${part}-${cluster}.rafttrace`;
}

/** A sync client's conflict copy of a part counts as that part. */
export function parsePartFileName(fileName: string): HistoryPartId | undefined {
  const name = conflictOriginalOf(fileName, /^run\d{1,9}-part\d{1,9}-[\w-]{8}/) ?? fileName;
  const [, run, part, cluster] =
    /^run(\d{1,9})-part(\d{1,9})-([\w-]{8})\.rafttrace$/.exec(name) ?? [];
  return cluster === undefined ? undefined : { run: Number(run), part: Number(part), cluster };
}

/** What the parts call the cluster of this `cluster.json`; undefined if the text names no cluster. */
export function parseClusterId(text: string): string | undefined {
  const json = readJson(text, text.length);
  const value = json.kind === "json" ? json.value : null;
  const id = typeof value === "object" && value !== null && "cluster" in value && value.cluster;
  return typeof id === "string" ? /^[\w-]{8}/.exec(id)?.[0] : undefined;
}

/**
 * The parts of one cluster's history, oldest first. If the cluster is not known, the parts must all be of the same
 * one.
 */
export function selectClusterHistoryFiles<File extends StoredFile>(
  files: readonly File[],
  cluster: string | undefined,
): readonly ClusterHistoryFile<File>[] {
  // A part only grows. So of several copies, such as those in a backup, the largest is the newest.
  const bySize = files.toSorted((one, other) => one.bytes - other.bytes);
  const named = bySize.flatMap((file) => {
    const part = parsePartFileName(file.name);
    return part === undefined ? [] : [{ ...file, ...part, name: partFileName(part) }];
  });
  const parts = [...new Map(named.map((file) => [file.name, file])).values()];
  const clusterHistories = Map.groupBy(parts, (part) => part.cluster);
  const [only] = clusterHistories.size === 1 ? clusterHistories.values() : [];
  const own = cluster === undefined ? only : clusterHistories.get(cluster);
  return (own ?? []).toSorted((one, other) => one.run - other.run || one.part - other.part);
}

/** The moments that earn points, or that a report shows. */
export const milestones = [
  "election",
  "crash",
  "successor",
  "outage",
  "commit",
  "catchUp",
  "partition",
  "heal",
  "finding",
] as const;

export type Milestone = (typeof milestones)[number];

/**
 * What a part says about itself:
 * - `version 1`: The version of this metadata.
 * - `afterGap`: Events other than heartbeats are missing before this part.
 * - `goesOn`: The run continues in another part.
 * - `stopped`: The cluster was stopped. A part with neither `goesOn` nor `stopped` was interrupted, or is still
 *   being written.
 * - `election`, `crash`, `successor`, `outage`, `commit`, `catchUp`, `partition`, `heal`, `finding`: The part
 *   contains this milestone. `successor` is the election of another node after a crash, `outage` is a failed
 *   election while no majority is running, and `catchUp` is the start of a node whose log is behind.
 */
export type PartNote = "version 1" | "afterGap" | "goesOn" | "stopped" | Milestone;

/** A note as a remark, without its newline. */
export function noteLine(note: PartNote): string {
  return [...new TraceEncoder().remark({ by: historyAuthor, text: note, details: "" })].join("");
}

/** A client's command cannot look like a note, because its quotes are escaped. */
export function hasNote(part: Uint8Array, note: PartNote): boolean {
  return Buffer.from(part.buffer, part.byteOffset, part.length).includes(noteLine(note));
}

export function milestonesIn(part: Uint8Array): readonly Milestone[] {
  return milestones.filter((milestone) => hasNote(part, milestone));
}

export interface PartRetentionInfo {
  readonly bytes: number;
  readonly milestones: readonly Milestone[];
}

/**
 * The oldest parts that a history must lose to fit the limits. It keeps its first and its newest part, and for each
 * milestone the first part that has it and the part after that one, which shows how it ended.
 */
export function partsToDrop<Part extends PartRetentionInfo>(
  parts: readonly Part[],
  limits: Pick<typeof clusterHistoryLimits, "bytes" | "parts">,
): readonly Part[] {
  const firsts = milestones
    .map((milestone) => parts.findIndex((part) => part.milestones.includes(milestone)))
    .filter((at) => at >= 0);
  const kept = new Set([0, parts.length - 1, ...firsts.flatMap((at) => [at, at + 1])]);
  const dropped: Part[] = [];
  let bytes = parts.reduce((sum, part) => sum + part.bytes, 0);
  for (const [at, part] of parts.entries()) {
    if (bytes <= limits.bytes && parts.length - dropped.length <= limits.parts) break;
    if (kept.has(at)) continue;
    dropped.push(part);
    bytes -= part.bytes;
  }
  return dropped;
}
