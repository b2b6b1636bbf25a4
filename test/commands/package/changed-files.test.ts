import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { changeSince } from "../../runner/changed-files.mjs";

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
