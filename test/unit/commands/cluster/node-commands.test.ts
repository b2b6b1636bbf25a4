import assert from "node:assert/strict";
import { test } from "node:test";
import { until } from "../../../support/until.ts";
import { scriptedContext } from "../scripted-host.ts";

test("Restart Node offers all crashed nodes together, and a program can ask for them", async (context) => {
  const { host, lab, run } = scriptedContext(context);
  await run("raftLab.startSimulation", { size: 3, seed: 7 });
  await until("three nodes", () => lab.running?.watch.view.nodes.size === 3 || undefined);
  for (const node of ["n1", "n2", "n3"]) await run("raftLab.crashNode", node);
  assert.deepEqual(await run("raftLab.restartNode", "node2"), { node: "n2" });
  await run("raftLab.restartNode");
  assert.deepEqual(host.shown.findLast(({ kind }) => kind === "pick")?.choices, [
    "node1",
    "node3",
    "All Crashed Nodes",
  ]);
  assert.deepEqual(await run("raftLab.restartNode", { all: true }), {
    node: "n1",
    nodes: ["n1", "n3"],
  });
  assert.deepEqual(await run("raftLab.restartNode", { all: true }), {
    refused: "Every node is running. Crash one first.",
  });
});
