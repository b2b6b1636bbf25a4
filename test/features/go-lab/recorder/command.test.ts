/** Runs `raft-lab record` as a process of its own, with the tests of the stand-in lab. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { openRun } from "../../../../src/sources/saved/index.ts";
import { until as waitFor } from "../../../support/until.ts";
import { commandFile } from "../../../support/entry-points.ts";

const lab = join(import.meta.dirname, "lab", "raft");

interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

type Options = Partial<Record<"rule" | "until" | "flags", string>>;

/** Starts the command with `folder` as its temporary folder. */
function start(folder: string, words: readonly string[], { rule = "", flags = "" }: Options) {
  const env = { ...process.env, TMPDIR: folder, RAFT_BREAK: rule, GOFLAGS: flags };
  return spawn(process.execPath, [commandFile, "record", ...words], { env });
}

/** Runs the command to its end, or stops it once it has printed `until`. */
function run(folder: string, words: readonly string[], options: Options = {}): Promise<Ended> {
  const { until } = options;
  const child = start(folder, words, options);
  let [out, err] = ["", ""];
  child.stdout.setEncoding("utf8").on("data", (text: string) => (out += text));
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    err += text;
    // A second signal could reach the command while it exits, when it no longer handles signals.
    if (until !== undefined && !child.killed && err.includes(until)) child.kill("SIGINT");
  });
  return new Promise((resolve) => child.on("close", (code) => resolve({ code, out, err })));
}

async function emptyFolder(t: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-command-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

test("record prints the output of go test, then the findings, and returns the exit code of go test", async (t) => {
  const folder = await emptyFolder(t);
  const right = await run(folder, [lab, "--run", "TestBasicAgree2B"]);
  assert.equal(right.code, 0);
  assert.match(
    right.out,
    /^PASS\nok {2}\tstandin\/raft\t[\d.]+s\n\nTestBasicAgree2B passed: 0 errors, 0 hints\.\nExercised: \d+ messages, \d+ elections?, \d+ commits, no restart, no snapshot\.\n$/,
  );

  const rule = "conflict-is-removed";
  const wrong = await run(folder, [lab, "--run", "TestRejoin2B"], { rule });
  assert.equal(wrong.code, 1);
  assert.match(wrong.out, /^--- FAIL: TestRejoin2B/);
  assert.match(
    wrong.out,
    /\nerror {2}node \d says that it accepted entry .*\.\n(?: {7}.*\n)* {7}\(.*AppendEntries; TestRejoin2B at/,
  );
  assert.match(
    wrong.out,
    /\nTestRejoin2B failed\. The first mistake:\nerror .*\n {7}.*raft\.go:\d+.*\n(?: {7}.*\n)* {7}The test ended with: config\.go/,
  );
  assert.match(wrong.out, /\n\nTestRejoin2B failed: \d+ errors?, \d+ hints?\.\nExercised: .*\n$/);
  assert.deepEqual(await readdir(folder), []);
});

test("record prints the diagnosis and the locations of each finding as JSON", async (t) => {
  const words = [lab, "--run", "TestRejoin2B", "--format", "json"];
  const ended = await run(await emptyFolder(t), words, { rule: "conflict-is-removed" });
  const { diagnoses, findings } = JSON.parse(ended.out);
  const [{ test: name, cause, complaint }, ...others] = diagnoses;
  assert.deepEqual([name, cause.isHint, others], ["TestRejoin2B", false, []]);
  assert.match(complaint, /^config\.go:\d+: /);
  const [location] = cause.places;
  assert.deepEqual(Object.keys(location), ["file", "line", "precision", "function", "code", "did"]);
  const source = await readFile(join(lab, location.file), "utf8");
  assert.equal(source.split("\n")[location.line - 1]?.trim(), location.code);
  const listed = findings.find(({ text }: { text: string }) => text === cause.text);
  assert.deepEqual(listed.places, cause.places);
});

test("record saves the run that breaks a rule, and the file can be opened", async (t) => {
  const folder = await emptyFolder(t);
  const path = join(await emptyFolder(t), "run.rafttrace");
  const words = [lab, "--run", "TestBasicAgree2B", "--until-failure", "3", "--out", path];
  const ended = await run(folder, [...words, "--format", "json"], { rule: "entries-are-saved" });
  assert.equal(ended.code, 1);
  assert.equal(JSON.parse(ended.out).findings[0].check, "entries-are-saved");
  const opened = await openRun(path);
  assert(opened.kind === "run");
  assert.equal(opened.problem, null);
  const members = opened.history.knownMembers(opened.members);
  assert.deepEqual(
    members.map(({ name }) => name),
    ["node 0", "node 1", "node 2"],
  );
  assert.deepEqual(opened.about?.run, { kind: "recording", test: "TestBasicAgree2B" });
});

test("record leaves no files behind when it is stopped", async (t) => {
  const folder = await emptyFolder(t);
  const words = [lab, "--run", "TestRestart2C", "--until-failure", "1000"];
  const ended = await run(folder, words, { until: "run 1 of 1000 passed" });
  assert.equal(ended.code, 130);
  assert.deepEqual(await readdir(folder), []);
});

test("record finishes its work although nobody reads its output", async (t) => {
  const folder = await emptyFolder(t);
  const words = [lab, "--run", "TestRejoin2B", "--out", join(folder, "run.rafttrace")];
  const child = start(folder, words, { rule: "conflict-is-removed", flags: "-v" });
  child.stdout.destroy();
  child.stderr.destroy();
  await once(child, "close");
  assert.deepEqual([child.exitCode, await readdir(folder)], [1, ["run.rafttrace"]]);
});

/** The processes that have inherited this temporary folder. */
async function processesIn(folder: string): Promise<readonly string[]> {
  const found: string[] = [];
  for (const id of await readdir("/proc")) {
    const environment = await readFile(`/proc/${id}/environ`, "utf8").catch(() => "");
    if (environment.split("\0").includes(`TMPDIR=${folder}`)) found.push(id);
  }
  return found;
}

const onLinux = { skip: process.platform !== "linux" && "the test finds processes in /proc" };

test("if record is killed, Go ends, and the next run removes the files", onLinux, async (t) => {
  const folder = await emptyFolder(t);
  // With this flag the test runs again and again, and prints nothing.
  const flags = `-cpu=${"1,".repeat(1000)}1`;
  const child = start(folder, [lab, "--run", "TestBasicAgree2B"], { flags });
  t.after(() => child.kill("SIGKILL"));
  await waitFor("the test to record", async () => {
    const own = (await readdir(folder)).find((name) => name.startsWith("raft-lab-record-")) ?? "";
    const recording = await stat(join(folder, own, "recording")).catch(() => undefined);
    return (recording?.size ?? 0) > 0 || undefined;
  });
  assert((await processesIn(folder)).length >= 3);
  child.kill("SIGKILL");
  await waitFor("Go to end", async () => (await processesIn(folder)).length === 0 || undefined, 20);
  assert.notDeepEqual(await readdir(folder), []);
  await run(folder, [lab, "--run", "TestNothing"]);
  assert.deepEqual(await readdir(folder), []);
});

test("record says that the folder for temporary files is missing", async (t) => {
  const missing = join(await emptyFolder(t), "none");
  for (const how of [[], ["--virtual"], ["--until-failure", "2"]]) {
    const { code, err } = await run(missing, [lab, "--run", "TestBasicAgree2B", ...how]);
    const sentences = `The folder for temporary files, ${missing}, does not exist. Set TMPDIR to a folder in which you can write.`;
    assert.deepEqual([code, err], [2, `raft-lab: ${sentences}\n`]);
  }
});

test("record reports and saves what it has found when it is stopped, and keeps the old file", async (t) => {
  const [folder, saved] = [await emptyFolder(t), await emptyFolder(t)];
  const path = join(saved, "run.rafttrace");
  await writeFile(path, "an older run");
  const words = [
    lab,
    "--run",
    "TestBasicAgree2B|TestSnapshot2D",
    "--format",
    "json",
    "--out",
    path,
  ];
  const until = "RUN   TestSnapshot2D";
  const ended = await run(folder, words, { rule: "entries-are-saved", flags: "-v", until });
  assert.equal(ended.code, 130);
  assert.equal(JSON.parse(ended.out).findings[0].check, "entries-are-saved");
  assert.equal((await openRun(path)).kind, "run");
  assert.match(ended.err, /The old .*run\.rafttrace is kept as .*run\.old-1\.rafttrace\.\n$/);
  assert.equal(await readFile(join(saved, "run.old-1.rafttrace"), "utf8"), "an older run");
});

test("record does not replace a saved run if no test ran", async (t) => {
  const saved = await emptyFolder(t);
  const path = join(saved, "run.rafttrace");
  await writeFile(path, "an older run");
  const { err } = await run(await emptyFolder(t), [lab, "--run", "TestNothing", "--out", path]);
  assert.match(err, /is not written, because no test was recorded/);
  assert.deepEqual(await readdir(saved), ["run.rafttrace"]);
  assert.equal(await readFile(path, "utf8"), "an older run");
});

test("record sees a test pass although GOFLAGS asks for coverage, and prints its warning whole", async (t) => {
  const words = [lab, "--run", "TestBasicAgree2B"];
  const json = await run(await emptyFolder(t), [...words, "--format", "json"], { flags: "-cover" });
  const { tests, missing } = JSON.parse(json.out);
  assert.equal(tests[0].outcome, "passed");
  assert.match(missing[0], /^Coverage is not measured/);
  const text = await run(await emptyFolder(t), words, { flags: "-covermode=count" });
  assert(text.out.endsWith(`no snapshot.\n${missing[0]}\n`), text.out);
});

test("record does not report a clean run if no test has the name", async (t) => {
  const { code, out } = await run(await emptyFolder(t), [lab, "--run", "TestNothing"]);
  assert.equal(code, 3);
  assert.match(out, /\n\nNo test ran, so nothing was checked\.\nUndecided: no test ran\.\n$/);
});

test("record says why a lab with another network cannot be recorded", async (t) => {
  const folder = await emptyFolder(t);
  await writeFile(join(folder, "raft.go"), 'package raft\n\nimport "course/rpc"\n');
  await writeFile(join(folder, "raft_test.go"), "package raft\n\nfunc TestElection2A() {}\n");
  const { code, err } = await run(folder, [folder, "--run", "."]);
  assert.equal(code, 2);
  assert.match(err, /cannot be recorded: their nodes send their messages through "course\/rpc"/);
});

test("record says what is wrong with its arguments", async (t) => {
  const folder = await emptyFolder(t);
  const cases: readonly (readonly [readonly string[], RegExp])[] = [
    [[], /name the FOLDER/],
    [[lab], /name the tests/],
    [[join(folder, "none"), "--run", "."], /none does not exist/],
    [[folder, "--run", "."], /contains no tests of the Raft lab/],
    [[lab, "--run", ".", "--until-failure", "0"], /needs a whole number above 0/],
    [[lab, "--run", ".", "--seed", "7"], /--seed needs --virtual/],
    [[lab, "--virtual", "--seed", "seven"], /--seed needs a number, or a seed such as/],
    [[lab, "--run", ".", "--group", "101"], /--group is for a sharded lab/],
    [[lab, "--run", ".", "--out", "run.txt"], /needs a \.rafttrace file/],
    [
      [lab, "--run", "TestNothing", "--out", join(folder, "none/a.rafttrace")],
      /none does not exist/,
    ],
  ];
  for (const [words, reason] of cases) {
    const { code, err } = await run(folder, words);
    assert.equal(code, 2);
    assert.match(err, reason);
  }
});
