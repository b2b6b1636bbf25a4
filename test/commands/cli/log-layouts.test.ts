import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { detectedLogNotification } from "../../../src/sources/node-files/index.ts";
import { findInFolder } from "../../../src/sources/node-files/disk/index.ts";
import { LineBudget } from "../../../src/sources/other-logs/node/line-budget.ts";
import { entryFormAdvice } from "../../../src/sources/file-text/index.ts";
import { createZip } from "../../support/create-zip.ts";
import { folderWith } from "../../support/vault-logs.ts";
import {
  TestEditor,
  testTiming,
  until,
  uriOf,
} from "../../unit/hosts/language-server/test-editor.ts";
import { log, one } from "../../unit/sources/node-files/lab.ts";

const [right, forged] = [log("1:1 1:2"), log("1:1 1:9")];

/** In a layout, # is the number of a node, and @ its letter. */
function filesIn(layout: string, texts = [right, forged, right]): Record<string, string> {
  const pathOf = (at: number) => layout.replaceAll("#", `${at + 1}`).replace("@", "ABC".charAt(at));
  return Object.fromEntries(texts.map((text, at) => [pathOf(at), text]));
}

async function outputOf(...words: string[]): Promise<string> {
  let output = "";
  await runCommandLine(words, {
    out: (text) => void (output += text),
    err: () => {},
    version: () => Promise.resolve(""),
  });
  return output;
}

const layouts = {
  error: ["node#.log", "800#.log", "data/node#/raft.log"],
  warning: [
    "raft-#.log",
    "node@.log",
    "node#_500#.log",
    "node_#/log_#.json",
    "data#/raft.log",
    "data/800#/raft.log",
  ],
  nothing: [
    "run#.log",
    "test_@.log",
    "student#/raft.log",
    "raft-2026-01-0#.log",
    "backup#.log",
    "node1-#.log",
  ],
};

/** A guess costs no points, but `mark` knows the number of a node in any name. */
const markedByNumber = new Set(["node#_500#.log", "node_#/log_#.json"]);

for (const [expected, all] of Object.entries(layouts)) {
  for (const layout of all) {
    test(`a conflict in ${layout} gives ${expected} on every route`, async (t) => {
      const files = filesIn(`class/ann/${layout}`);
      const root = await folderWith(t, files);
      const folder = join(root, "class/ann");
      const paths = Object.keys(files).map((path) => join(root, path));
      for (const words of [[folder], [root, "--recursive"], paths]) {
        const output = await outputOf("check", ...words);
        assert.equal(
          /(error|warning) log-matching/.exec(output)?.[1] ?? "nothing",
          expected,
          output,
        );
        assert.equal(output.includes("This assumes"), expected === "warning", output);
      }
      const marks = await outputOf("mark", join(root, "class"));
      const failsToAgree = /ann(?: +\S){3} +✗/.test(marks);
      assert.equal(failsToAgree, expected === "error" || markedByNumber.has(layout), marks);

      const editor = await TestEditor.open(t, { ...testTiming, settleMillis: 0 }, {}, [
        uriOf(root),
      ]);
      const uri = uriOf(paths[1] ?? "");
      await editor.connection.sendNotification(detectedLogNotification, { uri });
      // The missing newline always gives a note, which shows that the check is over.
      await editor.show(uri, forged.trimEnd());
      await until(
        () => editor.codes(uri).length > 0,
        () => "a problem",
      );
      const { severity = 0 } =
        editor.diagnostics(uri).find(({ code }) => code === "log-matching") ?? {};
      assert.equal(["nothing", "error", "warning"][severity], expected);
    });
  }
}

const withValue = (value: number) => `{"term": 1, "command": "SET", "value": ${value}}\n`;
const compared = "Compared entry 1 of n1.log and n2.log, by term and command.";
const none = "No entries were compared between logs.";

const state = (entries: readonly object[]) => JSON.stringify({ votedFor: 1, log: entries });
const stored = state([{ index: 1, term: 1, command: "a" }]);
const table = "index,term,command\n1,1,a\n";

for (const [files, ...lines] of [
  [filesIn("n#.log", [right, log("1:1")]), compared],
  [
    filesIn("n#.log", [withValue(1), withValue(2)]),
    compared,
    'These fields differ, and were ignored: "value".',
  ],
  [
    filesIn("n#.log", [right, `# Mine\n${log("1:1")}{\n${right}`]),
    compared,
    "Not compared: n2.log from line 3.",
    "Skipped 1 line of other text, such as at n2.log:1.",
  ],
  [filesIn("run#.log", [right, log("1:7")]), none, "Checked alone: run1.log and run2.log."],
  [
    filesIn("raft-#.log", [right, log("1:7")]),
    "Compared entry 1 of raft-1.log and raft-2.log, by term and command, assuming that they are of one cluster.",
  ],
  [
    { "old/a.log": right, "raft.log.bak": right, "raft.log.differs": right, "raft.wal.cut": right },
    none,
    "Not read unless you name the files: raft.log.bak.",
    "Subfolders with logs, which need --recursive: old.",
  ],
  [
    { [one.log]: right, "127.0.0.1_8000.wal": "?" },
    none,
    `Checked alone: ${one.log}.`,
    "Not used, because damaged, too large or of another node: 127.0.0.1_8000.wal.",
  ],
  [
    { "out.log": `12:00:01 node 1 appends\n${right}` },
    none,
    "Not checked: entries among other output, such as at out.log:2.",
  ],
  [
    { "t.txt": `$ cat n1.log\n${right}$ grep x n2.log\n${forged}$ cat n2.storage\n{"term": 1}\n` },
    none,
    "Checked alone: t.txt.",
    "Not checked: entries from a command such as grep, without their index or their file, such as at t.txt:5.",
    "Skipped 3 lines of other text, such as at t.txt:1.",
  ],
  [
    { "t.txt": `$ cat n1.log\n${right}$ cat n2.log\n${right}` },
    "Compared entries 1 to 2 of n1 and n2 in t.txt, by term and command.",
    "Skipped 2 lines of other text, such as at t.txt:1.",
  ],
  [
    filesIn("n#.json", [stored, stored, state([]), "", "\0".repeat(200), "x"]),
    "Compared entry 1 of n1.json and n2.json, by term and command.",
    "No entries: n3.json, n4.json and n5.json.",
    "Not read, because their form is unknown: n6.json.",
  ],
  [
    {
      ...filesIn("node#.log", [right, log("1:1"), ""]),
      ...filesIn("node#.json", ['{"term": 1}', "{}"]),
    },
    "Compared entry 1 of node1.log and node2.log, by term and command.",
    "No entries: node3.log.",
  ],
  [
    filesIn("n#.csv", [table, table]),
    none,
    "Not read, because their form is unknown: n1.csv and n2.csv.",
    entryFormAdvice,
  ],
] as const) {
  test(`the lines before the totals say: ${lines.join(" ")}`, async (t) => {
    const output = (await outputOf("check", await folderWith(t, files))).split("\n");
    assert.deepEqual(output.slice(output.indexOf(lines[0]), -2), lines);
  });
}

test("a named file without entries is named in the summary", async (t) => {
  const files = filesIn("n#.json", [stored, stored, state([])]);
  const folder = await folderWith(t, files);
  const paths = Object.keys(files).map((name) => join(folder, name));
  assert.match(await outputOf("check", ...paths), /^No entries: .*n3\.json\.$/m);
});

test("commands that differ only in bytes outside UTF-8 get a warning, in check and in the editor", async (t) => {
  const bytesOf = (name: string) => Buffer.from(log(`1:"é" 1:"${name}"`), "latin1");
  const [same, other] = [bytesOf("Möller"), bytesOf("Müller")];
  const folder = await folderWith(t, { "n1.log": same, "n2.log": other, "n3.log": same });
  assert.match(
    await outputOf("check", folder),
    /^.*n2\.log:2:\d+ warning log-matching .* fc here, but f6 on n1 and n3[^]*0 errors, 1 warning/,
  );
  const editor = await TestEditor.open(t);
  const uri = uriOf(join(folder, "n2.log"));
  await editor.show(uri, other.toString());
  await editor.hasCodes(uri, "log-matching");
});

for (const files of [
  { "leader.log": right, "follower1.log": forged, "follower2.log": right },
  { "alice/raft.log": right, "bob/raft.log": forged, "carol/raft.log": right },
  { "all.txt": `$ cat alice.log\n${right}$ cat bob.log\n${forged}` },
  {
    "oak.jsonl": '{"index": 1, "term": 1, "value": 1}\n',
    "elm.jsonl": '{"index": 1, "term": 1, "value": 2}\n',
  },
]) {
  test(`--one-cluster makes a conflict in ${Object.keys(files).join(", ")} an error`, async (t) => {
    const folder = await folderWith(t, files);
    assert.doesNotMatch(await outputOf("check", folder), /error log-matching/);
    assert.match(await outputOf("check", folder, "--one-cluster"), /error log-matching/);
  });
}

test("a large state is compared, wherever its log begins", async (t) => {
  const stateOf = (command: string) =>
    JSON.stringify({ data: "x".repeat(300_000), log: [{ index: 1, term: 1, command }] }, null, 2);
  const folder = await folderWith(t, filesIn("node#.json", [stateOf("a"), stateOf("b")]));
  assert.match(await outputOf("check", folder), /node2\.json:7:18 error log-matching/);
});

test("in a copy of a terminal, both the printed events and the entries are checked", async (t) => {
  const events = [1, 2].flatMap((node) =>
    ["candidate", "leader"].map((role) => `12:00:0${node} node ${node} became ${role} in term 1\n`),
  );
  const text = `$ ./run\n${events.join("")}$ cat n1.log\n${right}$ cat n2.log\n${forged}`;
  for (const name of ["terminal.log", "terminal.txt"]) {
    const folder = await folderWith(t, { [name]: text });
    for (const words of [[folder], [folder, "--recursive"], [join(folder, name)]]) {
      const output = await outputOf("check", ...words);
      assert.match(output, /:5:1 \w+ election-safety/);
      assert.match(output, /:11:\d+ error log-matching/);
      assert.match(output, /^1 file/m);
    }
  }
});

test("an entry near the start of a node's output does not hide its later events", async (t) => {
  const outputOfNode = (node: number) =>
    `${log("1:1")}${"loading\n".repeat(100)}12:00:0${node} node ${node} became leader in term 1\n`;
  const folder = await folderWith(t, filesIn("node#.log", [1, 2].map(outputOfNode)));
  const output = await outputOf("check", folder);
  assert.match(output, /election-safety/);
  assert.doesNotMatch(output, /malformed-line/);
});

test("a named WAL that was used is not called unchecked", async () => {
  const folder = "./test/fixtures/own-clusters/crash-and-restart";
  const paths = (await readdir(folder)).map((name) => `${folder}/${name}`);
  const output = await outputOf("check", ...paths);
  assert.match(output, /Used 3 WALs/);
  assert.doesNotMatch(output, /Not checked/);
});

test("entries in an archive get the advice to unpack it", async (t) => {
  const folder = await folderWith(t, { "a.zip": createZip([{ name: "n1.log", content: right }]) });
  assert.match(await outputOf("check", folder), /unpack the archive: n1\.log/);
});

test("long entries that fill half of the heap are not refused", async (t) => {
  const text = log(`1:"${"a".repeat(1_000)}"`).repeat(6_000);
  const budget = new LineBudget(0);
  await findInFolder(await folderWith(t, filesIn("n#.log", [text, text])), { budget });
  assert.ok(!budget.isExceeded);
});

test("known fault: logs that differ need more of the heap, but are admitted like logs that agree", async (t) => {
  const texts = ["a", "b"].map((letter) => log(`1:"${letter.repeat(1_000)}"`).repeat(6_000));
  const budget = new LineBudget(0);
  await findInFolder(await folderWith(t, filesIn("n#.log", texts)), { budget });
  assert.ok(!budget.isExceeded);
});

test("entries that do not fit in the heap together are refused before any is checked", async (t) => {
  for (const layout of ["n#.log", "127.0.0.1_800#.log"]) {
    const text = right.repeat(20_000);
    const budget = new LineBudget(0);
    const found = await findInFolder(await folderWith(t, filesIn(layout, [text, text])), {
      budget,
    });
    assert.ok(budget.isExceeded);
    assert.deepEqual(found.toLab().files, []);
    assert.deepEqual(found.notices, [
      { name: layout.replace("#", "2"), notice: { kind: "tooManyEntries" } },
    ]);
  }
});

test("a paste needs more of the heap than the same entries in a file", async (t) => {
  const text = right.repeat(Math.floor(120_000 / right.split("\n").slice(1).length));
  const isRefused = async (start: string) => {
    const budget = new LineBudget(10_000);
    await findInFolder(await folderWith(t, { "t.log": start + text }), { budget });
    return budget.isExceeded;
  };
  assert.deepEqual([await isRefused(""), await isRefused("$ cat n1.log\n")], [false, true]);
});

test("a terminal whose entries were all skipped is not called checked", async (t) => {
  const root = await folderWith(t, { "t.log": `$ cat -n n1.log\n     1\t${log("1:1")}` });
  assert.match(
    await outputOf("check", root),
    /Not checked: entries.*\nSkipped.*\n0 files.*nothing was checked/,
  );
});

test("logs that are alone in their folders get a note, which says how to have them compared", async (t) => {
  const root = await folderWith(t, { "oak/raft.log": right, "elm/raft.log": forged });
  assert.match(
    await outputOf("check", root, "--recursive"),
    /information log-matching .*--one-cluster/,
  );
  for (const more of [[], ["--recursive"]])
    assert.match(await outputOf("check", root, "--one-cluster", ...more), /error log-matching/);
});
