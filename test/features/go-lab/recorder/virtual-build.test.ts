import assert from "node:assert/strict";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { BuildCache, findGo } from "../../../../src/features/go-lab/index.ts";
import { requireLab } from "../../../../src/features/go-lab/lab/lab.ts";
import { changedLab } from "./changed-lab.ts";

async function copiedLab(t: TestContext) {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const [root, builds] = [await changedLab([], []), new BuildCache()];
  t.after(() => Promise.all([builds.close(), rm(root, { recursive: true, force: true })]));
  const lab = await requireLab(join(root, "raft"));
  const options = { folder: lab.folder, go, run: "." };
  return {
    lab,
    build: () => builds.virtualFor(lab, options),
  };
}

test("a build that fails has Go's errors, with the student's own file and column", async (t) => {
  const { lab, build } = await copiedLab(t);
  await writeFile(join(lab.folder, "typo.go"), "package raft\nfunc typo() { missing() }\n");
  const built = await build();
  assert(built.kind === "failed");
  assert(built.output.includes("typo.go:2:15: undefined: missing"), built.output);
});
