import assert from "node:assert/strict";
import { readFile, rm, truncate, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { build } from "esbuild";
import { storyFolderName } from "../../../../../src/cluster/index.ts";
import { FileCache } from "../../../../../src/features/teaching/checklist/node/file-cache.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { clusterHistoryLimits } from "../../../../../src/sources/saved/index.ts";
import { RestartableCluster } from "../../../../support/restartable-cluster.ts";
import {
  checkLabProgress,
  followLab,
  withoutPartNumbers,
} from "../../support/check-lab-progress.ts";

/** A cluster whose list follows it. */
async function followedLab(context: TestContext, limits = {}) {
  const lab = await RestartableCluster.open(context, 1, limits);
  const none = join(lab.folder, "none");
  const paths = { workspace: null, folder: lab.folder, run: none, report: none };
  const follower = followLab();
  const takes = context.mock.method(History.prototype, "take");
  let running: History | undefined;
  const inMemory = () => {
    const [history, id] = [running, running && lab.storage.newestPart];
    if (history === undefined || id === undefined) return undefined;
    const opened = { about: null, members: [], history, verdicts: new Map() };
    return { id, opened, hasEnded: () => running !== history };
  };
  return {
    lab,
    pathOf: (part: string) => join(lab.folder, storyFolderName, `${part}-simulate.rafttrace`),
    async start() {
      await lab.start();
      running = lab.history;
    },
    async stop() {
      await lab.stop();
      running = undefined;
    },
    /** Takes two nodes down until an election has failed, and restarts them. */
    async loseMajority() {
      const first = await lab.elect();
      await lab.run(0, { kind: "crash", node: first });
      const second = await lab.elect(first);
      await lab.run(12_000, { kind: "crash", node: second });
      for (const node of [first, second]) await lab.run(1000, { kind: "restart", node });
      await lab.elect();
    },
    /** Whether the step with the majority is done, and how many saved events the list has read for that. */
    async look() {
      takes.mock.resetCalls();
      const progress = await follower.update(paths, inMemory());
      const read = takes.mock.callCount();
      assert.deepEqual(
        withoutPartNumbers(progress),
        withoutPartNumbers(await checkLabProgress(paths)),
      );
      const isDone = progress.requirements.find(({ id }) => id === "majority")?.verdict === "met";
      return { isDone, read, progress };
    },
  };
}

test("the list reads the first events of a run, and then follows it in memory", async (context) => {
  const one = await followedLab(context);
  const doneAndRead = () => one.look().then(({ isDone, read }) => [isDone, read]);
  await one.start();
  assert((await one.look()).read > 0);
  await one.loseMajority();
  assert.deepEqual(await doneAndRead(), [true, 0]);
  await one.stop();
  assert.deepEqual(await doneAndRead(), [true, 0]);
});

test("after Continue, the list does not read the runs before the last one again", async (context) => {
  const one = await followedLab(context);
  await one.start();
  await one.loseMajority();
  await one.stop();
  const { read: ofFirstRun } = await one.look();
  for (const isLast of [false, true]) {
    await one.start();
    const { isDone, read } = await one.look();
    assert(isDone);
    if (isLast) assert(read < ofFirstRun, `${read} events were read`);
    await one.lab.elect();
    assert.equal((await one.look()).read, 0);
    await one.stop();
  }
});

for (const [what, damage] of Object.entries({
  deleted: (path: string) => rm(path),
  "cut short": (path: string) => truncate(path, 3000),
})) {
  test(`a step loses its tick if the run that shows it is ${what}`, async (context) => {
    const one = await followedLab(context);
    await one.start();
    await one.look();
    await one.loseMajority();
    await one.stop();
    await one.start();
    assert((await one.look()).isDone);
    await damage(one.pathOf("run1-part1"));
    assert(!(await one.look()).isDone);
  });
}

test("the events of a run that is no longer saved tick no step", async (context) => {
  const one = await followedLab(context);
  await one.start();
  await one.look();
  const path = one.pathOf("run1-part1");
  const saved = await readFile(path);
  await one.loseMajority();
  await one.lab.storage.close();
  await writeFile(path, saved);
  assert(!(await one.look()).isDone);
  await one.stop();
});

test("a full history that drops a part is not read again", async (context) => {
  const one = await followedLab(context, { parts: 8, restEvents: 0 });
  const { parts } = clusterHistoryLimits;
  clusterHistoryLimits.parts = 8;
  context.after(() => void (clusterHistoryLimits.parts = parts));
  await one.start();
  await one.look();
  const seen = [];
  for (let part = 0; part < 10; part++) {
    await one.lab.run(12_000);
    await one.lab.submit();
    seen.push(await one.look());
  }
  assert.deepEqual(new Set(seen.map(({ read }) => read)), new Set([0]));
  assert.equal(seen[0]?.progress.catchUp, "noneMissed");
  assert.equal(seen.at(-1)?.progress.catchUp, undefined, "a part was dropped");
});

test("a file is read again if it has changed, is new, or could not be read", async (context) => {
  const { folder } = await RestartableCluster.open(context, 1);
  const path = join(folder, "file");
  const cache = new FileCache<string>((text) => text !== "busy");
  let reads = 0;
  const readsOfTwoCalls = async (inputs = 0) => {
    reads = 0;
    const read = () => (reads++, readFile(path, "utf8"));
    for (const _ of [1, 2]) await cache.get([path], inputs, read);
    return reads;
  };
  const write = async (text: string, ageSeconds: number) => {
    await writeFile(path, text);
    await utimes(path, 0, Date.now() / 1000 - ageSeconds);
    return readsOfTwoCalls();
  };
  context.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  assert.deepEqual([await write("a", 1.9), await write("b", 2.1)], [2, 1]);
  assert.deepEqual([await readsOfTwoCalls(), await readsOfTwoCalls(1)], [0, 1]);
  assert.equal(await write("busy", 60), 2);
});

test("the checklist and its evidence can be bundled for a browser", async () => {
  const bundle = (entry: string) =>
    build({
      entryPoints: [join(import.meta.dirname, "../../../../../src/features/teaching", entry)],
      bundle: true,
      write: false,
      platform: "browser",
      logLevel: "silent",
    });
  await bundle("checklist/index.ts");
  await assert.rejects(bundle("checklist/node/file-cache.ts"), /Could not resolve /);
});
