import assert from "node:assert/strict";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { test } from "node:test";
import {
  findInFolder,
  listOtherProgramLogs,
} from "../../../../src/sources/node-files/disk/index.ts";
import { archiveCluster } from "../../../../src/sources/live/archive-cluster.ts";
import { originalName, conflictCopiesAmong } from "../../../../src/sources/file-text/index.ts";
import { checkLabProgress } from "../../../features/teaching/support/check-lab-progress.ts";
import { RestartableCluster } from "../../../support/restartable-cluster.ts";
import { folderFor } from "../live/folders.ts";

const marks = [" 2", "-COMPUTER", "-DESKTOP-4F2K9QA-2", " (Ann's conflicted copy 2026-11-25)"];

function copyOf(name: string, mark: string): string {
  const ending = extname(name);
  return name.slice(0, name.length - ending.length) + mark + ending;
}

for (const mark of marks) {
  test(`copies that end in "${mark}" change no result, and starting anew moves them`, async (t) => {
    const lab = await RestartableCluster.open(t, 1);
    await lab.start();
    const leader = await lab.elect();
    await lab.run(1000, { kind: "crash", node: leader });
    await lab.elect(leader);
    await lab.submit();
    await lab.stop();
    const { folder } = lab;
    const none = join(folder, "none");
    const results = async () => ({
      progress: await checkLabProgress({ workspace: null, folder, run: none, report: none }),
      report: (await lab.report()).text,
      checked: (await findInFolder(folder)).toLab().checked,
      otherLogs: await listOtherProgramLogs(folder),
    });
    const before = await results();
    await writeFile(join(folder, "127.0.0.1_8001.wal"), "");
    for (const name of await readdir(folder)) {
      await cp(join(folder, name), join(folder, copyOf(name, mark)), { recursive: true });
    }
    // The sync client has given the name of a saved run to an older, shorter version.
    const runs = join(folder, "kept-runs");
    for (const name of await readdir(runs)) {
      const bytes = await readFile(join(runs, name));
      await writeFile(join(runs, copyOf(name, mark)), bytes);
      await writeFile(join(runs, name), bytes.subarray(0, bytes.length >> 1));
    }
    assert.deepEqual(await results(), before);
    await archiveCluster(folder);
    assert.deepEqual(await readdir(folder), ["earlier"]);
  });
}

test("the names of other nodes and of other logs are not taken for conflict copies", async (t) => {
  const names = [
    "node 2.storage",
    "node-A.state_machine",
    "server-2.raft.log",
    "127.0.0.1_8000-debug.log",
    "127.0.0.1_8000-B.raft.log",
    "node1-B.log",
    "node1-old.log",
    "cluster-notes.json",
  ];
  assert.deepEqual(names.map(originalName), names);
  assert.equal(conflictCopiesAmong([...names, "node1.log"]).size, 0);
  assert.equal(conflictCopiesAmong([...names, "cluster.json"]).size, 0);
  const folder = await folderFor(t);
  for (const name of names) await writeFile(join(folder, name), "");
  await archiveCluster(folder);
  assert.deepEqual((await readdir(folder)).toSorted(), names.toSorted());
});
