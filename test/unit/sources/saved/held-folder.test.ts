import assert from "node:assert/strict";
import { rename } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import {
  FolderLost,
  noopFolderListener,
  setFolderLease,
} from "../../../../src/platform/node/index.ts";
import {
  listClusterHistoryFiles,
  openClusterHistory,
} from "../../../../src/sources/saved/index.ts";
import { RestartableCluster } from "../../../support/restartable-cluster.ts";

/** A cluster whose next checks of its folder fail with the errors in `errors`. */
async function running(t: TestContext, limits = {}) {
  const lab = await RestartableCluster.open(t, 1, limits);
  const errors: Error[] = [];
  const look = async (): Promise<void> => {
    const error = errors.shift();
    if (error !== undefined) throw error;
  };
  setFolderLease(lab.folder, { confirm: look, look, listener: noopFolderListener });
  t.after(() => setFolderLease(lab.folder, undefined));
  await lab.start();
  return { lab, errors, leader: await lab.elect() };
}

async function hasCrash(folder: string): Promise<boolean> {
  const { parts } = await openClusterHistory(await listClusterHistoryFiles(folder));
  return parts.some(({ opened: { history } }) =>
    [...history.events(history.start.seq, history.count)].some(({ kind }) => kind === "crashed"),
  );
}

test("the saved runs go on after a failed check of the folder, and end only if it is lost", async (t) => {
  for (const [error, goesOn] of [
    [Object.assign(new Error("busy"), { code: "EBUSY" }), true],
    [new FolderLost({ kind: "moved" }), false],
  ] as const) {
    const { lab, errors, leader } = await running(t);
    errors.push(error);
    await lab.submit();
    await lab.run(1000, { kind: "crash", node: leader });
    await lab.stop();
    assert.equal(await hasCrash(lab.folder), goesOn);
  }
});

test("the saved runs go on while a sync client has taken cluster.json away", async (t) => {
  const { lab, leader } = await running(t, { partBytes: 1000 });
  const path = join(lab.folder, "cluster.json");
  await rename(path, `${path}.away`);
  await lab.submit();
  await rename(`${path}.away`, path);
  await lab.run(1000, { kind: "crash", node: leader });
  await lab.stop();
  assert(await hasCrash(lab.folder));
});
