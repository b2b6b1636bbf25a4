import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { runStage } from "../../runner/run-stage.mjs";
import type { Stage } from "../../runner/stages.mjs";

/** Runs a stage that has one process with one test for each of these bodies. */
async function verdictOf(t: TestContext, bodies: Readonly<Record<string, string>>) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-stage-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  t.mock.method(console, "log", () => {});
  const fileOf = (name: string) => join(folder, `${name}.cjs`);
  for (const [name, body] of Object.entries(bodies)) {
    await writeFile(fileOf(name), `require("node:test")("${name}", async () => { ${body} });`);
  }
  await writeFile(join(folder, "some.retries.txt"), "of an earlier run\n");
  const stage: Stage = {
    name: "some",
    kind: "timed",
    parameters: [],
    files: Object.keys(bodies).map(fileOf),
    processes: 4,
    report: "some.tap",
    // Otherwise Node would write its output for a parent test.
    environment: { NODE_TEST_CONTEXT: "" },
  };
  return runStage(stage, folder);
}

test("a stage has the tests, the times and the second tries of all its processes", async (t) => {
  const retry = `require("node:fs").appendFileSync(process.env.RAFT_LAB_RETRIES, "late\\n");`;
  const { passed, failed, failures, retries, slowest } = await verdictOf(t, {
    waits: `${retry} await require("node:timers/promises").setTimeout(30);`,
    fails: `${retry} throw new Error("wrong");`,
  });
  assert.deepEqual([passed, failed, retries], [1, 1, ["late", "late"]]);
  assert.match(String(failures), /fails[^]*wrong/);
  assert(slowest?.some(({ title, millis }) => title === "waits" && millis >= 10));
});

test("a process that exits in the middle of its tests fails the stage", async (t) => {
  const { passed, failed } = await verdictOf(t, { passes: "", exits: "process.exit(0);" });
  assert.deepEqual([passed, failed], [1, 1]);
});
