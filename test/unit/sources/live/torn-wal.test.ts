import assert from "node:assert/strict";
import { test } from "node:test";
import { crc32 } from "node:zlib";
import * as fc from "fast-check";
import {
  entryAt,
  lastIndex,
  nothingSaved,
  sameEntry,
  type Change,
  type Persistent,
} from "../../../../src/raft/index.ts";
import { encodeChanges } from "../../../../src/sources/live/wal/wal.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";
import { logChange, voteChange } from "./logs.ts";
import { owner, recovered, stateAfter, recoverWal, wal } from "./wal-text.ts";

// Tests a wal after a power cut and on a bad disk. Random tests print the seed of a failure; `{
// seed, path }` as the second argument of `fc.assert` repeats it.

/** A wal, and the changes that it holds. */
interface History {
  readonly text: string;
  /** The position at which each record ends. The first record is the header. */
  readonly ends: readonly number[];
  /** The position at which the last write begins, and the number of records before it. */
  readonly lastWrite: number;
  readonly synced: number;
  readonly changes: readonly Change[];
}

/**
 * A history with writes of these sizes, in records. Every third write begins a new term and
 * replaces the last two entries.
 */
function historyOf(sizes: readonly number[]): History {
  let [term, last] = [0, 0];
  const writes = sizes.map((size, at): readonly Change[] => {
    const isNewTerm = at % 3 === 0;
    if (isNewTerm) term++;
    const vote = isNewTerm ? [voteChange(term, "n2")] : [];
    const count = size - vote.length;
    if (count === 0) return vote;
    const from = Math.max(isNewTerm ? last - 1 : last + 1, 1);
    last = from + count - 1;
    return [...vote, logChange(from, entriesOf(term, count, at * 100))];
  });
  const text = wal(...writes);
  const ends = [...text.matchAll(/\n/g)].map(({ index }) => index + 1);
  const lastWrite = wal(...writes.slice(0, -1)).length;
  return { text, ends, lastWrite, synced: ends.indexOf(lastWrite) + 1, changes: writes.flat() };
}

function entriesOf(term: number, count: number, first: number): string {
  return Array.from({ length: count }, (_, i) => `${term}k=${first + i}`).join(" ");
}

/**
 * Checks that the node starts with the records that are whole up to `firstLost`. All synced records
 * must be among them.
 */
function assertCut({ ends, synced, changes }: History, text: string, firstLost: number): void {
  // A record is whole without its newline, too.
  const whole = ends.findLastIndex((end) => end - 1 <= firstLost) + 1;
  assert(whole >= synced);
  const { saved, nextNumber, length, tornBytes } = recovered(text);
  assert.deepEqual(
    [nextNumber, length, tornBytes],
    [whole, Math.min(ends[whole - 1] ?? 0, firstLost), text.length - length],
  );
  assert(isSame(saved, stateAfter(nothingSaved, changes, whole - 1)));
}

/**
 * Compares like `deepEqual`, but much faster: that would take ten times as long as reading the wal.
 */
function isSame(one: Persistent, other: Persistent): boolean {
  if (one.currentTerm !== other.currentTerm || one.votedFor !== other.votedFor) return false;
  const last = lastIndex(one.log);
  if (last !== lastIndex(other.log)) return false;
  for (let index = 1; index <= last; index++) {
    const [mine, theirs] = [entryAt(one.log, index), entryAt(other.log, index)];
    if (mine === undefined || theirs === undefined || !sameEntry(mine, theirs)) return false;
  }
  return true;
}

/** Checks that the node does not start, and that the damaged line is reported. */
function assertDamaged(text: string, line: number): void {
  const recovery = recoverWal(text, owner);
  const isFound = recovery.kind === "damaged" && recovery.line === line;
  assert(isFound, `line ${line}: ${JSON.stringify(recovery)}`);
}

function lineAt({ ends }: History, position: number): number {
  return ends.findIndex((end) => end > position) + 1;
}

function zeroed(text: string, from: number, end: number): string {
  const upTo = Math.min(end, text.length);
  return text.slice(0, from) + "\0".repeat(upTo - from) + text.slice(upTo);
}

const [sector, page] = [512, 4096];

/** A hundred records; fewer if tests must be quick. The last write covers twelve sectors. */
const hundred = historyOf([1, 1, 3, 8, 1, 2, 13, 1, 4, caseCount(65)]);

// These tests are about a power cut. Any part of the last write may be on the disk.

longTest("a write that is cut off at any byte leaves all before it, and its whole records", () => {
  const { text, lastWrite } = hundred;
  for (let end = lastWrite; end <= text.length; end++) assertCut(hundred, text.slice(0, end), end);
});

/** The beginnings of the sectors that hold only data of the last write. */
function sectorsOf({ text, lastWrite }: History): readonly number[] {
  const first = Math.ceil((lastWrite + 1) / sector) * sector;
  const count = Math.max(Math.ceil((text.length - first) / sector), 0);
  return Array.from({ length: count }, (_, i) => first + i * sector);
}

/**
 * Fills every combination of pieces of the last write with zeros, and cuts the file after any of
 * them.
 */
function tryEveryChoice(history: History, borders: readonly number[]): void {
  const starts = [history.lastWrite, ...borders];
  assert(starts.length <= 12);
  for (let kept = 0; kept <= starts.length; kept++) {
    const end = starts[kept] ?? history.text.length;
    for (let choice = 0; choice < 2 ** kept; choice++) {
      let [text, firstLost] = [history.text.slice(0, end), end];
      for (let at = kept - 1; at >= 0; at--) {
        if ((choice & (1 << at)) === 0) continue;
        firstLost = starts[at] ?? end;
        text = zeroed(text, firstLost, starts[at + 1] ?? end);
      }
      assertCut(history, text, firstLost);
    }
  }
}

test("whatever sectors of the last write are on the disk, the node starts with what was synced", () => {
  tryEveryChoice(hundred, sectorsOf(hundred));
});

test("whatever records of the last write are on the disk, the node starts with what was synced", () => {
  const last = Math.log2(caseCount(2 ** 12));
  const history = historyOf([1, 2, 5, 1, last]);
  tryEveryChoice(history, history.ends.slice(history.synced, -1));
});

test("whatever is on the disk of a long last write, the node starts with what was synced", async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1, maxLength: 6 });
  const fates = fc.array(fc.boolean(), { minLength: 1, maxLength: 20 });
  const property = fc.property(sizes, fates, fc.nat(), (drawnSizes, isLost, cut) => {
    // The first vote is written together with the header.
    const history = historyOf([1, ...drawnSizes]);
    const { lastWrite } = history;
    const end = lastWrite + (cut % (history.text.length - lastWrite + 1));
    let [text, firstLost] = [history.text.slice(0, end), end];
    for (const [at, start] of [lastWrite, ...sectorsOf(history)].entries()) {
      if (start >= end || isLost[at % isLost.length] !== true) continue;
      firstLost = Math.min(firstLost, start);
      text = zeroed(text, start, (Math.floor(start / sector) + 1) * sector);
    }
    assertCut(history, text, firstLost);
  });
  await fc.assert(property, { numRuns: caseCount(1000) });
});

/** The wal after the node has started from this text and has written `size` more records. */
function wentOn(text: string, size: number): string {
  const { saved, length, nextNumber, lacksNewline } = recovered(text);
  const entries = entriesOf(saved.currentTerm, size, nextNumber);
  const changes = [logChange(lastIndex(saved.log) + 1, entries)];
  return (
    text.slice(0, length) + (lacksNewline ? "\n" : "") + encodeChanges(changes, nextNumber).text
  );
}

test("what is left of a cut write is synced at the start, and damage to it found from then on", () => {
  const cut = historyOf([1, 3, 9]).text.split("\n").slice(0, 9).join("\n");
  const before = recovered(cut);
  const text = wentOn(cut, 4);
  const lines = text.split("\n");
  for (let line = 1; line < lines.length; line++) {
    const damaged = lines.with(line - 1, "\0".repeat(lines[line - 1]?.length ?? 0)).join("\n");
    if (line <= before.nextNumber) assertDamaged(damaged, line);
    else assert.equal(recovered(damaged).nextNumber, line - 1);
  }
  // The same must be true after the next write.
  const next = wentOn(text, 2);
  for (let line = 1; line < lines.length; line++) {
    const damaged = next
      .split("\n")
      .with(line - 1, "damaged")
      .join("\n");
    assertDamaged(damaged, line);
  }
});

// These tests are about a disk that does not keep what was written.

longTest("a flipped bit is damage, unless it leaves a zero in the last write", () => {
  const history = historyOf([1, caseCount(40), 3, 1, caseCount(47), caseCount(8)]);
  const { text, lastWrite } = history;
  for (let at = 0; at < text.length; at++) {
    for (let bit = 0; bit < caseCount(8); bit++) {
      const flipped = String.fromCharCode(text.charCodeAt(at) ^ (1 << bit));
      const damaged = text.slice(0, at) + flipped + text.slice(at + 1);
      if (at < lastWrite || flipped !== "\0") assertDamaged(damaged, lineAt(history, at));
      else assertCut(history, damaged, at);
    }
  }
});

longTest(
  "a zeroed sector or page is damage before the last write, which itself is cut there",
  () => {
    const history = historyOf([1, 1, 3, 8, 1, 2, 13, 1, 20, 50]);
    const { text, lastWrite } = history;
    const step = 16 / caseCount(4);
    for (const size of [sector, page]) {
      for (let at = 0; at < text.length; at += step) {
        const damaged = zeroed(text, at, at + size);
        if (at < lastWrite) assertDamaged(damaged, lineAt(history, at));
        else assertCut(history, damaged, at);
      }
    }
  },
);

test("nothing but what comes after it tells damage from a write that was cut off", () => {
  const { text, ends, synced } = historyOf([1, 2, 5, 1, 1, 1]);
  const [from = 0, end = 0] = [ends[synced - 3], ends[synced - 1]];
  assertDamaged(zeroed(text, from, end), synced - 1);
  // An older copy of the wal, or one without its last page, looks whole: nothing shows what is
  // missing.
  assert.equal(recovered(zeroed(text, from, text.length)).nextNumber, synced - 2);
  assert.equal(recovered(text.slice(0, from)).tornBytes, 0);
});

test("records that have changed places are damage, even within the last write", async () => {
  const lines = historyOf([1, 1, 3, 8, 1, 2, 13]).text.split("\n").slice(0, -1);
  const positions = fc.uniqueArray(fc.nat(lines.length), { minLength: 3, maxLength: 4 });
  const property = fc.property(positions, (drawnPositions) => {
    const [a = 0, b = 0, c = 0, d = c] = drawnPositions.toSorted((one, other) => one - other);
    const [first, between, second] = [lines.slice(a, b), lines.slice(b, c), lines.slice(c, d)];
    const exchanged =
      second.length === 0
        ? [...lines.slice(0, a), ...between, ...first, ...lines.slice(c)]
        : [...lines.slice(0, a), ...second, ...between, ...first, ...lines.slice(d)];
    assertDamaged(`${exchanged.join("\n")}\n`, a + 1);
  });
  await fc.assert(property, { numRuns: caseCount(4000) });
});

test("a sector that holds what stands elsewhere in the wal is damage, wherever it is", async () => {
  const { text } = hundred;
  const position = fc.nat(text.length - 2 * sector);
  const property = fc.property(position, position, (one, other) => {
    const [from, to] = [Math.min(one, other), Math.max(one, other) + sector];
    const copy = text.slice(from, from + sector);
    const { kind } = recoverWal(text.slice(0, to) + copy + text.slice(to + sector), owner);
    assert.equal(kind, "damaged");
  });
  await fc.assert(property, { numRuns: caseCount(2000) });
});

// In a wal of an earlier version of Raft Lab, writes cannot be told apart.

test("a wal without writes is read as before: only a broken end is cut", () => {
  const { text, ends } = historyOf([1, 3, 8]);
  const old = text.replace(/^\S+ (.*)$/gm, (_, json: string) => {
    const without = json.replace(/"write":\d+,/, "");
    return `${crc32(without).toString(16).padStart(8, "0")} ${without}`;
  });
  assert.notEqual(old, text);
  assert(isSame(recovered(old).saved, recovered(text).saved));
  assert.equal(recovered(old.slice(0, -5)).nextNumber, ends.length - 1);
  const lines = old.split("\n");
  assertDamaged(lines.with(ends.length - 2, "\0\0\0").join("\n"), ends.length - 1);
  // The node continues such a wal in the new form.
  const mixed = wentOn(old.slice(0, -5), 6);
  const damaged = mixed
    .split("\n")
    .with(ends.length + 1, "\0\0\0")
    .join("\n");
  assert.equal(recovered(damaged).nextNumber, ends.length + 1);
});
