import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findClusters } from "../../../../src/sources/live/index.ts";
import { writeClusterFile } from "../../../../src/sources/live/cluster-file.ts";

/** Writes the `cluster.json` of a cluster with one node. */
async function writeCluster(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  const members = [{ id: "n1", name: "node1", address: "127.0.0.1:8000" }];
  const rest = { founders: ["n1"], departed: [], departing: [] };
  await writeClusterFile(folder, { cluster: "12345678", members, ...rest });
}

test("clusters are found in a folder and directly below it, and not behind links", async (context) => {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-unit-"));
  context.after(() => rm(root, { recursive: true }));
  await writeCluster(join(root, "monday"));
  await writeCluster(join(root, "old", "deeper"));
  await mkdir(join(root, "other"));
  await writeFile(join(root, "other", "cluster.json"), "{}");
  if (process.platform !== "win32") await symlink(join(root, "old", "deeper"), join(root, "link"));
  const names = async (folder: string) => (await findClusters(folder)).map(({ name }) => name);
  assert.deepEqual(await names(root), ["monday"]);
  assert.deepEqual(await names(join(root, "monday")), ["monday"]);
  assert.deepEqual(await names(join(root, "missing")), []);

  for (const name of ["april", "zebra"]) await writeCluster(join(root, name));
  const days = { april: 1, monday: 3, zebra: 2 };
  for (const [name, day] of Object.entries(days)) {
    await utimes(join(root, name), day * 86_400, day * 86_400);
  }
  assert.deepEqual(
    await names(root),
    ["monday", "zebra", "april"],
    "the one that ran last is first",
  );
});
