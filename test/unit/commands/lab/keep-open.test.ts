import assert from "node:assert/strict";
import { test } from "node:test";
import { addToOpenRuns } from "../../../../src/commands/lab/keep-open.ts";
import { OpenRuns } from "../../../../src/commands/lab/open-runs.ts";
import { closeRun } from "../../../../src/commands/lab/close-run.ts";
import type { Run } from "../../../../src/run/index.ts";
import { observedEventKinds } from "../../../../src/rules/checks/index.ts";
import { finishedRun } from "../../../support/finished-run.ts";

function recorded(name: string): Promise<Run> {
  return finishedRun({ about: { kind: "recording", test: name }, recorded: observedEventKinds });
}

/** A panel that shows the last of these recorded tests. */
async function opened(...tests: readonly string[]) {
  const runs = new OpenRuns();
  const all = await Promise.all(tests.map(recorded));
  for (const [at, run] of all.entries()) addToOpenRuns(tests[at] ?? "", run, runs);
  const panel = {
    otherRun: all.at(-1),
    showOtherRun: (other?: Run) => void (panel.otherRun = other),
  };
  const close = (lab: object = {}) => {
    Reflect.apply(closeRun, undefined, [{ lab: { runs, ...lab }, panel }]);
    return runs.all.find(({ run }) => run === panel.otherRun)?.name;
  };
  return { names: runs.all.map(({ name }) => name), close };
}

test("a recorded test stays open when another one is shown, and both have their own names", async () => {
  assert.deepEqual((await opened("TestA", "TestB", "TestA")).names, [
    "TestA",
    "TestB",
    "TestA (2)",
  ]);
});

test("only the newest runs stay open, because each needs memory", async () => {
  assert.deepEqual((await opened("A", "B", "C", "D", "E")).names, ["B", "C", "D", "E"]);
});

test("when a run is closed, the panel returns to the cluster, or else to the run before", async () => {
  const { close } = await opened("A", "B");
  assert.equal(close(), "A");
  assert.equal(close(), undefined);
  assert.equal((await opened("A", "B")).close({ run: await recorded("") }), undefined);
});
