import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { mentionsCas } from "../../../../src/features/own-nodes/mentions-cas.ts";

test("cas counts only if the code names it", async (context) => {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-cas-"));
  context.after(() => rm(project, { recursive: true }));
  await writeFile(join(project, "README.md"), "To do: `cas`");
  await writeFile(join(project, "node.py"), "def broadcast(): pass");
  assert.equal(await mentionsCas(project), false);
  await writeFile(join(project, "store.py"), 'handlers = {"cas": swap}');
  assert.equal(await mentionsCas(project), true);
});
