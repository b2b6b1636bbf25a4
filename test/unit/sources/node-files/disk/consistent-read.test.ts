import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findInFolder } from "../../../../../src/sources/node-files/disk/index.ts";

test("an entry that is committed while the folder is read causes no problem", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-moment-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  let log = "";
  const commit = (x: number) => {
    log += `{"term": 1, "command": {"x": ${x}}}\n`;
    writeFileSync(join(folder, "127.0.0.1_8000.log"), log);
    writeFileSync(join(folder, "127.0.0.1_8000.state_machine"), `{"x": ${x}}`);
  };
  commit(1);
  // The log is read first.
  const found = await findInFolder(folder, { progress: (share) => share < 1 && commit(2) });
  assert.equal(found.texts.get("127.0.0.1_8000.state_machine"), '{"x": 2}');
  assert.deepEqual([...found.toLab().allProblems().values()].flat(), []);
});
