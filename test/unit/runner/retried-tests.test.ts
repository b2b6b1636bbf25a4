import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { root } from "../../../tools/setup/npm.mjs";
import { retriedTests, retriesOf } from "../../runner/retried-tests.mjs";
import { testsBelow } from "../../runner/test-files.mjs";

/** The titles of the tests inside VS Code, each after the title of its suite. */
const titles = testsBelow("test/vscode/suite").flatMap((file) => {
  const text = readFileSync(join(root, file), "utf8");
  const [, suite] = /^suite\("(.+?)", /m.exec(text) ?? [];
  return [...text.matchAll(/^ +test\("(.+?)", /gm)].map(([, title]) => `${suite} ${title}`);
});

test("only the few tests on the list run a second time, and only once", () => {
  assert(retriedTests.size <= 5 && titles.length > 50);
  const again = titles.filter((title) => retriesOf(title) > 0);
  assert.deepEqual(again.toSorted(), [...retriedTests.keys()].toSorted());
  for (const title of again) assert.equal(retriesOf(title), 1);
});

test("no test inside VS Code grants itself a second try", () => {
  const granting = testsBelow("test/vscode").filter((file) =>
    readFileSync(join(root, file), "utf8").includes(".retries("),
  );
  assert.deepEqual(granting, []);
});
