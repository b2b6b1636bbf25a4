/** Tests what the recorder says about its run, with the stand-in lab. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { Run } from "../../../../src/run/index.ts";
import {
  findGo,
  recordingSource,
  type RecordingTask,
} from "../../../../src/features/go-lab/index.ts";

const agree = "TestBasicAgree2B";

/** Records a test in which the nodes never save their entries. */
async function recorded(task: Partial<RecordingTask>) {
  process.env["RAFT_BREAK"] = "entries-are-saved";
  const { path: go } = (await findGo()) ?? assert.fail("there is no Go on this machine");
  const folder = join(import.meta.dirname, "lab", "raft");
  const defaults = { folder, go, run: agree, names: [agree], repeat: null, keep: 100_000 };
  let output = "";
  const run = new Run(
    recordingSource({ ...defaults, ...task }, (message) => {
      if (message.kind === "output") output += message.text;
    }),
  );
  const { date: made } = run.description;
  // Even a coarse clock must show that the run began after its source was made.
  await setTimeout(50);
  const result = await run
    .start(new AbortController().signal)
    .finally(() => delete process.env["RAFT_BREAK"]);
  return { run, told: result, output, made };
}

test("a recording has its verdict, and only the name of an ordered test as its title", async () => {
  const { run, told: result, output } = await recorded({ names: ["TestOrdered"] });
  assert.deepEqual(
    result?.tests.map(({ name }) => name),
    [agree],
  );
  assert.deepEqual(run.description.about, { kind: "recording", test: "TestOrdered" });
  assert.deepEqual(run.description.verdict, { outcome: "passed" });
  assert.match(output, /PASS/);
});

test("of repeated runs, the one that breaks a rule is fed, with its own date and its findings", async () => {
  const repeat = { times: 10, millis: 600_000, atOnce: 1 };
  const { run, told: result, made } = await recorded({ repeat, names: ["TestOther", agree] });
  assert.deepEqual(run.description.about, { kind: "recording", test: agree });
  assert(Number(run.description.date) > Number(made));
  const codes = run.history.findings.map(({ code }) => code);
  assert(codes.includes("entries-are-saved"), codes.join());
  assert.deepEqual(
    codes,
    result?.findings.map(({ check }) => check),
  );
});
