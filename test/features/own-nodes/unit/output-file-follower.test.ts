import assert from "node:assert/strict";
import { appendFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { OutputFileFollower } from "../../../../src/features/own-nodes/output-file-follower.ts";

const note = "task2_node1.txt";

/** Follows a folder with a line of an earlier run. The result writes a text, and returns the new lines. */
async function following(context: TestContext, owner?: string) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-notes-"));
  context.after(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, note), "LEADER => an old one\n");
  const follower = await OutputFileFollower.open(folder, owner);
  return async (name: string, text: string, write = appendFile) => {
    await write(join(folder, name), text);
    return await follower.newLines(false);
  };
}

test("each new line of a script's file comes once, and no line of an earlier run", async (context) => {
  const after = await following(context);
  assert.deepEqual(await after(note, "a\r\nb\n"), ["a", "b"]);
  assert.deepEqual(await after(note, "b\n"), ["b"]);
  assert.deepEqual(await after("mine.txt", "c\n"), ["c"]);
  assert.deepEqual(await after("127.0.0.1_8000.log", "{}\n"), []);
});

test("a file that a restarted script has emptied is read from its start", async (context) => {
  const after = await following(context);
  const line = "LEADER => a new one with a longer name";
  assert.deepEqual(await after(note, `${line}\n`, writeFile), [line]);
});

test("a line without an end comes when its file is at rest", async (context) => {
  const after = await following(context);
  assert.deepEqual(await after(note, "Done\nCheck the"), ["Done"]);
  assert.deepEqual(await after(note, " files!"), []);
  assert.deepEqual(await after("other", ""), ["Check the files!"]);
});

test("in a shared folder, a node gets only the files with its name", async (context) => {
  const after = await following(context, "node2");
  assert.deepEqual([await after(note, "a\n"), await after("mine.txt", "b\n")], [[], []]);
  assert.deepEqual(await after("node2_CUSTOMLOG.log", "c\n"), ["c"]);
});

test("a file that grows too large says so once", async (context) => {
  const after = await following(context);
  assert.match((await after(note, "x".repeat(1e6))).join(), /^Raft Lab: .* more than 1 MB/);
  assert.deepEqual(await after(note, "a\n"), []);
});
