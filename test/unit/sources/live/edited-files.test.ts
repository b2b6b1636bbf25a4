import assert from "node:assert/strict";
import { closeSync, fstatSync, openSync, writeSync } from "node:fs";
import { chmod, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import * as fc from "fast-check";
import { StateMachine } from "../../../../src/cluster/index.ts";
import type { Entry } from "../../../../src/raft/index.ts";
import { logLine } from "../../../../src/sources/live/raftos/raftos-format.ts";
import { removeWithRetry } from "../../../../src/platform/node/write-atomically.ts";
import { codePoint } from "../../../support/code-point.ts";
import { caseCount } from "../../../support/case-count.ts";
import { watchDisk } from "./disk-steps.ts";
import { fileHandlePrototype, save, saveModes, withoutSyncs, type SaveMode } from "./editors.ts";
import { entries, logChange, voteChange } from "./logs.ts";
import {
  content,
  differencesIn,
  installedSnapshot,
  lines,
  newNode,
  open,
  snapshotChange,
  snapshotOf,
  stem,
  type OpenedNode,
} from "./node-folder.ts";
import { longTest } from "../../../support/long-test.ts";

// Tests what happens if people edit the files of a node while it runs.

const endings = ["log", "storage", "state_machine"] as const;

const pathOf = (folder: string, ending: string): string => join(folder, `${stem}.${ending}`);

const differs = (ending: string, count = "") => ({
  kind: "fileDiffers",
  file: `${stem}.${ending}`,
  keptAs: `${stem}.${ending}.differs${count}`,
});

const completed = (ending: string) => ({ kind: "fileCompleted", file: `${stem}.${ending}` });

/** A node that goes from one term to the next. Each term writes something into all its files. */
class Node {
  readonly folder: string;
  readonly opened: OpenedNode;
  readonly entries: Entry[] = [];

  constructor(folder: string, opened: OpenedNode) {
    this.folder = folder;
    this.opened = opened;
  }

  static async of(t: TestContext): Promise<Node> {
    const folder = await newNode(t);
    return new Node(folder, await open(t, folder));
  }

  /** Stores an entry. Resolves when it is durable, so that a client could be told. */
  async store(): Promise<void> {
    const index = this.entries.length + 1;
    const word = `${index}a=${index}`;
    const { files } = this.opened;
    await files.save([voteChange(index, "n2"), logChange(index, word)]);
    files.apply(entries(word));
    this.entries.push(...entries(word));
  }

  async storeAll(count: number): Promise<void> {
    for (let i = 0; i < count; i++) await this.store();
    await this.opened.files.settled();
  }

  /** Takes a snapshot, and removes the entries up to `logStart` from the wal. */
  async compact(logStart: number): Promise<void> {
    const index = this.entries.length;
    const snapshot = snapshotOf(index, index, this.texts.state_machine);
    await this.opened.files.save([snapshotChange(snapshot, logStart)]);
  }

  /** The text that each of its files must have. */
  get texts(): Readonly<Record<(typeof endings)[number], string>> {
    const machine = new StateMachine();
    for (const entry of this.entries) if (entry.kind === "command") machine.apply(entry.command);
    return {
      log: this.entries.map(logLine).join(""),
      storage: `{"term": ${this.entries.length}, "voted_for": "127.0.0.1:8001"}`,
      state_machine: machine.text(),
    };
  }

  async assertWhole(): Promise<void> {
    for (const ending of endings) {
      assert.equal(await content(this.folder, ending), this.texts[ending], ending);
    }
    assert.deepEqual(await differencesIn(this.folder), []);
  }
}

// These tests are about the files that are written from the wal.

const edits: Readonly<Record<string, (text: string) => string>> = {
  "a shorter value": (text) => text.replace(/\d+\}/, "}"),
  "a longer value": (text) => text.replace(/\d+\}/, "12345}"),
  "a value of the same length": (text) => text.replace(/\d\}/, "9}"),
  "nothing any more": () => "",
  "no last line": (text) => text.slice(0, text.lastIndexOf("{")),
  "one line more": (text) => `${text}mine\n`,
  "line ends of Windows": (text) => text.replaceAll("\n", "\r\n"),
};

for (const [what, edit] of Object.entries(edits)) {
  for (const saving of ["inPlace", "byRenaming"] as const) {
    test(`a log file that is given ${what} while its node runs is kept aside: ${saving}`, async (t) => {
      const node = await Node.of(t);
      await node.storeAll(3);
      const text = edit(node.texts.log);
      assert.notEqual(text, node.texts.log);
      await save(pathOf(node.folder, "log"), text, saving);
      await node.storeAll(2);
      assert.deepEqual(node.opened.laterNotices, [differs("log")]);
      assert.equal(await content(node.folder, "log.differs"), text);
      await node.assertWhole();
    });
  }
}

for (const ending of ["storage", "state_machine"] as const) {
  test(`a ${ending} that is changed while its node runs is kept aside`, async (t) => {
    const node = await Node.of(t);
    await node.storeAll(3);
    await save(pathOf(node.folder, ending), "mine");
    await save(pathOf(node.folder, `${ending}.differs`), "older");
    await node.storeAll(2);
    assert.deepEqual(node.opened.laterNotices, [differs(ending, "-2")]);
    assert.equal(await content(node.folder, `${ending}.differs-2`), "mine");
    await node.assertWhole();
  });
}

test("a version that is brought back again and again is kept once", async (t) => {
  const node = await Node.of(t);
  for (const text of ["theirs", "mine", "theirs", "theirs"]) {
    await node.storeAll(1);
    await save(pathOf(node.folder, "log"), text);
  }
  await node.storeAll(1);
  assert.deepEqual(
    node.opened.laterNotices,
    ["", "-2", "", ""].map((count) => differs("log", count)),
  );
  assert.deepEqual((await keptIn(node.folder)).toSorted(), ["mine", "theirs"]);
  await node.assertWhole();
});

test("an edited file stays as it is until its node writes to it", async (t) => {
  const node = await Node.of(t);
  await node.storeAll(3);
  const text = node.texts.log.replace('"a": 2', '"a": 7');
  await save(pathOf(node.folder, "log"), text);
  await node.opened.files.save([voteChange(4, null)]);
  await node.opened.files.settled();
  assert.equal(await content(node.folder, "log"), text);
  assert.deepEqual(node.opened.laterNotices, []);
  // A comparison of the files meanwhile reports the line.
  assert.deepEqual(await differencesIn(node.folder), [
    { node: "n1", file: `${stem}.log`, difference: { kind: "otherLine", line: 2 } },
  ]);
});

test("a file that is deleted while its node runs is written anew", async (t) => {
  const node = await Node.of(t);
  await node.storeAll(3);
  for (const ending of endings) await rm(pathOf(node.folder, ending));
  await node.storeAll(1);
  assert.deepEqual(
    node.opened.laterNotices,
    ["storage", "log", "state_machine"].map((ending) => completed(ending)),
  );
  await node.assertWhole();
});

test("a file that is saved unchanged, or only touched, is gone on with", async (t) => {
  const node = await Node.of(t);
  for (const saving of ["inPlace", "byRenaming"] as const) {
    await node.storeAll(2);
    for (const ending of endings) {
      await save(pathOf(node.folder, ending), node.texts[ending], saving);
    }
  }
  await node.storeAll(1);
  await chmod(pathOf(node.folder, "log"), 0o640);
  await node.storeAll(1);
  assert.deepEqual(node.opened.laterNotices, []);
  await node.assertWhole();
});

test("a log file is compared line by line, for all of it may be too long for one text", async (t) => {
  const folder = await newNode(t);
  const { files } = await open(t, folder);
  const command = JSON.stringify({ a: "a".repeat(100_000) });
  const entry = { kind: "command", term: 1, command } as const;
  const log = { from: 1, entries: Array.from({ length: 20 }, () => entry) };
  await files.save([{ vote: { currentTerm: 1, votedFor: null }, log }]);
  await files.settled();
  const toText = t.mock.method(Buffer.prototype, "toString");
  assert.deepEqual(await differencesIn(folder), []);
  const lengths = toText.mock.calls.map(({ result = "" }) => result.length);
  assert(lengths.length > 20 && Math.max(...lengths) < 2 * command.length);
});

test("as long as nobody touches the log file, nothing of it is read", async (t) => {
  const node = await Node.of(t);
  await node.storeAll(1);
  const path = pathOf(node.folder, "log");
  const read = t.mock.method(await fileHandlePrototype(path), "read");
  await node.storeAll(5);
  const { ino } = await stat(path);
  for (const { this: file } of read.mock.calls) {
    assert(typeof file === "object" && file !== null && "fd" in file);
    assert.notEqual(fstatSync(Number(file.fd)).ino, ino);
  }
});

test("an editor that fills an emptied file over the first entry is noticed", async (t) => {
  const folder = await newNode(t);
  const stop = watchDisk(t, folder, {
    done(step) {
      if (step.kind !== "write" || !step.bytes.includes('{"term": 1, "command"')) return;
      if (step.file !== `${stem}.log`) return;
      const editor = openSync(pathOf(folder, "log"), "r+");
      writeSync(editor, "mine", 0);
      closeSync(editor);
      stop();
    },
  });
  const node = new Node(folder, await open(t, folder));
  await node.storeAll(1);
  assert.equal((await content(folder, "log")).slice(0, 4), "mine");
  // The file is written again with the next entry, and this time nobody edits it meanwhile.
  await node.storeAll(1);
  assert.deepEqual(node.opened.laterNotices, [differs("log")]);
  await node.assertWhole();
});

test("an edited log file is written anew before the wal loses what stands in it", async (t) => {
  const node = await Node.of(t);
  await node.storeAll(6);
  await save(pathOf(node.folder, "log"), "mine");
  await node.compact(3);
  await node.storeAll(1);
  assert.deepEqual(node.opened.laterNotices, [differs("log")]);
  await node.assertWhole();
});

for (const saving of ["inPlace", "byRenaming"] as const) {
  test(`a log file that goes back further than the wal is edited: ${saving}`, async (t) => {
    const node = await Node.of(t);
    await node.storeAll(6);
    await node.compact(3);
    const before = node.texts.log;
    // First an edit in the part that the wal still has.
    await save(pathOf(node.folder, "log"), before.replace('"a": 6', '"a": 9'), saving);
    await node.storeAll(1);
    assert.deepEqual(node.opened.laterNotices, [differs("log")]);
    await node.assertWhole();

    // Then an edit in the beginning, which only this file has.
    const edited = node.texts.log.replace('"a": 1', '"a": 9');
    await save(pathOf(node.folder, "log"), edited, saving);
    await node.storeAll(1);
    const keptAs = `${stem}.log.differs-2`;
    assert.equal(await readFile(join(node.folder, keptAs), "utf8"), edited);
    const [, second, ...others] = node.opened.laterNotices;
    assert.deepEqual(second, differs("log", "-2"));
    // After a rename our old file is still open, so its text is not lost. On Windows an open file
    // cannot be replaced.
    if (saving === "byRenaming" && process.platform !== "win32") {
      assert.deepEqual(others, []);
      return await node.assertWhole();
    }
    const begins = { kind: "logFileBegins", file: `${stem}.log`, after: 3 };
    assert.deepEqual(others, [{ ...begins, keptAs }]);
    const rest = node.entries.slice(3).map(logLine).join("");
    assert.equal(await content(node.folder, "log"), rest);
    // The wal records this, too, so the next start reports nothing else.
    await node.opened.files.close();
    const again = await open(t, node.folder);
    assert.deepEqual(again.notices, [{ ...begins, keptAs: null }]);
    assert.deepEqual(await differencesIn(node.folder), []);
  });
}

test("a log file that somebody has touched can begin anew after a snapshot", async (t) => {
  const cases = [
    ["", []],
    ["mine", [differs("log")]],
    [null, [completed("log")]],
  ] as const;
  for (const [text, before] of cases) {
    const folder = await newNode(t);
    const { files, laterNotices } = await open(t, folder);
    if (text === null) await rm(pathOf(folder, "log"));
    else await save(pathOf(folder, "log"), text);
    // A leader sends a snapshot before this node has any entry.
    await files.save([
      { ...snapshotChange(installedSnapshot, 9), vote: { currentTerm: 2, votedFor: null } },
    ]);
    files.restore(installedSnapshot);
    await files.save([logChange(10, "2x")]);
    await files.settled();
    const begins = { kind: "logFileBegins", file: `${stem}.log`, after: 9, keptAs: null };
    assert.deepEqual(laterNotices, [...before, begins]);
    if (text === "mine") assert.equal(await content(folder, "log.differs"), text);
    assert.equal(await content(folder, "log"), lines("2x"));
  }
});

longTest(
  "whatever people do to the files, no entry is missing and no text of theirs is lost",
  async (t) => {
    await withoutSyncs(t);
    const mode = fc.constantFrom<SaveMode | "deletes">(
      "inPlace",
      "inPlace",
      "byRenaming",
      "deletes",
    );
    const edit = fc.record({
      ending: fc.constantFrom(...endings),
      text: fc.oneof(
        fc.constantFrom(...Object.values(edits)),
        fc.string({ unit: codePoint }).map((text) => () => text),
      ),
      way: mode,
      stores: fc.integer({ min: 1, max: 3 }),
    });
    await fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 8 }), async (steps) => {
        const node = await Node.of(t);
        await node.storeAll(2);
        const foreign: string[] = [];
        const told: string[] = [];
        for (const { ending, text: change, way: how, stores } of steps) {
          const path = pathOf(node.folder, ending);
          const text = change(node.texts[ending]);
          if (how === "deletes") {
            await rm(path);
            told.push("fileCompleted");
          } else {
            await save(path, text, how);
            if (text !== node.texts[ending]) {
              foreign.push(text);
              told.push("fileDiffers");
            }
          }
          await node.storeAll(stores);
        }
        await node.assertWhole();
        assert.deepEqual(
          node.opened.laterNotices.map(({ kind }) => kind),
          told,
        );
        // The same text is kept only once. An empty file may be one that an editor is about to fill.
        const kept = foreign.filter((text, at) => text === "" || foreign.indexOf(text) === at);
        assert.deepEqual((await keptIn(node.folder)).toSorted(), kept.toSorted());
        await node.opened.files.close();
      }),
      { numRuns: caseCount(40) },
    );
  },
);

test("while people save and nodes write at the same time, no entry is missing in the end", async (t) => {
  await withoutSyncs(t);
  const mode = fc.constantFrom<SaveMode | "deletes">("inPlace", "byRenaming", "deletes");
  const edit = fc.record({ ending: fc.constantFrom(...endings), way: mode });
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 5, maxLength: 30 }), async (steps) => {
      const node = await Node.of(t);
      const editing = (async () => {
        for (const [count, { ending, way: how }] of steps.entries()) {
          const path = pathOf(node.folder, ending);
          if (how === "deletes") await removeWithRetry(path);
          else await saveModes[how](path, `mine ${count}\n`.repeat(count));
        }
      })();
      for (let i = 0; i < steps.length; i++) await node.store();
      await editing;
      // The node finds the last edit when it writes again.
      await node.storeAll(1);
      await node.assertWhole();
      await node.opened.files.close();
    }),
    { numRuns: caseCount(40) },
  );
});

async function keptIn(folder: string): Promise<readonly string[]> {
  const names = (await readdir(folder)).filter((name) => name.includes(".differs"));
  return await Promise.all(names.map((name) => readFile(join(folder, name), "utf8")));
}
