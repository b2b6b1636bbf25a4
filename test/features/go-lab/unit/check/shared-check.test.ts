import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import * as fc from "fast-check";
import {
  emptyCheck,
  labResultOf,
  withRun,
  type EndedRun,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { loadSavedCheck } from "../../../../../src/features/go-lab/check/saved-check.ts";
import { SharedCheck } from "../../../../../src/features/go-lab/check/shared-check.ts";
import { checkOf, passing } from "../lab-check/checks.ts";
import { drawnTests, randomRuns } from "../lab-check/random-runs.ts";

/** A lab with a cache of its own, and the file of its result. */
async function labFor(context: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-kept-"));
  const cache = process.env["XDG_CACHE_HOME"];
  process.env["XDG_CACHE_HOME"] = folder;
  context.after(async () => {
    if (cache === undefined) delete process.env["XDG_CACHE_HOME"];
    else process.env["XDG_CACHE_HOME"] = cache;
    await rm(folder, { recursive: true });
  });
  const open = (digest = "a") => SharedCheck.open(folder, emptyCheck(digest, drawnTests));
  await open();
  const checks = join(folder, "raft-lab", "virtual-time", "checks");
  const [name = ""] = await readdir(checks);
  const saved = async () => (await loadSavedCheck(folder)) ?? assert.fail("nothing is kept");
  return { open, saved, file: join(checks, name) };
}

/** Each run ends while the one before it is being written. */
async function finish(shared: SharedCheck, runs: readonly EndedRun[]) {
  for (const run of runs) {
    const saveResult = shared.save();
    shared.change((check) => withRun(check, run));
    await saveResult;
  }
  return await shared.close();
}

const onePass = passing("TestA3A", 1);

test("two checks at once lose no run, and count none twice", async (context) => {
  const { open, saved, file } = await labFor(context);
  const property = fc.property(randomRuns, randomRuns, async (first, second) => {
    const both = [first, second];
    await rm(file);
    await Promise.all(both.map(async (runs) => finish(await open(), runs)));
    const alone = checkOf(drawnTests, both.flat());
    assert.deepEqual(labResultOf(await saved()).parts, labResultOf(alone).parts);
  });
  await fc.assert(property, { seed: 72, numRuns: 4, endOnFailure: true });
});

test("a check of old code does not replace that of the new code", async (context) => {
  const { open, saved } = await labFor(context);
  const old = await open("old");
  const newer = await finish(await open("new"), onePass);
  assert.match((await finish(old, onePass)).notes.join(), /not saved/);
  assert.deepEqual(await saved(), newer);
});

test("a result of another version counts as missing", async (context) => {
  const { open, saved, file } = await labFor(context);
  for (const version of [4, 6]) {
    await writeFile(
      file,
      JSON.stringify({ ...checkOf(drawnTests, onePass), digest: "a", version }),
    );
    await finish(await open(), onePass);
    assert.equal((await saved()).tests[0]?.runs.own, 1);
  }
});

test("a damaged file and the lock of a killed check hold up no later one", async (context) => {
  const { open, saved, file } = await labFor(context);
  await writeFile(file, '{"vers');
  await mkdir(`${file}.lock`);
  await utimes(`${file}.lock`, 1, 1);
  assert.deepEqual(await finish(await open(), onePass), await saved());
});
