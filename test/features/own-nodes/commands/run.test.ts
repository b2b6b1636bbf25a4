import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { test, type TestContext } from "node:test";
import { pathToFileURL } from "node:url";
import * as v from "valibot";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import { openRun } from "../../../../src/sources/saved/index.ts";
import { commandFile } from "../../../support/entry-points.ts";
import { longTest } from "../../../support/long-test.ts";

const node = [process.execPath, join(import.meta.dirname, "fixed-leader.ts")];

async function emptyFolder(t: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-run-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

async function raftLab(folder: string, args: readonly string[]) {
  let [out, err] = ["", ""];
  const before = process.cwd();
  process.chdir(folder);
  const code = await runCommandLine(args, {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
  }).finally(() => process.chdir(before));
  return { code, out, err };
}

/** Runs the command as a process, which gets Ctrl+C as soon as it has printed `stopAt`. */
async function interrupted(cwd: string, args: readonly string[], stopAt: string) {
  const child = spawn(process.execPath, [commandFile, ...args], { cwd, timeout: 120_000 });
  let out = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    out += text;
    if (out.includes(stopAt) && !child.killed) child.kill("SIGINT");
  });
  await once(child, "close");
  return { code: child.exitCode, out };
}

test("the nodes of raft-nodes.jsonc run, and their saved run becomes a report", async (t) => {
  const folder = await emptyFolder(t);
  const setup = { wire: "maelstrom", nodes: 3, command: node };
  await writeFile(join(folder, "raft-nodes.jsonc"), JSON.stringify(setup));
  const { code, out, err } = await raftLab(
    folder,
    "run --seconds 0.5 --verbose --out a.rafttrace".split(" "),
  );
  assert.deepEqual([code, err], [/^Replicates +no /m.test(out) ? 3 : 0, ""], out);
  assert.match(out, /^Starting 3 nodes on the wire maelstrom, with the seed \d+:\n.*fixed-leader/);
  assert.doesNotMatch(out, /What the messages seem to be/);
  assert.match(out, /^Leaders: \S+ in term 1\.$/m);
  assert.match(
    out,
    /^Writes were confirmed, but no entry .*: 0 errors, .*\nExercised: .* \d+ writes? confirmed/m,
  );
  assert.match(out, /^Raft Lab cannot see what the nodes save and apply.*\n$/m);
  assert.match(out, /^Elects a leader +yes .*\n.*\nSurvives faults +not tested .* --faults\.$/m);
  assert.equal((await raftLab(folder, ["report", "a.rafttrace", "--out", "a.md"])).code, 0);
  assert.match(await readFile(join(folder, "a.md"), "utf8"), /on the wire maelstrom/);
});

test("a broken rule ends with 1, and stdout has only JSON", async (t) => {
  const flags = "run --wire maelstrom --seconds 0.5 --seed 7 --format json --".split(" ");
  const { code, out, err } = await raftLab(await emptyFolder(t), [...flags, ...node, "unelected"]);
  const schema = v.object({ seed: v.number(), findings: v.array(v.looseObject({})) });
  const { seed, findings } = v.parse(schema, JSON.parse(out));
  const found = findings.find(({ check }) => check === "leader-has-majority");
  assert.deepEqual([code, seed, found?.["isHint"]], [1, 7, false], out);
  assert.equal(
    Object.keys(found ?? {}).join(),
    "check,text,isHint,section,method,test,seconds,places",
  );
  const { rows } = v.parse(v.object({ rows: v.array(v.looseObject({})) }), JSON.parse(out));
  assert.deepEqual([rows.length, rows[1]?.["id"], rows[1]?.["status"]], [5, "elects", "no"]);
  assert.match(err, /^Starting 3 nodes/);
});

longTest(
  "a win on refusals alone is a hint that shows its guess, because the flag may be inverted",
  async (t) => {
    const flags = "run --wire maelstrom --seconds 0.5 --format json --".split(" ");
    const { code, out } = await raftLab(await emptyFolder(t), [...flags, ...node, "refused"]);
    const { findings } = v.parse(
      v.object({ findings: v.array(v.looseObject({})) }),
      JSON.parse(out),
    );
    const found = findings.find(({ check }) => check === "leader-has-majority");
    assert.deepEqual([code, found?.["isHint"]], [0, true], out);
    assert.match(JSON.stringify(found), /with 1 vote.*This depends on a guess/);
  },
);

test(
  "Ctrl+C ends all nodes, and the run is reported and saved with its steps",
  { skip: process.platform === "win32" && "Windows cannot send Ctrl+C to one process" },
  async (t) => {
    const folder = await emptyFolder(t);
    const flags = "run --wire maelstrom --faults --seconds 0.5 --out a.rafttrace --".split(" ");
    const { code, out } = await interrupted(folder, [...flags, ...node], "Cut off the leader");
    assert.equal(code, 130);
    assert.match(out, /: 0 errors[^]*^You stopped the run before its end\./m);
    const opened = await openRun(join(folder, "a.rafttrace"));
    assert(opened.kind === "run");
    assert(opened.bookmarks.some(({ text }) => text.startsWith("Cut off the leader")));
    const processes = opened.history
      .events(0, opened.history.count)
      .flatMap((event) =>
        event.kind === "printed" ? (/^process (\d+)$/.exec(event.text)?.[1] ?? []) : [],
      );
    assert(processes.length >= 2);
    for (const id of processes) assert.throws(() => process.kill(Number(id), 0), /ESRCH/);
  },
);

test("nodes that cannot start end with 2, and their last lines are shown", async (t) => {
  const failing = [process.execPath, "-e", "console.error('no such module'); process.exit(4)"];
  const flags = ["run", "--wire", "maelstrom", "--"];
  const { code, err } = await raftLab(await emptyFolder(t), [...flags, ...failing]);
  assert.equal(code, 2);
  assert.match(err, /^raft-lab: .*\n[^]*no such module/);
});

test("a node that throws an error ends with 1, and the finding has its line", async (t) => {
  const folder = await emptyFolder(t);
  const program = `process.stdin.once("data", (text) => {
    const { node_id: src, node_ids: all } = JSON.parse(String(text).split("\\n")[0]).body;
    setTimeout(() => { throw new TypeError("no term"); });
    const body = { type: "request_vote", term: 1, last_log_index: 0, last_log_term: 0 };
    for (const dest of all) console.log(JSON.stringify({ src, dest, body }));
  });`;
  await writeFile(join(folder, "node.cjs"), program);
  const flags = "run --wire maelstrom --nodes 2 --seconds 1 --format json --".split(" ");
  const { code, out } = await raftLab(folder, [...flags, process.execPath, "node.cjs"]);
  const schema = v.object({ summary: v.array(v.string()), findings: v.array(v.looseObject({})) });
  const { summary, findings } = v.parse(schema, JSON.parse(out));
  const found = findings.find(({ check }) => check === "node-keeps-running");
  assert.equal(code, 1);
  assert.match(JSON.stringify(found), /TypeError: no term.*"file":"node.cjs","line":3,/);
  assert.match(summary[0] ?? "", /^\d of 2 nodes died/);
});

test("a run in which no node has led is no all-clear", async (t) => {
  const flags = ["run", "--wire", "maelstrom", "--"];
  const { code, out } = await raftLab(await emptyFolder(t), [...flags, ...node, "exiting"]);
  assert.equal(code, 3);
  assert.match(out, /^ +\| process \d+$/m);
  assert.match(out, /^No leader was seen, [^]*^The run ended early, /m);
  assert.match(
    out,
    /^The run ended [^]*^What the messages seem to be.*\n {2}request_vote +RequestVote +\d+ messages?$/m,
  );
});

test("a single node and plain sockets end the run at once, with the reason in the first row", async (t) => {
  const folder = await emptyFolder(t);
  const program = `setInterval(() => {
    const port = Number(process.argv[2].split(":").at(-1));
    require("node:net").connect(port, "127.0.0.1").on("error", () => {}).end("vote for me");
  }, 100);`;
  await writeFile(join(folder, "node.cjs"), program);
  for (const [flags, command, reason] of [
    ["--wire maelstrom --nodes 1", node, /^Starts +not tested +A single node cannot be tested/m],
    [
      "--wire http",
      [process.execPath, "node.cjs", "{peers}"],
      /^Starts +not tested .* nor plain HTTP/m,
    ],
  ] as const) {
    const { code, out } = await raftLab(folder, ["run", ...flags.split(" "), "--", ...command]);
    assert.equal(code, 3);
    assert.match(out, reason);
    assert.doesNotMatch(out, /sent a message|sent no message|must answer init|proxy/);
  }
});

test("without the file, a proposal is printed, and nothing is written", async (t) => {
  const folder = await emptyFolder(t);
  const { code, out, err } = await raftLab(folder, ["run"]);
  assert.deepEqual([code, await readdir(folder)], [2, []]);
  assert.match(err, /^raft-lab: this folder has no raft-nodes\.jsonc, so nothing was started/);
  assert.match(out, /"command":/);
});

longTest("the course's lab keeps its files, and check, report and mark read them", async (t) => {
  const folder = await emptyFolder(t);
  const command = [process.execPath, join(import.meta.dirname, "lab-script.ts"), "{number}"];
  const setup = { wire: "raftos", command, copy: true, address: "127.0.0.1:{index+8001}" };
  const oldFiles = ["task3_node1.txt", "127.0.0.1_8000.log"].map((name) => join(folder, name));
  for (const file of oldFiles) await writeFile(file, "of an earlier run\n");
  await writeFile(join(folder, "raft-nodes.jsonc"), JSON.stringify(setup));
  const does = (line: string) => raftLab(folder, line.split(" "));
  const { code, out } = await does("run --seconds 2 --out a.rafttrace");
  assert.equal(code, 0, out);
  assert.match(out, /^What the nodes wrote is kept in raft-lab-runs.run-1: 12 files\.$/m);
  assert.equal(out.match(/The script of node1 has ended/g)?.length, 1);
  assert.doesNotMatch(out, /must keep running|no client sent/);
  assert.match(out, /^The nodes started without 2 files of an earlier run\./m);
  assert.match(out, /node1 listens on port 8000, and not at 127\.0\.0\.1:8001\./);
  const trace = await readFile(join(folder, "a.rafttrace"), "utf8");
  assert.match(trace, /"name":"node1","address":"127\.0\.0\.1:8000"/);
  assert.match(trace, /"node":"node1","kind":"printed","text":"LEADER -> 1"/);
  for (const file of oldFiles) await rm(file);
  // What `run` has printed looks like a log.
  await writeFile(join(folder, "run.out"), out);
  assert.match((await does("check .")).out, /^12 files in 1 folder: 0 errors/m);

  assert.equal((await does("report a.rafttrace --out a.md")).code, 0);
  const report = await readFile(join(folder, "a.md"), "utf8");
  assert.equal(report.match(/(?<=^#### .*)127\.0\.0\.1_800\d\./gm)?.length, 9);
  assert.match(report, /## Node output[^#]*LEADER => 127\.0\.0\.1:8000/);
  for (const part of report.split("# Appendix"))
    assert.equal(part.match(/LEADER -> 1/g)?.length, 1);
  assert.doesNotMatch(report, /of an earlier run|LEADER IS NOW|Raft Lab: /);
  assert.match(report, /found no contradictions between the files/);

  const log = join(folder, "raft-lab-runs/run-1/127.0.0.1_8002.log");
  await writeFile(log, (await readFile(log, "utf8")).replace('"data_id":1', '"data_id":7'));
  assert.equal((await does("report . --out a.html")).code, 0);
  const marks = (await does("mark a.html")).out;
  assert.match(
    marks,
    /^✓ node1 finished its script as leader in the run, and node2 was elected\s+next/m,
  );
  assert.match(marks, /^✗ 127\.0\.0\.1_8002\.log: [^]*^8 of 10 points/m);
});

test("the empty file that a shell makes for the proposal counts as none", async (t) => {
  const folder = await emptyFolder(t);
  await writeFile(join(folder, "raft-nodes.jsonc"), "");
  const { code, out } = await raftLab(folder, ["run"]);
  assert.deepEqual([code, out.includes('"wire":')], [2, true]);
});

test("a node that dies with a stack trace leaves no path of its project in the saved run", async (t) => {
  const folder = await emptyFolder(t);
  const dying = `
    const die = (text) => { if (/"append_entries"/.test(text)) throw new Error(import.meta.filename); };
    process.stdin.once("resume", () => process.stdin.on("data", die));
    await import(${JSON.stringify(pathToFileURL(node[1] ?? "").href)});`;
  await writeFile(join(folder, "node.mjs"), dying);
  const flags = "run --wire maelstrom --seconds 1 --out a.rafttrace --".split(" ");
  await raftLab(folder, [...flags, process.execPath, "node.mjs"]);
  const saved = await readFile(join(folder, "a.rafttrace"), "utf8");
  assert(/Error: \.[\\/]+node\.mjs/.test(saved));
  assert.match(
    (await raftLab(folder, ["checks", "a.rafttrace"])).out,
    /^broken +node-keeps-running/m,
  );
  assert(!new RegExp(`[\\\\/]${basename(folder)}`).test(saved));
});
