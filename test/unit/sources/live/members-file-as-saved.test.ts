import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { clusterFileName, readClusterFile } from "../../../../src/sources/live/cluster-file.ts";

const members = [{ id: "n1", name: "node1", address: "127.0.0.1:8000" }];
const text = JSON.stringify({ version: 1, cluster: "abcdefgh", members });

test("a cluster.json is read in whichever encoding an editor of Windows has saved it", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-members-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  for (const encoding of ["utf8", "utf16le"] as const) {
    await writeFile(join(folder, clusterFileName), `\ufeff${text}`, encoding);
    const found = await readClusterFile(folder);
    assert(found.kind === "cluster", JSON.stringify(found));
    assert.deepEqual(found.file.members, members);
  }
});
