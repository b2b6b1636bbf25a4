import assert from "node:assert/strict";
import { test } from "node:test";
import { stepsFor, stepsForAll } from "../../runner/check-steps.mjs";
import { testsBelow } from "../../runner/test-files.mjs";
import { relatedTests, wholeTreeTests } from "../../runner/related-tests.mjs";

const namesFor = (...changed: string[]) => stepsFor(changed).map(({ name }) => name);
const beside = (...changed: string[]) =>
  relatedTests(changed).filter((file) => !wholeTreeTests.includes(file));

test("a changed file of the source is formatted, linted and type-checked", () => {
  const steps = stepsFor(["src/raft/log.ts"]);
  const withFile = steps.filter(({ parameters }) => parameters.includes("src/raft/log.ts"));
  assert.deepEqual(
    withFile.map(({ name }) => name),
    ["lint", "format"],
  );
  for (const name of ["types", "types:pages"]) assert(namesFor("src/raft/log.ts").includes(name));
});

test("a changed document needs only the format and the tests of the whole tree", () => {
  assert.deepEqual(namesFor("README.md"), ["unit:editor", "unit:pure", "format"]);
  assert.deepEqual(relatedTests(["README.md"]), wholeTreeTests);
});

test("after a file is deleted the types are checked, and no tool is given its path", () => {
  assert.deepEqual(
    namesFor("src/raft/deleted.ts").filter((name) => !name.startsWith("unit:")),
    ["types", "types:pages", "types:page tests"],
  );
});

test("a changed setting of a tool checks all files", () => {
  for (const file of [".oxlintrc.json", "test/panel/tsconfig.json", "package-lock.json"]) {
    assert.deepEqual(stepsFor([file]), stepsForAll(), file);
  }
});

test("the tests beside a file are those of its mirrored folder, or of the nearest one above", () => {
  assert.deepEqual(beside("src/driver/new.ts"), testsBelow("test/unit/driver"));
  assert.deepEqual(beside("src/driver/new/new.ts"), testsBelow("test/unit/driver"));
  assert.deepEqual(beside("syntaxes/new.json"), testsBelow("test/unit/syntaxes"));
});

test("a changed test runs, and so does a test that imports a changed file", () => {
  const stages = "test/unit/runner/stages.test.ts";
  assert.deepEqual(beside(stages), [stages]);
  assert.deepEqual(beside("test/runner/choose-stages.mjs"), [stages]);
});
