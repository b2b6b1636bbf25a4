import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { TestContext } from "node:test";
import {
  nothingSaved,
  type Change,
  type Entry,
  type Snapshot,
} from "../../../../src/raft/index.ts";
import { compareFiles } from "../../../../src/sources/live/compare-files.ts";
import { openNodeFiles, type NodeFiles } from "../../../../src/sources/live/node-files.ts";
import { logLine } from "../../../../src/sources/live/raftos/raftos-format.ts";
import { WalFile } from "../../../../src/sources/live/wal/wal-file.ts";
import type { Failure, Notice } from "../../../../src/trace/index.ts";
import { folderFor } from "./folders.ts";
import { entries, logChange, voteChange } from "./logs.ts";

// The files of one node in a folder, and the changes that tests make to them.

export const stem = "127.0.0.1_8000";
export const member = { id: "n1", name: "node1", address: "127.0.0.1:8000" };
export const owner = { node: "n1", cluster: "cluster-1" };
export const members = [member, { id: "n2", name: "node2", address: "127.0.0.1:8001" }];

export function snapshotOf(index: number, term: number, data: string): Snapshot {
  const configuration = { voters: ["n1", "n2"], outgoing: [], learners: [] };
  return { index, term, configuration, data };
}

/** A change that only saves a snapshot and drops the log up to `logStart`. */
export function snapshotChange(snapshot: Snapshot, logStart: number): Change {
  return { vote: null, log: null, snapshot: { snapshot, logStart } };
}

/** The files of a node, with the notices at its start and since. */
export interface OpenedNode {
  readonly files: NodeFiles;
  readonly notices: readonly Notice[];
  readonly laterNotices: readonly Notice[];
}

export async function open(t: TestContext, folder: string): Promise<OpenedNode> {
  const opened = await tryToOpen(folder);
  assert(opened.kind === "opened", JSON.stringify(opened));
  t.after(() => opened.files.close());
  return opened;
}

/** Calls `fileFailed` for a file that the node can go on without. */
export async function tryToOpen(
  folder: string,
  fileFailed = (_node: string, file: string, error: unknown): void => {
    throw new Error(`${file}: ${String(error)}`, { cause: error });
  },
): Promise<
  | ({ readonly kind: "opened" } & OpenedNode)
  | { readonly kind: "failed"; readonly failure: Failure }
> {
  const laterNotices: Notice[] = [];
  const options = { folder, cluster: owner.cluster, addressOf, fileFailed };
  const opened = await openNodeFiles(member, options, (notice) => laterNotices.push(notice));
  if (opened.kind === "failed") return opened;
  const { files } = opened;
  return { kind: "opened", files, notices: files.notices, laterNotices };
}

export async function newNode(t: TestContext): Promise<string> {
  const folder = await folderFor(t);
  await WalFile.create(join(folder, `${stem}.wal`), owner, nothingSaved);
  return folder;
}

export function content(folder: string, ending: string): Promise<string> {
  return readFile(join(folder, `${stem}.${ending}`), "utf8");
}

export function put(folder: string, ending: string, text: string): Promise<void> {
  return writeFile(join(folder, `${stem}.${ending}`), text);
}

export function lines(words: string): string {
  return entries(words).map(logLine).join("");
}

export function addressOf(id: string): string {
  return members.find((each) => each.id === id)?.address ?? id;
}

export async function differencesIn(folder: string): Promise<readonly unknown[]> {
  const { signal } = new AbortController();
  const nodes = [{ member, running: null }];
  return await compareFiles({ folder, cluster: owner.cluster, nodes, addressOf, signal });
}

export const ownSnapshot = snapshotOf(4, 1, '{"a": 1, "b": 1}');
export const installedSnapshot = snapshotOf(9, 2, '{"a": 2, "b": 1, "c": 1}');

/** Steps in the life of a node: its saves, and what it applies after each. */
export const lifeSteps: readonly {
  readonly save: readonly Change[];
  readonly restored?: Snapshot;
  readonly applied?: readonly Entry[];
}[] = [
  { save: [voteChange(1, "n1"), logChange(1, "1 1a 1 1b 1c")], applied: entries("1 1a 1 1b") },
  // The node's own snapshot, with entries before and after it in the same write.
  { save: [logChange(6, "1d"), snapshotChange(ownSnapshot, 3), logChange(7, "1e 1f")] },
  { save: [logChange(7, "1g")] },
  // A snapshot from a leader. The node does not have the log that it replaces.
  {
    save: [
      {
        vote: { currentTerm: 2, votedFor: null },
        log: { from: 10, entries: entries("2 2x") },
        snapshot: { snapshot: installedSnapshot, logStart: 9 },
      },
    ],
    restored: installedSnapshot,
    applied: entries("2"),
  },
  { save: [logChange(12, "2y")], applied: entries("2x 2y") },
];
