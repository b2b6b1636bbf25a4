import assert from "node:assert/strict";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import timers from "node:timers/promises";
import { imitateOneDrive } from "../../../support/one-drive.ts";
import { archiveCluster } from "../../../../src/sources/live/archive-cluster.ts";
import { noopFolderListener } from "../../../../src/platform/node/folder-leases.ts";
import { lockFolder } from "../../../../src/sources/live/folder-lock/folder-lock.ts";
import { writeAtomically } from "../../../../src/platform/node/write-atomically.ts";
import { watchDisk } from "./disk-steps.ts";
import { folderFor } from "./folders.ts";

// Simulates Windows, where a file that another program has open cannot be replaced or moved.

function failure(code: string): Error {
  return Object.assign(new Error(`${code}: not permitted`), { code });
}

/**
 * Makes every wait end at once. Returns a function that tells how many seconds the waits would have
 * taken.
 */
function countWaiting(t: TestContext): () => number {
  let millis = 0;
  t.mock.method(timers, "setTimeout", async (pause: number) => void (millis += pause));
  return () => millis / 1000;
}

test("a file that is held for half a minute is replaced all the same, and that is told", async (t) => {
  const folder = await folderFor(t);
  const told: string[] = [];
  t.after(
    await lockFolder(folder, {
      listener: { ...noopFolderListener, waitsFor: (file) => told.push(file) },
    }),
  );
  const waited = countWaiting(t);
  for (const [seconds, expected] of [
    [2, []],
    [30, ["a.wal"]],
  ] as const) {
    const begun = waited();
    const stop = watchDisk(t, folder, {
      before(step) {
        if (step.kind === "rename" && waited() - begun < seconds) throw failure("EPERM");
      },
    });
    await writeAtomically(join(folder, "a.wal"), `after ${seconds}`);
    stop();
    assert.equal(await readFile(join(folder, "a.wal"), "utf8"), `after ${seconds}`);
    assert.deepEqual(told, expected);
  }
});

test("starting anew moves everything back if a file is held for longer than a minute", async (t) => {
  const folder = await folderFor(t);
  const names = ["127.0.0.1_8000.log", "127.0.0.1_8000.wal", "cluster.json", "node1.log"];
  for (const name of names) await writeFile(join(folder, name), name);
  const waited = countWaiting(t);
  const moved: string[] = [];
  watchDisk(t, folder, {
    before(step) {
      if (step.kind !== "rename") return;
      if (step.file === "127.0.0.1_8000.wal") throw failure("EBUSY");
      moved.push(step.file);
    },
  });
  await assert.rejects(archiveCluster(folder), { name: "FileIsHeld", file: "127.0.0.1_8000.wal" });
  assert(waited() >= 60 && waited() < 70);
  assert(moved.includes("cluster.json"));
  assert.deepEqual((await readdir(folder)).toSorted(), names);
  for (const name of names) assert.equal(await readFile(join(folder, name), "utf8"), name);
});

test("starting anew moves the files that OneDrive has synced", async (t) => {
  const folder = await folderFor(t);
  for (const name of ["cluster.json", "node1.log"]) await writeFile(join(folder, name), name);
  await mkdir(join(folder, "kept-runs"));
  imitateOneDrive(t);
  await archiveCluster(folder);
  assert.deepEqual(await readdir(folder), ["earlier"]);
});

test("starting anew can be cancelled while it waits, and leaves everything where it was", async (t) => {
  const folder = await folderFor(t);
  for (const name of ["cluster.json", "node1.log"]) await writeFile(join(folder, name), name);
  const cancelling = new AbortController();
  watchDisk(t, folder, {
    before(step) {
      if (step.kind !== "rename" || step.file !== "node1.log") return;
      cancelling.abort();
      throw failure("EACCES");
    },
  });
  await assert.rejects(archiveCluster(folder, cancelling.signal), { name: "AbortError" });
  assert.deepEqual((await readdir(folder)).toSorted(), ["cluster.json", "node1.log"]);
});

test("a network drive that cannot sync a folder is written to all the same", async (t) => {
  const folder = await folderFor(t);
  let asked = 0;
  watchDisk(t, folder, {
    before(step) {
      if (step.kind !== "syncFolder") return;
      asked++;
      throw failure("EINVAL");
    },
  });
  await writeAtomically(join(folder, "a.wal"), "text");
  assert.equal(asked, 1);
  assert.equal(await readFile(join(folder, "a.wal"), "utf8"), "text");
});
