import assert from "node:assert/strict";
import { appendFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { Builds, findGo } from "../../src/sources/go-tests/index.ts";
import { labIn } from "../../src/sources/go-tests/lab/lab.ts";
import { scriptText } from "../../src/sources/go-tests/request/script.ts";
import { shortSeed, type RunnableSeed } from "../../src/sources/go-tests/request/seed.ts";
import { runSeed } from "../../src/sources/go-tests/running/virtual-program.ts";
import { drawnScript } from "../../src/sources/go-tests/short/drawn-script.ts";
import { changedLab } from "./changed-lab.ts";

async function copiedLab(t: TestContext) {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const [root, builds] = [await changedLab([], []), new Builds()];
  t.after(() => Promise.all([builds.close(), rm(root, { recursive: true, force: true })]));
  const lab = await labIn(join(root, "raft"));
  const options = { folder: lab.folder, go, run: "." };
  return {
    lab,
    build: (isOnlyForRounds: boolean) => builds.virtualFor(lab, { ...options, isOnlyForRounds }),
  };
}

test("a build for rounds plays them as the whole build does, and passes no test of the course", async (t) => {
  const { lab, build } = await copiedLab(t);
  const tests =
    'package raft\nimport "testing"\nconst ofTests = 1\nfunc TestEmpty(t *testing.T) {}\n';
  await writeFile(join(lab.folder, "empty_test.go"), tests);
  await appendFile(join(lab.folder, "raft.go"), "var _ = ofTests\n");
  const run = async (seed: RunnableSeed, isOnlyForRounds: boolean) => {
    const built = await build(isOnlyForRounds);
    assert(built.kind === "ready");
    const folder = await mkdtemp(join(lab.root, "run-"));
    return await runSeed(built.program, lab, seed, folder, { onOutput() {} });
  };
  for (let number = 0; number < 8; number++) {
    const seed = shortSeed(
      number,
      scriptText(drawnScript(number, { hasCrashes: true, hasSnapshots: true })),
    );
    const whole = await run(seed, false);
    assert(whole.exitCode === 0 && whole.schedule !== "");
    assert.deepEqual(await run(seed, true), whole);
  }
  const ofCourse = { number: 1, faults: "own", test: "TestEmpty" } as const;
  assert.equal((await run(ofCourse, false)).exitCode, 0);
  assert.equal((await run(ofCourse, true)).exitCode, 1);
});

test("a build that fails has Go's errors, with the student's own file and column", async (t) => {
  const { lab, build } = await copiedLab(t);
  await writeFile(join(lab.folder, "typo.go"), "package raft\nfunc typo() { missing() }\n");
  const built = await build(false);
  assert(built.kind === "failed");
  assert(built.output.includes("typo.go:2:15: undefined: missing"), built.output);
});
