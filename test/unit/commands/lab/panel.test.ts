import assert from "node:assert/strict";
import { test } from "node:test";
import { runningCluster } from "../../../../src/commands/lab/running-cluster.ts";
import type { RunSink } from "../../../../src/run/index.ts";
import { inEnglish } from "../../../../src/views/wording/sentences/index.ts";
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
  const open = () =>
    Promise.resolve(Reflect.apply(runningCluster, undefined, [source, null, inEnglish]));
  await lab.start({ open, signal: new AbortController().signal });
  assert.equal(panel.session?.isPast, false);
  await lab.stop();
  assert.equal(panel.session?.seq, 9);
});
