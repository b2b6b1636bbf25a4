import assert from "node:assert/strict";
import { test } from "node:test";
import { stepsForAll } from "../../runner/check-steps.mjs";
import type { Need } from "../../runner/needs.mjs";
import { chosenStages } from "../../runner/stages.mjs";
import { testsBelow } from "../../runner/test-files.mjs";

/** The test files that the commands name, in order and as often as they are named. */
function filesIn(stages: readonly { readonly parameters: readonly string[] }[]): readonly string[] {
  const words = stages.flatMap(({ parameters }) => parameters);
  return words.filter((word) => word.endsWith(".test.ts")).toSorted();
}

const namesOf = (choice: Parameters<typeof chosenStages>[0]) =>
  chosenStages(choice).map(({ name }) => name);

test("npm test and test:all together run every test file, but for the journey in other browsers", () => {
  // The tests in test/vscode have a runner of their own, which takes its whole folder.
  const tests = testsBelow("test").filter((file) => !file.startsWith("test/vscode/"));
  assert.deepEqual(
    [...new Set(filesIn([...chosenStages("test"), ...chosenStages("all")]))],
    tests.filter((file) => !file.startsWith("test/engines/")),
  );
  assert.deepEqual([...new Set(filesIn(chosenStages("release")))], tests);
});

test("npm test needs no program but Node, and has all unit tests, commands and environments", () => {
  assert.deepEqual(
    chosenStages("test").flatMap(({ needs = [] }) => needs),
    [],
  );
  assert.deepEqual(
    filesIn(chosenStages("test")),
    ["test/commands", "test/environments", "test/unit"]
      .flatMap(testsBelow)
      .filter((file) => !file.includes("/package/")),
  );
});

test("a missing Python, gRPC, Go or Delve costs only the stages that use it", () => {
  const needing = (need: Need) =>
    chosenStages("all").flatMap(({ name, needs }) => (needs?.includes(need) ? [name] : []));
  assert.deepEqual(needing("grpc"), ["own-nodes"]);
  assert.deepEqual(needing("python"), ["own-nodes", "journey:python", "released"]);
  assert.deepEqual(needing("delve"), ["debugger", "journey:go"]);
  assert.deepEqual(needing("go"), ["recorder", "debugger", "vscode:go", "journey:go", "released"]);
});

test("npm run check:all runs every file of unit tests, once", () => {
  assert.deepEqual(filesIn(stepsForAll()), testsBelow("test/unit"));
});

test("a release runs the stages of npm test, those of test:all, and eleven more in place of their parts", () => {
  const added = [
    "series",
    "seeds:1000",
    "environments:100",
    "package",
    "packaged",
    "regexes:all",
    "vscode:1.100",
    "journey:1.100",
    "windows",
    "engines",
    "soak",
  ];
  const parts = ["seeds", "regexes", "environments"];
  const earlier = new Set([...namesOf("test"), ...namesOf("all")]);
  assert.deepEqual(
    namesOf("release"),
    [...earlier, ...added].filter((name) => !parts.includes(name)),
  );
});

test("a series that other runs cut short runs whole in a release", () => {
  const modesOf = (file: string, choice: "test" | "all" | "release") =>
    chosenStages(choice)
      .filter(({ parameters }) => parameters.includes(file))
      .map(({ environment }) => environment?.["RAFT_LAB_TESTS"]);
  for (const [file, set] of [
    ["test/unit/fuzz/seeds.test.ts", "test"],
    ["test/window/interrupted-lab.test.ts", "all"],
  ] as const) {
    assert.deepEqual(modesOf(file, set), ["fewer"], file);
    assert(modesOf(file, "release").includes("whole"), file);
  }
});

test("a release runs every repetition that a slow stage of test:all leaves out", () => {
  const cutShort = chosenStages("release").filter(
    ({ needs, environment }) => needs !== undefined && environment?.["RAFT_LAB_TESTS"] !== "whole",
  );
  assert.deepEqual(cutShort, []);
});

test("a stage that is named runs with the stages that it needs, and with no other", () => {
  assert.deepEqual(namesOf(["packaged", "lint"]), ["lint", "build", "package", "packaged"]);
});

test("a name that no stage has is refused with the names that there are", () => {
  assert.throws(() => namesOf(["lint", "jorney"]), /no stage jorney\. .* journey,/);
});

test("the stages that use dist/ never run at the same time", () => {
  const users = chosenStages("release").filter(({ after }) => after !== undefined);
  for (const { name, kind } of [...chosenStages(["build"]), ...users]) {
    assert.equal(kind, "timed", name);
  }
});

test("the long tests that npm test leaves out are those that test:all runs", () => {
  const filesWith = (set: "test" | "all", share: string) =>
    filesIn(
      chosenStages(set).filter((each) => each.environment?.["RAFT_LAB_LONG_TESTS"] === share),
    );
  assert(filesWith("test", "none").length > 0);
  assert.deepEqual(filesWith("all", "only"), filesWith("test", "none"));
});

test("a part of a release runs its stages as the whole release does", () => {
  const inRelease = chosenStages("release").filter(({ name }) => name === "recorder");
  assert.deepEqual(chosenStages(["recorder"], true), inRelease);
  assert.notDeepEqual(chosenStages(["recorder"]), inRelease);
});
