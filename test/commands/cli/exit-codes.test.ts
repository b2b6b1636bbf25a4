import assert from "node:assert/strict";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { folderWith } from "../../support/vault-logs.ts";

type Fields = (node: number, index: number) => object;

const logOf = (node: number, fields: Fields = () => ({})) =>
  [1, 2, 3, 4]
    .map(
      (index) =>
        `${JSON.stringify({ index, term: 1, command: `x=${index}`, ...fields(node, index) })}\n`,
    )
    .join("");
const cluster = (fields?: Fields) =>
  Object.fromEntries([1, 2, 3].map((node) => [`node${node}.log`, logOf(node, fields)]));
const [right, forged] = [logOf(1), logOf(1).replace("x=2", "x=9")];
const pair = { "node1.log": right, "node2.log": right };
const long = (last: string) =>
  [1, 2].map((index) => ({
    index,
    strokes: "7".repeat(30_000),
    term: 1,
    by: index === 2 ? last : "a",
  }));
const linesOf = (records: readonly object[]) =>
  records.map((each) => `${JSON.stringify(each)}\n`).join("");
const stateOf = (lastTerm: number, commitIndex: number) =>
  JSON.stringify({
    currentTerm: 3,
    commitIndex,
    log: [1, lastTerm].map((term, at) => ({ index: at + 1, term, command: `x=${term}` })),
  });
const wins = (node: number) =>
  `10:00:0${node}.000 node ${node} becomes candidate in term 4\n10:00:0${node}.100 node ${node} becomes leader in term 4\n`;

const fromStart = (node: number, hour: string) =>
  `${hour}:00:00.000 node ${node} started as follower in term 0\n${hour}:00:01.000 node ${node} becomes candidate in term 1\n${hour}:00:02.000 node ${node} becomes leader in term 1\n`;
const ofRealSystem = (...folders: readonly string[]) =>
  Object.fromEntries(
    folders.map((folder, at) => [
      `${folder}/raft.log`,
      `2026-03-01T10:00:0${at}.000Z [INFO]  raft: entering candidate state: node="Node at 127.0.0.1:700${at} [Candidate]" term=2\n2026-03-01T10:00:0${at}.100Z [INFO]  raft: election won: term=2 tally=2\n`,
    ]),
  );
const strange = "the leader sleeps\nthe follower dreams\n";

const [unread, field, guess, twoRuns, skipped] = [
  "a file was not read, or only in part",
  "an ignored field may be replicated",
  "a rule may be broken",
  "logs that may be of one run conflict",
  "some entries were not compared",
];

const cases: readonly (readonly [
  title: string,
  files: Record<string, string | Buffer>,
  doubt?: string | undefined,
  ...flags: string[],
])[] = [
  [
    "a time in each entry",
    cluster((node, index) => ({ seen: 1_790_000_000_000 + 9 * index + node })),
  ],
  ["a status in each entry", cluster((node, index) => ({ status: index > node ? "new" : "done" }))],
  ["the node's id in each entry", cluster((node) => ({ writer: `w${node}` }))],
  ["a field that differs on each node", cluster((node, index) => ({ value: node * index })), field],
  [
    "values of ten digits",
    cluster((node, index) => ({ value: 2_100_000_000 + node * index })),
    field,
  ],
  ["a flag that lags", cluster((node, index) => ({ done: index <= node + 1 })), field],
  [
    "a tail that Raft allows to differ",
    { ...pair, "node3.log": right.replace(/"term":1(?=,"command":"x=4)/, '"term":2') },
  ],
  ["a compressed log", { ...pair, "node3.log.gz": gzipSync(forged) }, unread],
  ["a log with another ending", { ...pair, "node3.out": forged }, unread],
  ["a log in an unknown form", { ...pair, "node3.log": "index,term,command\n1,1,a\n" }, unread],
  ["a node's output in unknown words", { ...pair, "node3.txt": strange }, unread],
  ["notes in unknown words", { ...pair, "notes.txt": strange }],
  ["a backup", { ...pair, "node1.log.bak": forged }],
  [
    "a subfolder that nobody asked for",
    { ...pair, "more/node3.log": forged, "db/n1.db": "\0\0\0", "db/n2.db": "\0\0\0" },
  ],
  [
    "a lone log beside a cluster's folder",
    { "a/node1.log": right, "a/node2.log": right, "b/node3.log": forged },
    "a log was compared with none of the others",
    "--recursive",
  ],
  [
    "two folders with a cluster each",
    { "a/node1.log": right, "a/node2.log": right, "b/node1.log": forged, "b/node2.log": forged },
    undefined,
    "--recursive",
  ],
  [
    "the nodes' folders of a test, which nobody asked for",
    { "mine.log": right, "src/a.c": "", "test/n1/raft.log": right, "test/n2/raft.log": forged },
  ],
  [
    "notes that quote entries without their index",
    { "notes.txt": 'It had:\n{"term":1,"command":"b"}\nand then:\n{"term":1,"command":"c"}\n' },
    skipped,
  ],
  [
    "two entries that are both committed",
    { "n1.json": stateOf(2, 2), "n2.json": stateOf(3, 2) },
    guess,
  ],
  [
    "two entries of which none is committed",
    { "n1.json": stateOf(2, 1), "n2.json": stateOf(3, 1) },
  ],
  [
    "further files without terms in the nodes' folders",
    { "n1/raft.log": right, "n2/raft.log": right, "n1/values.log": "\0a", "n2/values.log": "\0a" },
  ],
  ["logs of any name that agree", { "leader.log": right, "follower.log": right }],
  ["logs of any name that conflict", { "leader.log": right, "follower.log": forged }, twoRuns],
  [
    "a log that may belong to one of two runs",
    { "run1.log": right, "run2.log": forged, "mine.log": right },
    twoRuns,
  ],
  ["logs of two runs", { "run1.log": right, "run2.log": forged }],
  ["numbered logs that conflict", { "raft-1.log": right, "raft-2.log": forged }, guess],
  [
    "long entries in arrays",
    { "n1.json": JSON.stringify(long("a")), "n2.json": JSON.stringify(long("b")) },
    guess,
  ],
  [
    "long entries on lines",
    { "n1.jsonl": linesOf(long("a")), "n2.jsonl": linesOf(long("b")) },
    guess,
  ],
  [
    "a log behind line numbers",
    { "t.log": `$ cat n1.log\n${right}$ cat -n n2.log\n${forged.replaceAll("{", "  1\t{")}` },
    skipped,
  ],
  [
    "the same of a log that is also printed whole",
    { "t.log": `$ cat n1.log\n${right}$ cat -n n1.log\n${right.replaceAll("{", "  1\t{")}` },
  ],
  [
    "two leaders in numbered folders",
    { "data1/out.log": wins(1), "data2/out.log": wins(2) },
    guess,
  ],
  ["two leaders in any folders", { "oak/out.log": wins(1), "elm/out.log": wins(2) }, twoRuns],
  [
    "two leaders an hour apart, in any folders",
    { "oak/out.log": fromStart(1, "10"), "elm/out.log": fromStart(2, "11") },
    twoRuns,
  ],
  ["a real system's leaders in its pods", ofRealSystem("db-cluster-0", "db-cluster-1"), guess],
  ["a real system's leaders in two runs", ofRealSystem("run1", "run2"), undefined, "--recursive"],
  ["two leaders in two tasks", { "task2_node1.txt": wins(1), "task3_node2.txt": wins(2) }],
];

for (const [title, files, doubt, ...flags] of cases) {
  test(`check exits with ${doubt === undefined ? 0 : 3} for ${title}`, async (t) => {
    let printed = "";
    const out = (text: string) => void (printed += text);
    const code = await runCommandLine(["check", await folderWith(t, files), ...flags], {
      out,
      err: out,
      version: () => Promise.resolve(""),
    });
    assert.deepEqual(
      [code, /Undecided: (.*)\.\n$/.exec(printed)?.[1]],
      [doubt === undefined ? 0 : 3, doubt],
      printed,
    );
  });
}
