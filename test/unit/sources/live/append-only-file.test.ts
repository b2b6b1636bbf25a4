import assert from "node:assert/strict";
import { appendFile, readFile, rm, stat, type FileHandle } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test, type TestContext } from "node:test";
import * as fc from "fast-check";
import { AppendOnlyFile } from "../../../../src/sources/live/append-only-file.ts";
import { caseCount } from "../../../support/case-count.ts";
import { watchDisk } from "./disk-steps.ts";
import { fileHandlePrototype, saveModes, type SaveMode } from "./editors.ts";
import { folderFor } from "./folders.ts";

async function nodeOutput(
  t: TestContext,
): Promise<{ readonly path: string; readonly file: AppendOnlyFile }> {
  const path = join(await folderFor(t), "node1.log");
  const file = new AppendOnlyFile(path, (error) => {
    throw error;
  });
  return { path, file };
}

async function tell(file: AppendOnlyFile, text: string): Promise<void> {
  file.write(text);
  await file.settled();
}

test("a node's output goes on at the real end of its file, whatever was done to it", async (t) => {
  const text = fc.oneof(fc.constantFrom("", "mine", "mine\n", "\n", "one\ntwo"), fc.string());
  const mode = fc.constantFrom<SaveMode | "deletes" | "adds">(
    "inPlace",
    "byRenaming",
    "deletes",
    "adds",
  );
  const { path, file } = await nodeOutput(t);
  let expected = "";
  let count = 0;
  await fc.assert(
    fc.property(text, mode, async (theirs, how) => {
      if (how === "deletes") {
        await rm(path, { force: true });
        expected = "";
      } else if (how === "adds") {
        await appendFile(path, theirs);
        expected += theirs;
      } else {
        await saveModes[how](path, theirs);
        expected = theirs;
      }
      for (let i = 0; i < 2; i++) {
        const line = `line ${++count}\n`;
        await tell(file, line);
        expected += expected === "" || expected.endsWith("\n") ? line : `\n${line}`;
      }
      assert.equal(await readFile(path, "utf8"), expected);
    }),
    { numRuns: caseCount(120) },
  );
});

test("waiting for the text so far ends, even if more text comes during every write", async (t) => {
  const { path, file } = await nodeOutput(t);
  await tell(file, "first\n");
  let writes = 0;
  const stop = watchDisk(t, dirname(path), {
    before({ kind }) {
      if (kind === "write" && ++writes < 20) file.write("later\n");
    },
  });
  await tell(file, "second\n");
  assert(writes <= 2, `it waited for ${writes} writes`);
  stop();
  await file.settled();
  assert.match(await readFile(path, "utf8"), /^first\nsecond\n(?:later\n)+$/);
});

const skip = process.platform === "win32" && "nobody can replace an open file";

test(
  "what a node's output says while its file is replaced stands in the new one",
  { skip },
  async (t) => {
    const { path, file } = await nodeOutput(t);
    await tell(file, "before\n");
    // The editor saves between our check and our write, so the name of the file gets another file
    // while we write the line.
    const methods = await fileHandlePrototype(path);
    const write = t.mock.method(methods, "write", async function (this: FileHandle, ...all: never) {
      write.mock.restore();
      await saveModes.byRenaming(path, "mine\n");
      return await methods.write.apply(this, all);
    });
    await tell(file, "meanwhile\n");
    await tell(file, "after\n");
    assert.equal(await readFile(path, "utf8"), "mine\nmeanwhile\nafter\n");
  },
);

test("what comes soon after a write waits for the next, unless somebody waits for it", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  t.mock.method(performance, "now", () => 1000);
  const { path, file } = await nodeOutput(t);
  await tell(file, "one\n");
  file.write("two\n");
  file.write("three\n");
  // Waits for longer than the first write took. The next one must not have begun yet.
  for (let turn = 0; turn < 10; turn++) await stat(path);
  assert.equal(await readFile(path, "utf8"), "one\n");
  t.mock.timers.tick(100);
  await file.settled();
  assert.equal(await readFile(path, "utf8"), "one\ntwo\nthree\n");
  await tell(file, "four\n");
  assert.equal(await readFile(path, "utf8"), "one\ntwo\nthree\nfour\n");
});

test("a node's output that is only followed keeps its file", async (t) => {
  const { path, file } = await nodeOutput(t);
  await tell(file, "one\n");
  const { ino } = await stat(path);
  await tell(file, "two\n");
  assert.equal((await stat(path)).ino, ino);
});
