import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";
import { seed } from "./virtual-runs.ts";

standInForVscode();
const { FailingSeeds, labSeed } =
  await import("../../../../../src/features/go-lab/vscode/failing-seeds.ts");

const folder = "file:///lab/raft";
const seedWith = (change: Partial<typeof seed>) => labSeed(folder, { ...seed, ...change }, "101");

/** Each call of the returned function stands for a new window on the same workspace. */
function workspaceWith(stored?: unknown): () => InstanceType<typeof FailingSeeds> {
  let json = JSON.stringify(stored ?? null);
  return () =>
    new FailingSeeds({
      get: () => JSON.parse(json),
      update: (_key, value) => Promise.resolve(void (json = JSON.stringify(value))),
    });
}

test("each test keeps its last failing seed across a reload", async () => {
  const reload = workspaceWith();
  const seeds = reload();
  const [first, other, last] = [seedWith({}), seedWith({ test: "TestB" }), seedWith({ number: 2 })];
  for (const each of [first, other, last]) await seeds.remember(each);
  const saved = reload();
  assert.deepEqual(
    [saved.of(folder, seed.test), saved.of(folder, "TestB"), saved.newest],
    [last, other, last],
  );
  assert.equal(saved.of("file:///copy/raft", seed.test), undefined);
});

test("a seed is forgotten when it passes, also with a newer Go, but not when another seed passes", async () => {
  const reload = workspaceWith([seedWith({})]);
  await reload().forget(seedWith({ number: 2 }));
  await reload().forget(seedWith({ test: "TestB" }));
  assert.deepEqual(reload().newest, seedWith({}));
  await reload().forget(seedWith({ identity: "aaaa" }));
  assert.equal(reload().newest, undefined);
});

test("what is stored in another form is left out", () => {
  const stored = [null, 7, { ...seedWith({}), seed: "no seed" }, seedWith({ number: 2 })];
  assert.deepEqual(workspaceWith(stored)().newest, seedWith({ number: 2 }));
  assert.equal(workspaceWith("text")().newest, undefined);
});
