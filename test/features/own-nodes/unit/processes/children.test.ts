import assert from "node:assert/strict";
import { test } from "node:test";
import { NodeProcess } from "../../../../../src/features/own-nodes/processes/index.ts";
import { killEditor, watchProcessTree } from "./process-tree.ts";
import { longTest } from "../../../../support/long-test.ts";

longTest("a node's children end when the program that started it is killed", (t) =>
  killEditor(t, 2),
);

longTest("a crash ends a node's children, also those that have left its group", async (t) => {
  const { launch, started, ended } = await watchProcessTree(t, 2, "apart");
  const node = new NodeProcess(launch, { printed() {} });
  await started();
  assert.equal((await node.kill()).kind, "killed");
  await ended();
});

const onLinux = { skip: process.platform !== "linux" && "only Linux shows their environment" };

test(
  "children that have left the group end when their parent exits without them",
  onLinux,
  async (t) => {
    const { launch, started, ended } = await watchProcessTree(t, 2, "apart");
    const other = await watchProcessTree(t, 1, "apart");
    const node = new NodeProcess(launch, { printed() {} });
    const neighbour = new NodeProcess(other.launch, { printed() {} });
    t.after(() => neighbour.kill());
    await Promise.all([started(), other.started()]);
    node.write("exit\n");
    assert.equal((await node.ended).kind, "exited");
    await ended();
    // The other node and its child are still there.
    await other.started();
  },
);

const skip = process.platform === "win32" && "Windows has no groups of processes";

test("children end when their launcher exits without them", { skip }, async (t) => {
  const { launch, started, ended } = await watchProcessTree(t, 1, "together");
  const node = new NodeProcess(launch, { printed() {} });
  await started();
  node.write("exit\n");
  assert.equal((await node.ended).kind, "exited");
  await ended();
});
