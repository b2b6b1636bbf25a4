import assert from "node:assert/strict";
import { test } from "node:test";
import { EntryInterner } from "../../../../../src/features/message-checks/translation/entry-interner.ts";
import { StudentLog } from "../../../../../src/features/message-checks/translation/student-log.ts";

/** Entries as a student saves them. The student's own index counts only commands. */
function saved(
  entries: EntryInterner,
  ...list: readonly (readonly [term: number, index: number])[]
) {
  const values = list.map(([Term, CommandIndex]) => ({
    Term,
    CommandIndex,
    Command: CommandIndex === 0 ? null : `c${CommandIndex}`,
  }));
  const read = entries.list(values, "save");
  assert(read !== undefined);
  return read;
}

/**
 * The entries of a leader. The first one is the empty entry with which it begins its term. The student's
 * own index does not count it.
 */
function sent(count: number) {
  const entries = new EntryInterner();
  const all = Array.from({ length: count }, (_, at) => [1, at] as const);
  for (const [at, { entry }] of saved(entries, ...all).entries())
    entries.notePosition(entry, at + 1);
  return { entries, all };
}

test("an index that counts only commands is not taken for the index in the log", () => {
  const { entries, all } = sent(12);
  const log = new StudentLog();
  assert.equal(log.save(saved(entries, ...all), entries)?.placed.start, 0);
  // A snapshot replaces the entries up to 8. An empty entry is the placeholder at index 8.
  const cut = log.save(saved(entries, [1, 0], ...all.slice(8)), entries);
  assert.equal(cut?.placed.start, 8);
  assert.equal(log.lastIndex, 12);
});

test("the log begins at the right index although all placeholders of snapshots look the same", () => {
  const { entries, all } = sent(30);
  const log = new StudentLog();
  log.save(saved(entries, ...all.slice(0, 12)), entries);
  log.save(saved(entries, [1, 0], ...all.slice(8, 12)), entries);
  // The placeholder alone does not show where the list begins.
  log.save(saved(entries, [1, 0]), entries);
  const next = log.save(saved(entries, [1, 0], ...all.slice(20)), entries);
  assert.equal(next?.placed.start, 20);
  assert.equal(log.lastIndex, 30);
});

test("before the first snapshot, a log begins with entry 1 or with a placeholder before it", () => {
  for (const term of [0, 1]) {
    const entries = new EntryInterner();
    const log = new StudentLog();
    const list = saved(entries, [term, 0], [1, term + 1]);
    assert.equal(log.save(list, entries)?.placed.start, 0);
    assert.equal(log.lastIndex, term === 0 ? 1 : 2);
  }
});

test("a placeholder with a term stays before entry 1 while the log grows", () => {
  const entries = new EntryInterner();
  const log = new StudentLog();
  const hints = { numbers: [], hasPlaceholder: true };
  const empty = log.save(saved(entries, [1, 0]), entries, hints);
  assert.deepEqual(empty?.placed, { start: 0, startTerm: 0, entries: [] });
  const unsent = entries.list(
    [null, "c1"].map((Command) => ({ Term: 1, Command })),
    "save",
  );
  assert.equal(log.save(unsent ?? [], entries, hints)?.placed.entries.length, 1);
});

test("a lone placeholder stands for the snapshot whose index is saved with it, or has no position", () => {
  for (const term of [0, 1]) {
    const { entries, all } = sent(12);
    const log = new StudentLog();
    const startWith = (...numbers: readonly number[]) => {
      const hints = { numbers, hasPlaceholder: false };
      return log.save(saved(entries, [term, 0]), entries, hints)?.placed.start;
    };
    log.save(saved(entries, [0, 0], ...all), entries);
    assert.equal(startWith(1, 12), 12);
    log.offer(20);
    assert.deepEqual([startWith(1), startWith(1, 12), startWith(1, 20)], [undefined, 12, 20]);
  }
});

/** A list of a service's commands after a placeholder. They have no index of their own. */
function commands(entries: EntryInterner, text: string) {
  const values = [null, ...text.split("")].map((Command) => ({
    Term: Command === null ? 0 : 1,
    Command,
  }));
  return entries.list(values, "save") ?? assert.fail();
}

test("a command that a client has repeated does not move the log", () => {
  const [entries, log] = [new EntryInterner(), new StudentLog(true)];
  const startOf = (text: string) => log.save(commands(entries, text), entries)?.placed.start;
  assert.deepEqual(["", "a", "ab", "abb"].map(startOf), [0, 0, 0, 0]);
  // The leader has sent only the first b, and its snapshot ends there.
  for (const [at, { entry }] of commands(entries, "ab").entries()) entries.notePosition(entry, at);
  log.noteSnapshot(2);
  assert.equal(startOf("b"), undefined);
  entries.notePosition(commands(entries, "c")[1]?.entry ?? assert.fail(), 4);
  assert.deepEqual(["bc", "bcc"].map(startOf), [2, 2]);
});

test("below a service, the index of a snapshot locates no log of a solution that counts only commands", () => {
  const { entries, all } = sent(12);
  const log = new StudentLog(true);
  assert.equal(log.save(saved(entries, ...all.slice(0, 3)), entries)?.placed.start, 0);
  log.offer(10);
  const placeholder = entries.list([{ Term: 1, CommandIndex: 10, Command: null }], "save") ?? [];
  assert.equal(log.save(placeholder, entries), undefined);
});

test("a log that a bug has emptied is no snapshot, although the term equals its last index", () => {
  const startAfter = (numbers: readonly number[]) => {
    const [entries, log] = [new EntryInterner(), new StudentLog()];
    log.save(saved(entries, [0, 0], [1, 1]), entries, { numbers: [1, 0], hasPlaceholder: true });
    const hints = { numbers, hasPlaceholder: true };
    return log.save(saved(entries, [0, 0]), entries, hints)?.placed.start;
  };
  assert.equal(startAfter([1, 0]), undefined);
  assert.equal(startAfter([1, 1]), 1);
});

/** A leader of term 1 has sent the commands a to z at the indexes 1 to 26. `_` is a placeholder without one. */
function belowService() {
  const [entries, log] = [new EntryInterner(), new StudentLog(true)];
  const listOf = (text: string) => {
    const values = text.split("").map((each) => {
      return each === "_" ? { Term: 0, Command: null } : { Term: 1, Command: each };
    });
    return entries.list(values, "save") ?? assert.fail();
  };
  for (const [at, { entry }] of listOf("abcdefghijklmnopqrstuvwxyz").entries())
    entries.notePosition(entry, at + 1);
  /** Saves a term, a vote and further numbers with the list. */
  const save = (text: string, ...more: readonly number[]) =>
    log.save(listOf(text), entries, { numbers: [1, -1, ...more], hasPlaceholder: false })?.placed;
  save("_abcdef", 0);
  return { log, save };
}

test("a placeholder that keeps an old command does not hold the log at the old snapshot", () => {
  const { log, save } = belowService();
  log.noteSnapshot(4);
  assert.equal(save("def", 4)?.start, 4);
  log.offer(20, 3);
  assert.deepEqual(save("d", 20), { start: 20, startTerm: 3, entries: [] });
  assert.deepEqual([save("du", 20)?.start, save("duv", 20)?.startTerm, log.lastIndex], [20, 3, 22]);
});

test("such a placeholder alone has no position if no saved number names the snapshot", () => {
  const { log, save } = belowService();
  log.noteSnapshot(4);
  save("def");
  log.offer(20);
  assert.deepEqual([save("d")?.start, save("du")?.start], [undefined, 20]);
});

test("a list without a placeholder begins after its snapshot, even if it is empty", () => {
  const { log, save } = belowService();
  log.noteSnapshot(3);
  assert.deepEqual([save("def", 3)?.start, save("defg", 3)?.entries.length], [3, 4]);
  log.noteSnapshot(7);
  assert.deepEqual(save("", 7), { start: 7, startTerm: 1, entries: [] });
});

test("the saved index of the snapshot locates a list of repeated commands", () => {
  const { log, save } = belowService();
  log.noteSnapshot(4);
  save("def", 4);
  save("defee", 4);
  log.noteSnapshot(7);
  assert.equal(save("ee", 7)?.start, 7);
});

test("a list has no position if its entries and the saved index of its snapshot disagree", () => {
  const { log, save } = belowService();
  log.noteSnapshot(2);
  save("bcdefghi", 2);
  log.noteSnapshot(4);
  assert.equal(save("ghi", 4), undefined);
});

test("entries that agree locate the log of a solution that counts only commands", () => {
  const { entries, all } = sent(12);
  const log = new StudentLog(true);
  log.save(saved(entries, [0, 0], ...all), entries);
  log.noteSnapshot(7);
  assert.equal(log.save(saved(entries, [1, 0], ...all.slice(8)), entries)?.placed.start, 8);
});

test("a log that began empty may have a placeholder after a leader's snapshot", () => {
  const [entries, log] = [new EntryInterner(), new StudentLog(true)];
  log.save([], entries);
  log.save(saved(entries, [1, 1], [1, 2], [1, 3]), entries);
  log.offer(2);
  const list = entries.list([{ Term: 2, CommandIndex: 2, Command: null }], "save") ?? [];
  assert.equal(log.save([...list, ...saved(entries, [2, 3])], entries)?.placed.start, 2);
});
