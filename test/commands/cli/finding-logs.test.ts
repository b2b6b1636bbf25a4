import assert from "node:assert/strict";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { folderFor } from "../../unit/sources/live/folders.ts";

// All commands find logs in the same way, and say what they have read.
import { describedWins } from "../../unit/sources/other-logs/log-builders.ts";

type Files = Readonly<Record<string, string | Uint8Array>>;

/** Runs a command on a folder with these files. `@` in its words and in what it prints is that folder. */
async function ran(t: TestContext, files: Files, line: string) {
  const folder = await folderFor(t);
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  const printed = { out: "", err: "" };
  const shown = (text: string) => text.replaceAll(folder, "@").replaceAll(sep, "/");
  const code = await runCommandLine(
    line.split(" ").map((word) => word.replace("@", folder)),
    {
      out: (text) => (printed.out += shown(text)),
      err: (text) => (printed.err += shown(text)),
      version: () => Promise.resolve("0"),
    },
  );
  return { code, ...printed, folder };
}

/** Runs and nodes are counted only if the line of a win is described. */
const ranDescribed: typeof ran = (t, files, line) => ran(t, { ...describedWins, ...files }, line);

const wins = (node: number, term: number) =>
  `S${node} starts election for T${term}\nS${node} becomes leader in T${term}\n`;

const [a, b] = ["a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2"];
const etcdWins = (node: string, term: number) =>
  ["candidate", "leader"]
    .map(
      (role) =>
        `{"ts":"2025-03-02T10:0${term}:00Z","msg":"${node} became ${role} at term ${term}"}\n`,
    )
    .join("");

const termsIn = (out: string) =>
  [...out.matchAll(/ leads +term (\d+)/g)].map(([, term]) => Number(term));

for (const name of [
  "node1.log",
  "localhost_8001.log",
  "s1.raft.log",
  "dump.txt",
  "res1",
  "run.3A",
]) {
  test(`the content makes ${name} a log for every command`, async (t) => {
    const files = { [`ann/${name}`]: wins(1, 1) };
    assert.deepEqual(termsIn((await ran(t, files, "leaders @/ann")).out), [1]);
    assert.match((await ran(t, files, "check @/ann")).out, /^Read 1 log\..*\nLeaders: S1,/);
    assert.match((await ran(t, files, "mark @")).out, /^ann +✓/m);
    assert.equal((await ran(t, files, "report @/ann --out @/r.md")).code, 0);
  });
}

test("mark finds the lines about Raft also late in a log", async (t) => {
  const files = { "ann/output": "waiting\n".repeat(3_000) + wins(1, 1) };
  assert.match((await ran(t, files, "mark @")).out, /^ann +✓/m);
});

test("source code, Markdown, scripts and programs are no logs, unless the user names them", async (t) => {
  const text = wins(1, 1);
  const files = {
    "raft.go": text,
    "NOTES.md": text,
    start: `#!/bin/sh\n${text}`,
    raft: `ELF\0\n${text}`,
  };
  const { code, out } = await ran(t, files, "check @");
  assert.deepEqual([code, out], [3, "0 files in 1 folder: nothing was checked.\n"]);
  assert.equal((await ran(t, files, "check @/NOTES.md")).code, 0);
});

for (const [oldest, older] of [
  ["s.log.10", "s.log.9"],
  ["s.log.2025-03-02-08", "s.log.2025-03-02-09"],
  ["s.log-20250301", "s.log-20250302"],
  ["s-2025-03-01T08-00-00.000.log", "s-2025-03-02T08-00-00.000.log"],
] as const) {
  test(`${oldest}, ${older} and s.log are one log`, async (t) => {
    const files = { [oldest]: wins(1, 1), [older]: wins(1, 2), "s.log": wins(1, 3) };
    const { out } = await ranDescribed(t, files, "leaders @");
    assert.deepEqual(termsIn(out), [1, 2, 3]);
    assert.match(out, /^Read 3 logs: 1 run /m);
  });
}

test("an older part whose terms begin anew is of another run, and is named", async (t) => {
  const files = { "out.log.1": wins(2, 1), "out.log": wins(1, 1) };
  for (const command of ["check", "leaders"]) {
    const { code, out } = await ran(t, files, `${command} @`);
    assert.match(out, /^@\/out\.log\.1 information not-compared .* earlier run/m);
    assert.equal(code, 0);
  }
});

test("folders that each hold one node are one cluster", async (t) => {
  const files = { "ann/node_1/out": wins(1, 4), "ann/node_2/out": wins(2, 4) };
  for (const line of ["check @/ann", "check @ --recursive"]) {
    assert.match(
      (await ranDescribed(t, files, line)).out,
      /node_2\/out:2:1 error election-safety /,
    );
  }
  assert.match(
    (await ranDescribed(t, files, "leaders @")).out,
    /^Read 2 logs: 1 run with lines of 2 nodes/m,
  );
  assert.match((await ranDescribed(t, files, "mark @")).out, /^ann +✓.*✗ +\d+\/10$/m);
  const deep = { "east/log/etcd.log": etcdWins(a, 4), "west/log/etcd.log": etcdWins(b, 4) };
  assert.equal((await ranDescribed(t, deep, "check @ -r")).code, 1);
});

test("folders of runs or of students are not one cluster, though another node speaks in each", async (t) => {
  for (const [one, other, exitCode] of [
    ["run1", "run2", 0],
    ["run1/node1", "run2/node2", 0],
    ["ann", "bob", 3],
  ] as const) {
    const files = { [`${one}/out.log`]: wins(1, 1), [`${other}/out.log`]: wins(2, 1) };
    const { code, out } = await ranDescribed(t, files, "check @ -r");
    assert.match(out, /^Read 2 logs: 2 runs /m);
    assert.equal(out.includes("information election-safety"), exitCode === 3);
    assert.equal(code, exitCode);
  }
});

test("leaders names the logs of each folder, if there are several runs", async (t) => {
  const { out } = await ran(t, { "a/x.log": wins(1, 1), "b/c/y.log": wins(2, 1) }, "leaders @");
  assert.match(out, /\n\n@\/a\/x\.log:\n.*S1 leads[^]*\n@\/b\/c\/y\.log:\n.*S2 leads/);
});

test("a damaged compressed log is named, and what can be read of it counts", async (t) => {
  const packed = gzipSync(etcdWins(b, 3));
  packed.writeUInt32LE(0, packed.length - 8);
  const files = {
    "a.log": etcdWins(a, 3),
    "b.log.gz": packed,
    "c.log.gz": packed.subarray(0, 12),
    "d.log.zst": "?",
  };
  const { code, out } = await ran(t, files, "check @");
  assert.match(out, /^@\/b\.log\.gz information torn-file This compressed file is damaged/m);
  assert.match(out, /^@\/b\.log\.gz:2:1 error election-safety /m);
  assert.match(out, /^@\/c\.log\.gz information torn-file This compressed file is incomplete/m);
  assert.match(out, /^@\/d\.log\.zst information unreadable /m);
  assert.equal(code, 1);
  assert.match((await ran(t, files, "leaders @")).out, /b\.log\.gz information torn-file/);
  const { err, folder } = await ran(t, files, "report @ --out @/r.md");
  assert.match(err, /b\.log\.gz: This compressed file is damaged/);
  assert.match(await readFile(join(folder, "r.md"), "utf8"), /This compressed file is damaged/);
});

test("check says that it has not compared applied commands of several words", async (t) => {
  const applies = (command: string) => `Applied entry 1 (term 1): ${command}\n`;
  const files = { "node1.log": wins(1, 1) + applies("go left"), "node2.log": applies("go right") };
  assert.match((await ran(t, files, "check @")).out, /Not compared: 2 applied commands/);
});

const unknown = "zq leader zq\nzq vote zq\n";

test("check says what it has read, between the findings and the summary", async (t) => {
  const files = {
    "a.log": wins(1, 1) + wins(2, 2) + unknown,
    "b.log": unknown,
    "web.log": "GET /\n",
  };
  const said = [
    "Read 1 log. Understood 4 of 8 lines about Raft, all by guessing from the wording.",
    "Not checked, because the wording is unknown: @/b.log.",
    "Skipped, with no known line about Raft: @/web.log.",
    'For a complete result, describe your wording: run "raft-lab teach FILES", which suggests a raft-lines.json.',
    "",
  ].join("\n");
  const result = "Leaders: S1 and S2, guessed from the wording. There may be more.\n";
  const undecided = "Undecided: a file was not read, or only in part.\n";
  assert.equal(
    (await ran(t, files, "check @")).out,
    `${said.replace("\n", `\n${result}`)}1 file in 1 folder: 0 errors, 0 warnings. ${undecided}`,
  );
  const json = await ran(t, files, "check @ --format json");
  assert.deepEqual([json.out, json.err], ["[]\n", said + undecided]);
  assert((await ran(t, files, "leaders @")).out.endsWith(`\n\n${said}`));
});

test("if no leader is found, that is said, with the way on", async (t) => {
  const files = { "a.log": "S1 starts election for T1\nS2 starts election for T2\n" };
  for (const command of ["check", "leaders"]) {
    assert.match(
      (await ran(t, files, `${command} @`)).out,
      /^No leader was found\. .*raft-lab teach FILES/m,
    );
  }
});

test("if no line of a node is understood, the exit code is 3, and the tester is still heard", async (t) => {
  const tester =
    "Test (3A): election ...\n    config.go:9: no luck\n--- FAIL: TestElection3A (1.0s)\n";
  for (const command of ["check", "leaders"]) {
    const { code, out, err } = await ran(t, { "a.log": unknown + tester }, `${command} @`);
    assert.match(out + err, /^No line of a node was understood\. .*raft-lines\.json/m);
    assert.match(out + err, /^The tester reports 1 failed test, TestElection3A at @\/a\.log:5\.$/m);
    assert.match(out + err, /^The tester has 1 complaint, at @\/a\.log:4\.$/m);
    assert.equal(code, 3);
  }
});

test("every command tells of a mistake in raft-lines.json, and only once", async (t) => {
  const files = {
    ".git/HEAD": "",
    "ann/raft-lines.json": '{ "lines": [{ "line": "{node} rules", "says": "leader" }] }',
    "ann/out.log": wins(1, 1),
    "ann/more/notes": "",
  };
  for (const line of [
    "check @ -r",
    "check @/ann/out.log",
    "leaders @",
    "mark @",
    "report @/ann -o @/r.md",
  ]) {
    const { out, err } = await ran(t, files, line);
    assert.equal((out + err).match(/raft-lines\.json:1\b/g)?.length, 1, line);
  }
});

test("teach is not suggested if every line was understood for certain", async (t) => {
  const files = { "etcd.log": (etcdWins(a, 1) + etcdWins(b, 2)).replaceAll("leader", "candidate") };
  const { out } = await ran(t, files, "leaders @");
  assert.match(out, /^No leader was found\. If a node did lead/m);
  assert.doesNotMatch(out, /teach/);
});

test("teach is not suggested for a supported system, even if no line is understood", async (t) => {
  const line = '{"level":"info","logger":"raft","msg":"a1 sent MsgPreVote request to b2"}\n';
  for (const command of ["check", "leaders"]) {
    const { code, out, err } = await ran(t, { "etcd.log": line + line }, `${command} @`);
    assert.match(out + err, /^Skipped, with no known line about Raft: @\/etcd\.log\.$/m);
    assert.doesNotMatch(out + err, /teach|wording/);
    assert.equal(code, 3);
  }
});

test("a report names a log whose wording is unknown", async (t) => {
  const { err } = await ran(t, { "a.log": wins(1, 1), "b.log": unknown }, "report @ --out @/r.md");
  assert.match(err, /b\.log: The wording of this log is unknown/);
});

test("teach does not rewrite a raft-lines.json that is not in UTF-8", async (t) => {
  const before = Buffer.from('// se\xf1al\n{ "lines": [] }\n', "latin1");
  const files = {
    "raft-lines.json": before,
    "a.log": "nodo 1 ganó, mandato 1\nnodo 2 ganó, mandato 2\n",
  };
  const { code, err, folder } = await ran(t, files, "teach @ --yes");
  assert.deepEqual(await readFile(join(folder, "raft-lines.json")), before);
  assert.match(err, /raft-lines\.json:1: .* Save it as UTF-8\..* Nothing was added/);
  assert.equal(code, 2);
});

test("the folders of nodes are one cluster, whether their lines name other nodes or none", async (t) => {
  const files = {
    "logs_node_1/dump.txt": wins(1, 1) + wins(1, 2),
    "logs_node_2/dump.txt": "Voted for 1 in term 1\nVoted for 1 in term 2\n",
    "logs_node_3/dump.txt": `Voted for 1 in term 1\n${"S1 becomes leader in T2\n".repeat(3)}`,
  };
  for (const line of ["leaders @", "check @", "check @ --recursive"]) {
    const { out } = await ran(t, files, line);
    assert.match(out, /^Read 3 logs\./m, line);
    assert.match(out, /^Leaders: S1, guessed from the wording\. There may be more\.$/m, line);
  }
  assert.equal(JSON.parse((await ran(t, files, "leaders @ --format json")).out).runs.length, 1);
});

test("folders such as s17 and s18 are not the nodes of one cluster", async (t) => {
  const files = { "s17/raft.log": wins(1, 1), "s18/raft.log": wins(2, 1) };
  const { code, out } = await ranDescribed(t, files, "check @ --recursive");
  assert.match(out, /Read 2 logs: 2 runs[^]*0 errors, 0 warnings/);
  assert.equal(code, 3);
});

test("check and leaders both read a node1.log in which one line is understood", async (t) => {
  const files = { "node1.log": "listening\nS1 votes for S2 in T1\n", "node2.log": wins(2, 1) };
  for (const line of ["leaders @", "check @"]) {
    assert.match(
      (await ranDescribed(t, files, line)).out,
      /Read 2 logs: 1 run with lines of 2 nodes/,
      line,
    );
  }
});

test("blocks of containers are sorted by time, and a clock that goes back between them is no new run", async (t) => {
  const won = (node: number, time: string, term: number) =>
    wins(node, term).replaceAll(/^S/gm, `peer${node}  | ${time} S`);
  const blocks = [
    won(1, "09:00:20", 2),
    won(2, "09:00:10", 1),
    won(1, "09:00:40", 4),
    won(2, "09:00:30", 3),
  ];
  const { out } = await ranDescribed(t, { "compose.log": blocks.join("") }, "leaders @");
  assert.deepEqual(termsIn(out), [1, 2, 3, 4]);
  assert.match(out, /1 run with lines of 2 nodes/);
});

test("a file that is only called output does not give a node its name", async (t) => {
  const output = ["candidate", "leader"]
    .map((role) => `2025-03-02T10:00:00.000Z [INFO]  raft: entering ${role} state\n`)
    .join("");
  assert.match((await ran(t, { output }, "leaders @")).out, /a node of (?:@\/)?output leads/);
});

test("a log whose guesses make dozens of numbers leaders counts as not understood", async (t) => {
  const lines = Array.from({ length: 30 }, (_, at) => `(${at + 1}) became leader\n`);
  const { code, out } = await ran(t, { "run.log": lines.join("") }, "check @");
  assert.match(out, /No line of a node was understood/);
  assert.doesNotMatch(out, /0 errors/);
  assert.equal(code, 3);
});

test("check finds the logs that lie deeper in the folders of nodes, as leaders does", async (t) => {
  const files = { "node1/var/log/out": wins(1, 4), "node2/var/log/out": wins(2, 4) };
  assert.match((await ran(t, files, "check @")).out, /node2\/var\/log\/out:2:1 error election-/);
});

test("check does not take a class, or the only student with a log, for a cluster", async (t) => {
  const ofAnn = { "ann/node1/out": wins(1, 1), "ann/node2/out": wins(2, 2) };
  for (const files of [
    { ...ofAnn, "bob/notes": "" },
    { ...ofAnn, "bob/node1/out": wins(1, 1), "bob/node2/out": wins(2, 2) },
    { "ann/etcd.log": etcdWins(a, 1), "bob/notes": "" },
  ]) {
    assert.equal((await ran(t, files, "check @")).code, 3);
  }
});

test("two leaders of one term are an error, also if the second election begins after the first win", async (t) => {
  const elected = (node: number) =>
    `S${node} starts election for T1\nS0 votes for S${node} in T1\nS${node} becomes leader in T1\n`;
  for (const log of [
    elected(1) + elected(2),
    `${wins(1, 1)}S0 votes for S1 in T1\n${wins(2, 1)}`,
  ]) {
    const { code, out } = await ran(t, { "out.log": log }, "check @");
    assert.match(out, / error election-safety/);
    assert.equal(code, 1);
  }
});

test("two leaders that may be of two runs are no error, and leaders says where the doubt is", async (t) => {
  const files = { "out.log": `${wins(1, 1)}S2 applies index 1 cmd x\n${wins(2, 1)}` };
  const { out } = await ran(t, files, "leaders @");
  assert.match(out, /^Leaders: .*certainty: the boundaries of a run are uncertain\.$/m);
  assert.match(out, /Another run may begin at @\/out\.log:4\./);
  assert.equal((await ran(t, files, "check @")).code, 3);
});

test("the pieces of a log without a clock and without terms are said to be perhaps of one run", async (t) => {
  const commits = (from: number) =>
    [from, from + 1]
      .map((index) => `S1 updates commit index ${index}\nS2 updates commit index ${index}\n`)
      .join("");
  const files = { xaa: wins(1, 1) + commits(30), xab: commits(32), xac: commits(34) + wins(2, 5) };
  const { out } = await ran(t, files, "leaders @");
  assert.match(out, /^Leaders: S1, .*the boundaries of a run are uncertain\.$/m);
  assert.match(out, /This may be the same run as at the end of @\/xa[ab]\./);
  assert.equal((await ran(t, files, "check @")).code, 0);
});

test("the runs of a follower that prints no election are not taken for pieces of one log", async (t) => {
  const applies = (time: string, command: string) =>
    [1, 2].map((node) => `2025-03-02 ${time} S${node} applies index 1 cmd ${command}\n`).join("");
  const files = { "a.log": applies("10:00:00", "x"), "b.log": applies("10:00:05", "y") };
  const { code, out } = await ran(t, files, "check @");
  assert.match(out, /^Read 2 logs\.[^]* 0 errors, 0 warnings/);
  assert.equal(code, 0);
});

test("at a gap, check advises to describe lines only if one was not understood", async (t) => {
  const log = `S1 sends heartbeat to S0 in T5\nS1 sends heartbeat to S2 in T5\n${wins(2, 9)}`;
  const { out } = await ranDescribed(t, { "out.log": log }, "check @");
  assert.match(out, /may be missing in 1 place, near .*\. Check whether a node's log/);
  assert.doesNotMatch(out, /teach|raft-lines/);
  const unread = await ranDescribed(
    t,
    { "out.log": `${log}S0 bows before the leader\n` },
    "check @",
  );
  assert.match(unread.out, /If the logs show them, add their lines to raft-lines\.json/);
});
