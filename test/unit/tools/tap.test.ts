import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { isTapComplete, testsInTap } from "../../../tools/testing/tap.mjs";

const tests = `
const { suite, test } = require("node:test");
const assert = require("node:assert");
suite("a suite", () => {
  test("one - that passes", () => {});
  test("one that fails", () => assert.equal("ok 7 - no test", "a"));
});
test("one that is skipped", { skip: "for a reason" }, () => {});
test("one with a part that fails", (t) => t.test("the part", () => assert.fail()));
`;

test("of a report each test is told with its ending", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const file = join(folder, "some.test.cjs");
  await writeFile(file, tests);
  // With this variable Node would write its output for a parent test.
  const { NODE_TEST_CONTEXT: _, ...env } = process.env;
  const tap = await new Promise<string>((resolve) => {
    execFile(process.execPath, ["--test-reporter=tap", file], { env }, (_error, out) =>
      resolve(out),
    );
  });
  const found = testsInTap(tap);
  assert.deepEqual(
    found.map(({ name, ending }) => [name, ending]),
    [
      ["one - that passes", "passed"],
      ["one that fails", "failed"],
      ["one that is skipped", "skipped"],
      ["the part", "failed"],
    ],
  );
  assert.match(found[1]?.text ?? "", /ok 7 - no test/);
  assert.equal(found[2]?.text, "for a reason");
  const truncated = tap.slice(0, tap.indexOf("one that is skipped"));
  assert.deepEqual(testsInTap(truncated), found.slice(0, 2));
  assert.equal(isTapComplete(tap), true);
  assert.equal(isTapComplete(truncated), false);
});
