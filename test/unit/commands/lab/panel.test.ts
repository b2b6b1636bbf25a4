import assert from "node:assert/strict";
import { test } from "node:test";
import { runningCluster } from "../../../../src/commands/lab/running-cluster.ts";
import type { RunSink } from "../../../../src/run/index.ts";
import { diagnosis } from "../../../support/diagnoses.ts";
import { observedRun } from "../../../support/observed-run.ts";
import { scriptedContext } from "../scripted-host.ts";

test("nodes that stop with a diagnosis are shown at its moment", async (context) => {
  const { lab, panel } = scriptedContext(context);
  // The stand-in has only what a run without actions uses.
  const source = {
    description: { about: { kind: "ownNodes", name: "mine", wire: "udp" }, recorded: [] },
    control: { known: [], readTime: () => 0 },
    bringsFindings: true,
    async feed(into: RunSink, signal: AbortSignal) {
      for (const event of observedRun()) into.take(event);
      await new Promise((stopped) => signal.addEventListener("abort", stopped));
      into.describe({ diagnoses: [{ ...diagnosis, seq: 9 }] });
    },
  };
  const open = () => Promise.resolve(Reflect.apply(runningCluster, undefined, [source, null]));
  await lab.start({ open, signal: new AbortController().signal });
  assert.equal(panel.session?.isPast, false);
  await lab.stop();
  assert.equal(panel.session?.seq, 9);
});

test("the box gets its entry back only if the user cancels the submission", async (context) => {
  const { commands, panel, run } = scriptedContext(context);
  await run("raftLab.startSimulation", { size: 3, seed: 1 });
  const withdrawnAfter = async (result: object | undefined) => {
    commands.set("raftLab.submitEntry", () => Promise.resolve(result));
    await panel.onMessage({ kind: "run", command: "submitEntry", text: "x=1", isObject: false });
    return panel.updates.filter(({ kind }) => kind === "withdrawn");
  };
  assert.deepEqual(await withdrawnAfter({ index: 2, term: 1 }), []);
  assert.deepEqual(await withdrawnAfter(undefined), [{ kind: "withdrawn", text: "x=1" }]);
});
