import { invariant } from "./assert.ts";
import { sameConfiguration, type Configuration } from "./configuration.ts";
import type { LogIndex, Millis, Term } from "./units.ts";

/**
 * One entry of the log. A command is text that only the state machine understands. A no-op is the first entry
 * that a new leader appends: when it commits, the entries of earlier terms commit with it (§8).
 */
export type Entry =
  | ({ readonly kind: "command"; readonly term: Term } & Command)
  | { readonly kind: "noOp"; readonly term: Term }
  /** The members of the cluster from this entry on (§6). */
  | { readonly kind: "configuration"; readonly term: Term; readonly configuration: Configuration };

/** A command that a client wants to be applied. */
export interface Command {
  readonly command: string;
  /** Missing if the client will never repeat this command. */
  readonly session?: SessionMark;
}

/**
 * Identifies a command by its client and its number, so that a repeated command is recognised (dissertation
 * §6.3).
 */
export interface SessionMark {
  readonly client: string;
  /** Each client numbers its commands from 1 on. */
  readonly sequence: number;
  /** The leader's time when it appended the command. It never decreases along a log. */
  readonly time: Millis;
}

/**
 * The entries in order. The first one has index 1. Index 0 means "before the log" and has term 0.
 *
 * A snapshot may have replaced the entries up to `start` (§7), which are then gone from the log. `start` is 0
 * while no entry is gone. The term of the entry at `start` is still known, so that the entries after it can
 * be matched.
 *
 * The log is a persistent data structure: a version never changes, and versions share their equal parts. It
 * consists of plain data. Equal entries always give the same structure, so that deep equality works. The last
 * 1 to 32 entries are in `tail`. The entries before them are in a tree of `levels` levels, whose leaves hold
 * 32 entries each. Read a log only through the functions of this file.
 */
export interface Log {
  readonly start: LogIndex;
  readonly startTerm: Term;
  /** The number of entries that are not gone. */
  readonly length: number;
  readonly levels: number;
  readonly root: Branch;
  readonly tail: Leaf;
}

type Leaf = readonly Entry[];
type Branch = readonly (Branch | Leaf)[];

/** A number with this many bits tells the position in a leaf or in a branch. */
const bits = 5;
const width = 1 << bits;

export const emptyLog: Log = logAfter(0, 0);

/** An empty log that begins after `start`: the entries up to there are gone. */
export function logAfter(start: LogIndex, startTerm: Term): Log {
  return { start, startTerm, length: 0, levels: 1, root: [], tail: [] };
}

export function logOf(entries: readonly Entry[]): Log {
  return append(emptyLog, entries);
}

export function lastIndex(log: Log): LogIndex {
  return log.start + log.length;
}

/** The entry at `index`; undefined if it is gone, or if the index is outside the log. */
export function entryAt(log: Log, index: LogIndex): Entry | undefined {
  const at = index - log.start - 1;
  if (at < 0 || at >= log.length) return undefined;
  return leafAt(log, at >> bits)[at % width];
}

/**
 * The term of the entry at `index`, and 0 for index 0. Undefined before `start` and after the end of the log.
 */
export function termAt(log: Log, index: LogIndex): Term | undefined {
  return index === log.start ? log.startTerm : entryAt(log, index)?.term;
}

export function lastTerm(log: Log): Term {
  return log.tail.at(-1)?.term ?? log.startTerm;
}

/** The entries from `from` to `to`, including both. Entries that are gone from the log are left out. */
export function slice(log: Log, from: LogIndex, to: LogIndex = lastIndex(log)): readonly Entry[] {
  const start = Math.max(from - log.start, 1) - 1;
  const end = Math.min(to - log.start, log.length);
  if (start >= end) return [];
  const only = start >> bits;
  if (end - start === 1) {
    // Most slices have one entry, and a list that is written out is made faster.
    const entry = leafAt(log, only)[start % width];
    return entry === undefined ? [] : [entry];
  }
  if (only === (end - 1) >> bits) {
    return leafAt(log, only).slice(start - only * width, end - only * width);
  }
  const entries: Entry[] = [];
  if (end - start >= minPreallocatedLength) entries.length = end - start;
  let count = 0;
  for (let leaf = start >> bits; leaf * width < end; leaf++) {
    const first = leaf * width;
    const piece = leafAt(log, leaf);
    for (let at = Math.max(start - first, 0); at < piece.length && first + at < end; at++) {
      const entry = piece[at];
      if (entry !== undefined) entries[count++] = entry;
    }
  }
  return entries;
}

/**
 * A slice of this length or more gets its full length at once. Letting the list grow takes four times as
 * long.
 */
const minPreallocatedLength = 10_000;

/**
 * Returns the log with `entries` added at its end. The time depends on the number of new entries, not on the
 * length of the log.
 */
export function append(log: Log, entries: readonly Entry[]): Log {
  if (entries.length === 0) return log;
  let { levels, root, tail } = log;
  let leaves = treeLeafCount(log.length);
  for (let added = 0; added < entries.length;) {
    if (tail.length === width) {
      if (leaves === width ** levels) {
        root = [root];
        levels++;
      }
      root = withLeaf(root, levels, leaves, tail);
      leaves++;
      tail = [];
    }
    const end = Math.min(added + width - tail.length, entries.length);
    tail = concatEntries(tail, entries, added, end);
    added = end;
  }
  return { ...log, length: log.length + entries.length, levels, root, tail };
}

/**
 * Does the same as `[...leaf, ...entries.slice(from, to)]`, in half the time. Every node does this for every
 * entry.
 */
function concatEntries(leaf: Leaf, entries: readonly Entry[], from: number, to: number): Leaf {
  // A list that has its length from the start need not grow.
  // oxlint-disable-next-line unicorn/no-new-array
  const all = new Array<Entry>(leaf.length + to - from);
  let at = 0;
  for (const entry of leaf) all[at++] = entry;
  for (let next = from; next < to; next++) {
    const entry = entries[next];
    if (entry !== undefined) all[at++] = entry;
  }
  return all;
}

/**
 * Returns the log without its entries up to `start`, which are in a snapshot (§7). The time depends on the
 * number of entries that stay.
 */
export function compacted(log: Log, start: LogIndex): Log {
  if (start <= log.start) return log;
  const term = termAt(log, start);
  invariant(term !== undefined, "only what is in the log is compacted");
  return append(logAfter(start, term), slice(log, start + 1));
}

/** Returns the log without the entry at `index` and all entries after it. */
export function truncateFrom(log: Log, index: LogIndex): Log {
  const length = index - log.start - 1;
  if (length >= log.length) return log;
  if (length <= 0) return log.start === 0 ? emptyLog : logAfter(log.start, log.startTerm);
  const leaves = treeLeafCount(length);
  const tail = leafAt(log, leaves).slice(0, length - leaves * width);
  let { levels, root } = log;
  if (leaves === 0) return { ...log, length, levels: 1, root: [], tail };
  root = truncateBranch(root, levels, leaves);
  for (; levels > 1 && leaves <= width ** (levels - 1); levels--) {
    const [only] = root;
    invariant(isBranch(only), "a tree of several levels has branches at its top");
    root = only;
  }
  return { ...log, length, levels, root, tail };
}

/**
 * The first index at which two versions of a log differ. If they do not differ, it is the index after the end
 * of the shorter one. The time depends on how much differs, because equal leaves are the same object. Entries
 * that are gone from one version count as equal: they are committed.
 */
export function firstDifference(one: Log, other: Log): LogIndex {
  if (one.start !== other.start) return firstDifferentEntry(one, other);
  const length = Math.min(one.length, other.length);
  let leaf = treeLeafCount(length);
  while (leaf > 0 && leafAt(one, leaf - 1) !== leafAt(other, leaf - 1)) leaf--;
  for (; leaf * width < length; leaf++) {
    const others = leafAt(other, leaf);
    const at = leafAt(one, leaf).findIndex((entry, offset) => entry !== others[offset]);
    if (at !== -1) return one.start + leaf * width + at + 1;
  }
  return one.start + length + 1;
}

/**
 * After a compaction, two versions of a log share single entries but no leaves. So this compares all entries.
 */
function firstDifferentEntry(one: Log, other: Log): LogIndex {
  const common = Math.min(lastIndex(one), lastIndex(other));
  const first = Math.max(one.start, other.start) + 1;
  const some = slice(one, first, common);
  const others = slice(other, first, common);
  let at = 0;
  while (at < some.length && some[at] === others[at]) at++;
  return first + at;
}

/** §5.4.1: the later last term wins; with equal terms, the longer log does. */
export function isUpToDate(candidate: { term: Term; index: LogIndex }, log: Log): boolean {
  if (candidate.term !== lastTerm(log)) return candidate.term > lastTerm(log);
  return candidate.index >= lastIndex(log);
}

/**
 * The index of the first entry whose term is `term` or later; the index after the end of the log if there is
 * none.
 */
export function firstIndexFromTerm(log: Log, term: Term): LogIndex {
  // Terms never decrease along a log (Figure 7), so a binary search works.
  let [low, high] = [log.start + 1, lastIndex(log) + 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((termAt(log, middle) ?? 0) >= term) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * The first index at which `entries`, placed after `previous`, conflict with the log or go beyond its end.
 * Undefined if the log holds all of them.
 *
 * Only a conflict may shorten the log. A delayed request may be older than the log. Cutting the log to the
 * length of such a request would remove entries that we have already acknowledged.
 */
export function firstNewIndex(
  log: Log,
  previous: LogIndex,
  entries: readonly Entry[],
): LogIndex | undefined {
  invariant(previous <= lastIndex(log), "a merge leaves no gap");
  let index = previous;
  for (const { term } of entries) {
    index++;
    if (index > log.start && termAt(log, index) !== term) return index;
  }
  return undefined;
}

export function sameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  if (one.term !== other.term || one.kind !== other.kind) return false;
  // In correct Raft, equal index and term mean equal entries. But some callers check whether that is true, so
  // we compare the contents, too.
  if (one.kind === "command") return other.kind === "command" && one.command === other.command;
  if (one.kind !== "configuration" || other.kind !== "configuration") return true;
  return sameConfiguration(one.configuration, other.configuration);
}

/** How many full leaves the tree of a log with `length` entries has. The tail is not counted. */
function treeLeafCount(length: number): number {
  return length === 0 ? 0 : (length - 1) >> bits;
}

function leafAt(log: Log, leaf: number): Leaf {
  if (leaf === treeLeafCount(log.length)) return log.tail;
  let branch = log.root;
  for (let level = log.levels; level > 1; level--) {
    const below = branch[(leaf >> (bits * (level - 1))) % width];
    invariant(isBranch(below), "a branch stands on every level but the last");
    branch = below;
  }
  const found = branch[leaf % width];
  invariant(isLeaf(found), "leaves stand on the last level");
  return found;
}

function withLeaf(branch: Branch, levels: number, at: number, leaf: Leaf): Branch {
  if (levels === 1) return [...branch, leaf];
  const below = width ** (levels - 1);
  const child = Math.floor(at / below);
  const grown = withLeaf(branchAt(branch, child), levels - 1, at % below, leaf);
  return [...branch.slice(0, child), grown];
}

function truncateBranch(branch: Branch, levels: number, leaves: number): Branch {
  if (levels === 1) return branch.slice(0, leaves);
  const below = width ** (levels - 1);
  const last = Math.floor((leaves - 1) / below);
  const kept = truncateBranch(branchAt(branch, last), levels - 1, leaves - last * below);
  return [...branch.slice(0, last), kept];
}

/** The branch at `child`; empty if the tree has none there yet. */
function branchAt(branch: Branch, child: number): Branch {
  const found = branch[child];
  return isBranch(found) ? found : [];
}

// Neither a branch nor a leaf of the tree is ever empty, so the first child tells them apart.

function isBranch(node: Branch | Leaf | undefined): node is Branch {
  return Array.isArray(node?.[0]);
}

function isLeaf(node: Branch | Leaf | undefined): node is Leaf {
  return node !== undefined && !isBranch(node);
}
