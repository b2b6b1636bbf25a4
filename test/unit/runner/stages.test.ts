import assert from "node:assert/strict";
import { test } from "node:test";
import { stepsForAll } from "../../runner/check-steps.mjs";
import { chosenStages } from "../../runner/stages.mjs";
import { testsBelow } from "../../runner/test-files.mjs";

/** The test files that the commands name, in order and as often as they are named. */
function filesIn(stages: readonly { readonly command: readonly string[] }[]): readonly string[] {
  const words = stages.flatMap(({ command }) => command);
  return words.filter((word) => word.endsWith(".test.ts")).toSorted();
}

const namesOf = (choice: Parameters<typeof chosenStages>[0]) =>
  chosenStages(choice).map(({ name }) => name);

test("npm test runs every test file", () => {
  // The tests in test/vscode have a runner of their own, which takes its whole folder.
  const tests = testsBelow("test").filter((file) => !file.startsWith("test/vscode/"));
  assert.deepEqual([...new Set(filesIn(chosenStages("test")))], tests);
});

test("npm run check:all runs every file of unit tests, once", () => {
  const commands = stepsForAll().map(({ parameters }) => ({ command: parameters }));
  assert.deepEqual(filesIn(commands), testsBelow("test/unit"));
});

test("a release runs the stages of npm test and eight more, which can also run alone", () => {
  const added = [
    "series",
    "seeds:1000",
    "regexes:all",
    "released",
    "vscode:1.100",
    "journey:1.100",
    "windows",
    "soak",
  ];
  assert.deepEqual(namesOf("release"), [...namesOf("test"), ...added]);
  assert.deepEqual(namesOf("added"), ["build", ...added]);
});

test("a series that npm test cuts short runs whole in a release", () => {
  const modesOf = (file: string, choice: "test" | "added") =>
    chosenStages(choice)
      .filter(({ command }) => command.includes(file))
      .map(({ environment }) => environment?.["RAFT_LAB_TESTS"]);
  for (const file of ["test/unit/hunt/seeds.test.ts", "test/window/sittings.test.ts"]) {
    assert.deepEqual(modesOf(file, "test"), ["fewer"], file);
    assert(modesOf(file, "added").includes("whole"), file);
  }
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
