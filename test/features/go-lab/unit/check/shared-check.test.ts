import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, readFile, rm, utimes, writeFile } from "node:fs/promises";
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

test("a result of a newer version is not replaced, and the check says so", async (context) => {
  const { open, file } = await labFor(context);
  await writeFile(file, '{"version":6}');
  const { tests, notes } = await finish(await open(), onePass);
  assert.equal(tests[0]?.runs.own, 1);
  assert.match(notes.join(), /newer Raft Lab/);
  assert.equal(await readFile(file, "utf8"), '{"version":6}');
});

test("a damaged file and the lock of a killed check hold up no later one", async (context) => {
  const { open, saved, file } = await labFor(context);
  await writeFile(file, '{"vers');
  await mkdir(`${file}.lock`);
  await utimes(`${file}.lock`, 1, 1);
  assert.deepEqual(await finish(await open(), onePass), await saved());
});

test("a result of version 1 opens whole, but does not claim that all rules were checked", async (context) => {
  const { open, saved, file } = await labFor(context);
  const released = new URL(
    "../../../../released/393e0ce/2-lab-answer/answer.json",
    import.meta.url,
  );
  const text = await readFile(released, "utf8");
  await writeFile(file, text);
  const { unread, unjudged, ...rest } = await saved();
  // The reader adds the parts of each cause.
  const read = JSON.stringify(rest, (key, value: unknown) => (key === "parts" ? undefined : value));
  assert.deepEqual(JSON.parse(read), {
    ...JSON.parse(text),
    version: 5,
    short: null,
    replays: [],
    isReplayOnly: false,
  });
  assert.deepEqual([unread, unjudged.map(({ runs }) => runs)], [[], [91]]);
  await finish(await open(rest.digest), passing("TestInitialElection2A", 1));
  const { version, tests } = JSON.parse(await readFile(file, "utf8"));
  assert.deepEqual([version, tests[0].runs.own], [5, 38]);
});

test("the short tests of version 2 become one row, which is replayed after an edit", async (context) => {
  const { open, saved, file } = await labFor(context);
  const released = new URL(
    "../../../../released/6086e86/2-lab-answer/answer.json",
    import.meta.url,
  );
  const old = JSON.parse(await readFile(released, "utf8"));
  const [failure] = old.failures;
  const before = [{ key: "", failure, isEarlier: false, tests: [failure.test], shown: 1, runs: 9 }];
  await writeFile(file, JSON.stringify({ ...old, before }));
  const { bugs, verdicts } = labResultOf(await saved());
  assert.deepEqual(
    bugs.map(({ shown, runs }) => [shown, runs]),
    [[2, 24]],
  );
  assert.deepEqual(
    verdicts.map((each) => [each.kind, each.before]),
    [["stillFails", { failed: 1, runs: 9 }]],
  );
  await open("edited");
  const { replays } = await saved();
  assert.deepEqual(
    replays.map(({ counterexample }) => counterexample.seed),
    [failure.seed],
  );
});
