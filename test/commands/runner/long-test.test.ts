import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { testsInTap } from "../../../tools/testing/tap.mjs";

const file = `
  import { test } from "node:test";
  import { longTest } from "${import.meta.resolve("../../support/long-test.ts")}";
  test("short", () => {});
  longTest("long", () => {});
`;

test("a long test runs or is counted as skipped, and never vanishes", async (t) => {
  const cwd = await mkdtemp(join(tmpdir(), "raft-lab-long-"));
  t.after(() => rm(cwd, { recursive: true, force: true }));
  await writeFile(join(cwd, "one.test.mjs"), file);
  const endings = (variables: NodeJS.ProcessEnv, ...flags: readonly string[]) => {
    const args = ["--test", "--test-isolation=none", "--test-reporter=tap", ...flags];
    const { stdout } = spawnSync(process.execPath, args, {
      cwd,
      env: variables,
      encoding: "utf8",
    });
    return testsInTap(stdout).map(({ name, ending }) => `${name} ${ending}`);
  };
  assert.deepEqual(endings({}), ["short passed", "long passed"]);
  assert.deepEqual(endings({ RAFT_LAB_TESTS: "quick" }), ["short passed", "long skipped"]);
  assert.deepEqual(endings({ RAFT_LAB_LONG_TESTS: "none" }), ["short passed", "long skipped"]);
  assert.deepEqual(endings({ RAFT_LAB_LONG_TESTS: "only" }, "--test-only"), ["long passed"]);
});
