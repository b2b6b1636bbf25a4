import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { changeSince } from "../../runner/changed-files.mjs";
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

/** A repository with two commits: the first adds a and b, and the second adds c. */
function repository(context: TestContext) {
  const folder = mkdtempSync(join(tmpdir(), "raft-lab-change-"));
  context.after(() => rmSync(folder, { recursive: true, force: true }));
  const settings = ["user.name=test", "user.email=test@example.invalid", "commit.gpgsign=false"];
  const git = (...words: string[]) =>
    execFileSync("git", [...settings.flatMap((each) => ["-c", each]), ...words], { cwd: folder });
  const write = (name: string, text = name) => writeFileSync(join(folder, name), text);
  git("init", "--quiet");
  for (const names of [["a", "b"], ["c"]]) {
    for (const name of names) write(name);
    git("add", ".");
    git("commit", "--quiet", "--message", "files");
  }
  return { folder, git, write };
}

test("a change has the edited, the moved and the new files", async (context) => {
  const { folder, git, write } = repository(context);
  write("a", "edited");
  git("mv", "b", "moved");
  write("new ö");
  const files = ["a", "b", "moved", "new ö"];
  assert.deepEqual(await changeSince(undefined, folder), { since: "HEAD", files });
  assert((await changeSince("HEAD~", folder)).files.includes("c"));
});

test("if nothing has changed, the last commit is the change", async (context) => {
  const { folder } = repository(context);
  assert.deepEqual(await changeSince(undefined, folder), { since: "HEAD~", files: ["c"] });
});

test("a commit that does not exist is refused", async (context) => {
  await assert.rejects(changeSince("nowhere", repository(context).folder), /nowhere/);
});
