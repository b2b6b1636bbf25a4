import assert from "node:assert/strict";
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { run as runHere } from "../../../src/hosts/cli/run.ts";

const raftos = join(import.meta.dirname, "../../fixtures/raftos-sets");
const good = "b2_crash_task3_py39";
const noCrash = "a2_healthy_writes_py37";

async function run(...words: readonly string[]) {
  let [out, err] = ["", ""];
  const code = await runHere(["mark", ...words], {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
  });
  return { code, out, err };
}

/** Makes the folder of a class with these submissions. */
async function classWith(t: TestContext, ...names: readonly string[]): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-mark-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  for (const name of names) await cp(join(raftos, name), join(folder, name), { recursive: true });
  return folder;
}

test("the exit code says whether all have full marks", async (t) => {
  const folder = await classWith(t, good);
  assert.equal((await run(folder)).code, 0);
  await cp(join(raftos, noCrash), join(folder, "other"), { recursive: true });
  const { code, out, err } = await run(folder);
  assert.equal(code, 1);
  assert.match(out, /^other +✓ +✗ +✓ +✓ +✓ +8\/10\n {4}127\.0\.0\.1:8001 was the only leader/m);
  assert.match(err, /^Marked in \d+\.\d s\.$/m);
});

test("nothing to mark and nothing that can be read are told apart", async (t) => {
  const folder = await classWith(t);
  const none = await run(folder);
  assert.equal(none.code, 3);
  assert.match(none.err, /has no submissions\. A submission is a folder or a zip/);
  await mkdir(join(folder, "empty"));
  const unread = await run(folder);
  assert.equal(unread.code, 2);
  assert.match(unread.out, /The submission is empty\./);
});

test("marks are written in every form that is asked for", async (t) => {
  const folder = await classWith(t, good);
  const files = ["m.csv", "m.json", "m.md"].map((name) => join(folder, name));
  assert.equal((await run(folder, ...files.flatMap((file) => ["--out", file]))).code, 0);
  const [csv = "", json = "", markdown = ""] = await Promise.all(
    files.map((file) => readFile(file, "utf8")),
  );
  assert.match(csv, /^\ufeffsubmission,/);
  assert.equal(JSON.parse(json).submissions[0].points, 10);
  assert.match(markdown, /\| 10\/10 \|/);
});

test("an autograder gets its file, and exit code 0 for any marks", async (t) => {
  const folder = await classWith(t);
  const out = join(folder, "results.json");
  const { code } = await run("--single", join(raftos, noCrash), "--out", out);
  assert.equal(code, 0);
  assert.equal(JSON.parse(await readFile(out, "utf8")).tests[1].score, 0);
  const { code: other } = await run("--single", join(raftos, noCrash));
  assert.equal(other, 1);
});

test("the task in the folder of the class counts, and its mistakes are told by line", async (t) => {
  const folder = await classWith(t, good);
  const task = join(folder, "lab.jsonc");
  await writeFile(task, '{ "entries": 2 }');
  const { code, out, err } = await run(folder);
  assert.equal(code, 1);
  assert.match(err, /^The task is .*lab\.jsonc\.$/m);
  assert.match(out, /Only 1 of 2 entries is committed on every node/);
  await writeFile(task, '{\n  "entry": 2\n}');
  const wrong = await run(folder);
  assert.equal(wrong.code, 2);
  assert.match(wrong.err, /^\S*lab\.jsonc:2: "entry" is not known\. Allowed are/m);
});

test("a wrong command says what is missing", async (t) => {
  const folder = await classWith(t, good);
  const cases: readonly (readonly [readonly string[], RegExp])[] = [
    [[], /name the FOLDER that holds the submissions/],
    [[folder, folder], /name one folder only/],
    [[folder, "--out", "marks.xls"], /marks\.xls must end in \.csv, \.json or \.md/],
    [[folder, "--out", "results.json"], /results\.json is about one submission: add --single/],
    [["--single", folder, "--out", "result.json"], /Classroom 50, whose runner sets CLASSROOM/],
    [[folder, "--task", join(folder, "none.jsonc")], /none\.jsonc does not exist/],
    [[join(folder, "none")], /none does not exist/],
    [[folder, "--out", join(folder, "none/m.csv")], /m\.csv cannot be written \(ENOENT\)/],
  ];
  for (const [words, reason] of cases) {
    const { code, err } = await run(...words);
    assert.equal(code, 2, words.join(" "));
    assert.match(err, reason);
  }
  assert.equal((await run("--help")).code, 0);
  assert.match((await run("--example")).out, /"points": \{/);
});

test("the log of a student's own Raft counts by the forms that the student or the teacher has taught", async (t) => {
  const folder = await classWith(t);
  const forms = '{ "lines": [{ "line": "peer {node} 当选 term={term}", "says": "leads" }] }';
  for (const name of ["right", "wrong"]) await mkdir(join(folder, name));
  await writeFile(join(folder, "right", "out.log"), "peer 1 当选 term=2\npeer 2 当选 term=3\n");
  await writeFile(join(folder, "wrong", "out.log"), "peer 1 当选 term=2\npeer 2 当选 term=2\n");
  const unread = await run(folder);
  assert.equal(unread.out.match(/No file of a node is here/g)?.length, 2);
  await writeFile(join(folder, "raft-lines.json"), forms);
  const { out } = await run(folder);
  assert.match(out, /^right +✓ +½ +– +– +✓ /m);
  assert.match(out, /^wrong +✓ +½ +– +– +✗ /m);
  // The teacher's raft-lines.json counts before the student's. So a student cannot give these lines another
  // meaning, but can explain lines that the teacher has not explained.
  await writeFile(join(folder, "wrong", "raft-lines.json"), forms.replace("leads", "nothing"));
  assert.equal((await run(folder)).out, out);
  await rm(join(folder, "raft-lines.json"));
  await writeFile(join(folder, "wrong", "raft-lines.json"), forms);
  assert.match((await run(folder)).out, /^wrong +✓ +½ +– +– +✗ /m);
});
