import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import {
  cp,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import { folderWith, fullMarks, prefixed, reportWith, zipWith } from "../support/class-fixtures.ts";
import { longTest } from "../../../support/long-test.ts";
import { commandFile } from "../../../support/entry-points.ts";

const raftos = join(import.meta.dirname, "../../../fixtures/raftos-sets");
const good = "b2_crash_task3_py39";
const noCrash = "a2_healthy_writes_py37";

async function run(...args: readonly string[]) {
  let [out, err] = ["", ""];
  const code = await runCommandLine(["mark", ...args], {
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
  assert.match(none.err, /has no submissions\. A submission is a folder, a zip or a report/);
  await mkdir(join(folder, "empty"));
  const unread = await run(folder);
  assert.equal(unread.code, 2);
  assert.match(unread.out, /The submission is empty\./);
});

test("a single file is marked, with the task beside it, unless it may be a whole class", async (t) => {
  const report = await reportWith(fullMarks);
  const folder = await folderWith(t, {
    "lab.jsonc": '{ "points": { "leader": 7 } }',
    "lab-report.html": report,
    "one.zip": zipWith({ "lab/lab-report.html": report, ...prefixed("lab/raft-lab/", fullMarks) }),
    "class.zip": zipWith({ "all/anna.html": report, "all/ben.zip": zipWith(fullMarks) }),
  });
  for (const args of [["lab-report.html"], ["one.zip"], ["class.zip", "--single"]]) {
    const { code, out } = await run(join(folder, args[0] ?? ""), ...args.slice(1));
    assert.equal(code, 0, args.join());
    assert.match(out, args.length === 1 ? /^7 of 7 points/m : /^10 of 10 points/m);
  }
  const { code, err } = await run(join(folder, "class.zip"));
  assert.equal(code, 2);
  assert.match(err, /may contain several submissions, such as anna and ben\S* Unpack it/);
});

test("a requirement with 0 points is not needed for full marks, unless no other has any", async (t) => {
  const folder = await classWith(t, noCrash);
  const [task, markdown] = [join(folder, "lab.jsonc"), join(folder, "m.md")];
  await writeFile(task, '{ "points": { "leader": 2, "crash": 0 } }');
  const { code, out } = await run(folder, "--out", markdown);
  assert.equal(code, 0);
  assert.match(out, /✓ +✗ +2\/2$/m);
  for (const text of [out, await readFile(markdown, "utf8")])
    assert.match(text, /1 with full marks/);
  assert.equal((await run("--single", join(folder, noCrash), "--task", task)).code, 0);
  await writeFile(task, '{ "points": { "leader": 0, "crash": 0 } }');
  assert.equal((await run("--single", join(folder, noCrash), "--task", task)).code, 1);
});

test("a proved finding of a saved Go recording costs points, and a hint does not", async (t) => {
  const path = join(import.meta.dirname, "../../../released/225f3d1/2-traces/recording.rafttrace");
  const trace = await readFile(path, "utf8");
  const folder = await folderWith(t, {
    "proved.rafttrace": trace,
    "hint.rafttrace": trace.replaceAll('"isHint":false', '"isHint":true'),
  });
  const outOf = async (name: string) => (await run("--single", join(folder, name))).out;
  assert.match(
    await outOf("proved.rafttrace"),
    /^✗ node 1 votes for 2 in term 1, but does not save/m,
  );
  assert.match(await outOf("hint.rafttrace"), /^✓ The run breaks no rule\. \(2 of 2\)/m);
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
  assert.match(wrong.err, /^\S*lab\.jsonc:2: "entry" is not known here\. Use one of nodes/m);
});

test("a wrong command says what is missing", async (t) => {
  const folder = await classWith(t, good);
  const cases: readonly (readonly [readonly string[], RegExp])[] = [
    [[], /name the FOLDER that contains the submissions/],
    [[folder, folder], /name one folder only/],
    [[folder, "--out", "marks.xls"], /marks\.xls must end in \.csv, \.json or \.md/],
    [[folder, "--out", "results.json"], /results\.json is about one submission: add --single/],
    [["--single", folder, "--out", "result.json"], /Classroom 50, whose runner sets CLASSROOM/],
    [[folder, "--task", join(folder, "none.jsonc")], /none\.jsonc does not exist/],
    [[join(folder, "none")], /none does not exist/],
    [
      [folder, "--out", join(folder, "none/m.csv")],
      /m\.csv cannot be written: the folder .*none does not exist/,
    ],
  ];
  for (const [args, reason] of cases) {
    const { code, err } = await run(...args);
    assert.equal(code, 2, args.join(" "));
    assert.match(err, reason);
  }
  assert.equal((await run("--help")).code, 0);
  assert.match((await run("--example")).out, /"points": \{/);
});

test("the log of a student's own Raft counts by the forms that the student or the teacher has taught", async (t) => {
  const folder = await classWith(t);
  const forms =
    '{ "lines": [{ "line": "peer {node} 成为本届领导 term={term}", "says": "leads" }] }';
  for (const name of ["right", "wrong"]) await mkdir(join(folder, name));
  await writeFile(
    join(folder, "right", "out.log"),
    "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=3\n",
  );
  await writeFile(
    join(folder, "wrong", "out.log"),
    "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=2\n",
  );
  const unread = await run(folder);
  assert.equal(unread.out.match(/To be marked by hand/g)?.length, 2);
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
  // On a Mac or on Windows, the student's Raft Lab has read a file with this name, too.
  await writeFile(join(folder, "right", "raft-lines.JSON"), forms);
  const { out: withOwn } = await run(folder);
  assert.match(withOwn, /^wrong +✓ +½ +– +– +✗ /m);
  assert.match(withOwn, /^right +✓ +½ +– +– +✓ /m);
});

test("the raft-lines.json beside the task is read, also for one submission", async (t) => {
  const folder = await folderWith(t, {
    "task/lab.jsonc": "{}",
    "task/raft-lines.json":
      '{ "lines": [{ "line": "peer {node} 成为本届领导 term={term}", "says": "leads" }] }',
    "class/anna/out.log": "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=2\n",
  });
  const task = ["--task", join(folder, "task/lab.jsonc")];
  assert.match((await run(join(folder, "class"), ...task)).out, /^anna +✓ +½ +– +– +✗ /m);
  assert.match((await run("--single", join(folder, "class/anna"), ...task)).out, /^✗ out\.log/m);
  await writeFile(join(folder, "task/raft-lines.json"), "{\n,");
  assert.match((await run(join(folder, "class"), ...task)).out, /raft-lines\.json:2:/);
});

test("if a student's raft-lines.json hides a second leader, the marks say so", async (t) => {
  const lines = [
    "S0 becomes leader in term 1",
    "S1 starts election in term 2",
    "S2 starts election in term 2",
    "S1 becomes leader in term 2",
    "S2 becomes leader in term 2",
  ];
  const folder = await folderWith(t, { "anna/out.log": `${lines.join("\n")}\n` });
  assert.match((await run(folder)).out, /^anna +✓ +½ +– +– +✗ /m);
  const hiding = '{ "lines": [{ "line": "S2 becomes leader {*}", "says": "nothing" }] }';
  await writeFile(join(folder, "anna/raft-lines.json"), hiding);
  const said = (await run(folder)).out.replace(/\s+/g, " ");
  assert.match(
    said,
    /depend on the submission's own raft-lines\.json\. Without it: out\.log: .*term 2/,
  );
});

test("a guess about two leaders is marked neither as right nor as wrong", async (t) => {
  const lines = "S1 becomes leader in term 2\nS2 becomes leader in term 2\n";
  const folder = await folderWith(t, { "anna/out.log": lines });
  assert.match((await run(folder)).out, /^anna +✓ +½ +– +– +– /m);
});

test("a task that is a folder gets a sentence", async (t) => {
  const folder = await folderWith(t, { "lab.jsonc/a.txt": "", ...prefixed("anna/", fullMarks) });
  for (const args of [[], ["--task", join(folder, "lab.jsonc")]]) {
    const { code, err } = await run(folder, ...args);
    assert.equal(code, 2);
    assert.match(err, /^raft-lab: .*lab\.jsonc .*a folder/);
  }
});

test("an old file of marks that differs is kept, and the user is told", async (t) => {
  const folder = await folderWith(t, { ...prefixed("anna/", fullMarks), "marks.md": "edited" });
  const out = join(folder, "marks.md");
  assert.match((await run(folder, "--out", out)).err, /is kept as .*marks\.old-1\.md\.$/m);
  assert.doesNotMatch((await run(folder, "--out", out)).err, /is kept/);
  await writeFile(out, "edited again");
  await run(folder, "--out", out);
  const names = (await readdir(folder)).filter((name) => name !== "anna").toSorted();
  assert.deepEqual(names, ["marks.md", "marks.old-1.md", "marks.old-2.md"]);
  const [now = "", ...old] = await Promise.all(
    names.map((name) => readFile(join(folder, name), "utf8")),
  );
  assert.match(now, /10\/10/);
  assert.deepEqual(old, ["edited", "edited again"]);
});

test("results are not written through a link in a submission", async (t) => {
  if (process.platform === "win32")
    return t.skip("Windows lets only administrators link to a file");
  const folder = await folderWith(t, { ...prefixed("anna/", fullMarks), "own/notes.txt": "mine" });
  const single = (out: string) => run("--single", join(folder, "anna"), "--out", join(folder, out));
  await symlink("../own/notes.txt", join(folder, "anna/results.json"));
  const replaced = await single("anna/results.json");
  assert.equal(await readFile(join(folder, "own/notes.txt"), "utf8"), "mine");
  assert.equal(replaced.code, 0);
  assert.match(replaced.err, /results\.json was a link/);
  assert((await lstat(join(folder, "anna/results.json"))).isFile());
  await symlink("../own", join(folder, "anna/out"));
  const refused = await single("anna/out/results.json");
  assert.equal(refused.code, 2);
  assert.match(refused.err, /cannot be written: .*out is a link/);
  assert.deepEqual(await readdir(join(folder, "own")), ["notes.txt"]);
  // The teacher's own link, outside the submission, is only a way to a folder.
  await symlink("own", join(folder, "mine"));
  assert.equal((await single("mine/results.json")).code, 0);
});

longTest("a submission that fills the memory costs no other its marks", async (t) => {
  const folder = await folderWith(t, {
    "anna.zip": zipWith({ "127.0.0.1_8000.log": '{"term":1,"command":{"x":1}}\n'.repeat(900_000) }),
    "ben.zip": zipWith(fullMarks),
  });
  const out = await new Promise<string>((resolve) => {
    const args = ["--max-old-space-size=96", commandFile, "mark", folder];
    execFile(process.execPath, args, (_, stdout, stderr) => resolve(stdout + stderr));
  });
  assert.match(out, /^anna +by hand\n +Raft Lab ran out of memory.*\n(?:.*\n)?ben .* 10\/10$/m);
});

const released = join(import.meta.dirname, "../../../released/225f3d1");

test("a run with an impossible date keeps its points, and gets a sentence", async (t) => {
  const saved = await readFile(join(released, "2-traces/simulation.rafttrace"), "utf8");
  const folder = await folderWith(t, {
    "anna.rafttrace": saved.replace(/"date":\d+/, '"date":9000000000000000'),
  });
  const { code, out } = await run(folder);
  assert.equal(code, 0);
  assert.match(out, /^anna .* 10\/10\n +anna\.rafttrace: .*impossible date/m);
});

test("the file that raft-lab report writes gets full marks by itself", async (t) => {
  const page = join(await classWith(t), "report.html");
  for (const source of ["1-kept-run/raft-lab", "2-traces/simulation.rafttrace"]) {
    const quiet = { out: () => {}, err: () => {}, version: () => Promise.resolve("") };
    await rm(page, { force: true });
    assert.equal(await runCommandLine(["report", join(released, source), "--out", page], quiet), 0);
    assert.match((await run("--single", page)).out, /^10 of 10 points\.$/m, source);
  }
});

test("--answers writes its own table, and never in the place of the marks", async (t) => {
  const folder = await classWith(t, good);
  const [answers, marks] = [join(folder, "answers.csv"), join(folder, "marks.csv")];
  assert.equal((await run(folder, "--answers", answers, "--out", marks)).code, 0);
  assert.match(await readFile(answers, "utf8"), /submission,folder,report,name,student number/);
  assert.match(await readFile(marks, "utf8"), /submission,folder,points,of,leader,crash,entries,/);
  assert.match((await run(folder, "--answers", marks, "--out", marks)).err, /different files/);
  assert.match((await run(folder, "--answers", "a.xlsx")).err, /a\.xlsx must end in \.csv/);
});
