/** Seeds of a lab on top of Raft: the pace of its clients, and what its service receives. */
import assert from "node:assert/strict";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import { changedLab } from "./changed-lab.ts";

const builds = new BuildCache();
let [root, go] = ["", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab([], []);
  await cp(join(import.meta.dirname, "kv"), root, { recursive: true });
  await cp(join(import.meta.dirname, "pace_test.go"), join(root, "kvraft", "pace_test.go"));
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

async function ran(run: string, KV_BUG = "") {
  let output = "";
  const seed = { number: 1, faults: "own", test: run } as const;
  const onOutput = (text: string) => void (output += text);
  const environment = { KV_BUG, RAFTLAB_INSIGHT: "" };
  const options = { folder: join(root, "kvraft"), run, go, seed, environment, onOutput };
  const { diagnoses } = await recordTests(options, builds);
  return { diagnoses, count: Number(/^count (\d+)/m.exec(output)?.[1]) };
}

test("while the test sleeps for three seconds, its clients do some dozens of operations", async () => {
  const { count } = await ran("TestSleeps");
  assert(count >= 24 && count <= 160, String(count));
});

test("the clients work at full speed as soon as the test waits in another way", async () => {
  const { count } = await ran("TestWakes");
  assert(count > 50, String(count));
});

test("the clients of a test that demands enough operations never rest", async () => {
  const { count } = await ran("TestCounts");
  assert(count > 50, String(count));
});

test("a client that retries without a pause is slowed down, but only in a test whose clients may rest", async () => {
  const [slow, fast] = [await ran("TestSpins"), await ran("TestSpinsWithoutRounds")];
  assert(slow.count < 50 && fast.count > 50, `${slow.count} ${fast.count}`);
});

test("a closed applyCh is no message, but an ApplyMsg without a flag is one", async () => {
  const said = async (bug: string) => JSON.stringify((await ran("TestClosed", bug)).diagnoses);
  assert.doesNotMatch(await said(""), /neither CommandValid/);
  assert.match(await said("no flag"), /neither CommandValid/);
});
