import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { isUnchangedSince } from "../../../../src/features/own-nodes/is-unchanged-since.ts";

test("a newer file in any folder is a change, unless a tool has written it", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-changed-"));
  context.after(() => rm(folder, { recursive: true }));
  const write = async (name: string, seconds: number) => {
    const path = join(folder, name);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, "");
    await utimes(path, seconds, seconds);
  };
  const isUnchanged = () => isUnchangedSince([join(folder, "gone"), folder], 2_000_000);
  await write("raft.py", 1000);
  await write("__pycache__/raft.pyc", 3000);
  assert.equal(await isUnchanged(), true);
  await write("state/node1/term.json", 3000);
  assert.equal(await isUnchanged(), false);
});
