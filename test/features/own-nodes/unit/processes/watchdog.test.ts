import assert from "node:assert/strict";
import { test } from "node:test";
import { Worker } from "node:worker_threads";
import { NodeProcess } from "../../../../../src/features/own-nodes/processes/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { editorWith, killEditor, watchProcessTree } from "./process-tree.ts";

longTest("a node ends when the program that started it is killed", (t) => killEditor(t, 0));

test("a node ends when the thread that started it is ended", async (t) => {
  const { launch, started, ended } = await watchProcessTree(t, 0, "together");
  const thread = new Worker(editorWith(launch), { eval: true });
  t.after(() => thread.terminate());
  await started();
  await thread.terminate();
  await ended();
});

test("a node that is killed before it has started ends as well", async (t) => {
  const { launch, ended } = await watchProcessTree(t, 0, "together");
  const node = new NodeProcess(launch, { printed() {} });
  assert.equal((await node.kill()).kind, "killed");
  assert.equal(node.write("late\n"), false);
  await ended();
});
