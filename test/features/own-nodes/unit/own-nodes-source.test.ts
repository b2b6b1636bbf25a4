import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { Run } from "../../../../src/run/index.ts";
import { noCorrections } from "../../../../src/features/message-checks/translation/index.ts";
import { openOwnNodes, StartFailure } from "../../../../src/features/own-nodes/index.ts";

/** Runs a real process for each command, in an empty project. */
async function started(context: TestContext, commands: readonly (readonly string[])[]) {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-source-"));
  const nodes = commands.map((command) => ({ command, environment: {} }));
  const folders = { project, folder: ".", copy: false, files: {} };
  const source = await openOwnNodes(
    { wire: "maelstrom", nodes, ...folders, proto: [], messages: noCorrections },
    { name: "lab", seed: 1 },
  );
  const stopping = new AbortController();
  const ended = new Run(source).start(stopping.signal);
  context.after(async () => {
    stopping.abort();
    await ended.catch(() => {});
    await rm(project, { recursive: true });
  });
  return { ended };
}

test("a program that does not exist fails the start, with what to do", async (context) => {
  const { ended } = await started(context, [["./no-such-node"]]);
  await assert.rejects(ended, (error) => {
    assert(error instanceof StartFailure);
    assert.match(error.message, /n0 could not start\. .*no-such-node.*Build it first/);
    return true;
  });
});
