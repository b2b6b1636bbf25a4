import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { RunStorage } from "../../../../../src/sources/saved/index.ts";
import { needsRecheck } from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { elect, memoryNodes } from "../../../own-nodes/unit/router/memory-nodes.ts";

test("a finding about own nodes reaches the list while they run, without a second look", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-progress-"));
  context.after(() => rm(folder, { recursive: true, force: true }));
  const nodes = await memoryNodes(context);
  await elect(nodes);
  const run = join(folder, "last.rafttrace");
  const storage = new RunStorage({
    cluster: { subscribe: () => () => {} },
    history: nodes.run.history,
    path: run,
    previousPath: join(folder, "previous.rafttrace"),
    about: { members: nodes.control.members, date: 0, run: nodes.run.description.about },
    failed: assert.ifError,
  });
  const look = async () => {
    await storage.save();
    const report = join(folder, "lab-report.html");
    const progress = await checkLabProgress({
      workspace: null,
      folder,
      run,
      report,
      isOwnProgram: true,
    });
    return { progress, verdict: progress.requirements.find(({ id }) => id === "rules")?.verdict };
  };
  const before = await look();
  nodes.vote("b", "c", 1);
  await nodes.settled();
  const after = await look();
  await storage.close();
  assert.deepEqual([before.verdict, after.verdict], ["met", "missed"]);
  assert.equal(needsRecheck(after.progress, true), false);
  assert.equal(needsRecheck(after.progress, false), true);
  assert.equal(needsRecheck(before.progress, false), false);
});
