import assert from "node:assert/strict";
import { test } from "node:test";
import { findRootCauses, runTraceChecksOnFiles } from "../../../../src/sources/files/index.ts";
import { identifyFile } from "../../../../src/sources/text/index.ts";
import { hoverText, lab, log, one, problemLabelsOfText } from "./lab.ts";

const linesOf = (...records: readonly object[]) =>
  records.map((each) => `${JSON.stringify(each)}\n`).join("");

type Form = (at: number, value: string, node: number) => object;

/** Three logs, of which the second has this value in its first entry. */
function cluster(form: Form, ending: string, value: string) {
  const textOf = (node: number) =>
    linesOf(form(0, node === 2 ? value : "a", node), form(1, "b", node), form(2, "c", node));
  return lab(Object.fromEntries([1, 2, 3].map((node) => [`n${node}${ending}`, textOf(node)])));
}

const forms: readonly (readonly [title: string, ending: string, severity: string, form: Form])[] = [
  ["raftos's form", ".log", "error", (_, x) => ({ term: 1, command: { x } })],
  ["no index", ".log", "warning", (_, command) => ({ term: 1, command })],
  [
    "a timestamp of each node",
    ".jsonl",
    "error",
    (at, command, timestamp) => ({ index: at + 1, term: 1, command, timestamp }),
  ],
  [
    "Go's keys, from 0",
    ".log",
    "error",
    (at, value) => ({ Term: at, Index: at, Command: [value] }),
  ],
  [
    "no command",
    ".raft.log",
    "error",
    (at, value, node) => ({ index: at + 5, term: 1, value, committed: node === 1 }),
  ],
];

for (const [title, ending, severity, form] of forms) {
  test(`logs with ${title} agree, and a changed value is one ${severity}`, () => {
    const clean = cluster(form, ending, "a");
    assert.equal(clean.logs().length, 3);
    assert.deepEqual([...clean.allProblems().values()].flat(), []);
    assert.ok(runTraceChecksOnFiles(clean).every(({ verdict }) => verdict.kind !== "broken"));
    assert.match(hoverText(clean, `n1${ending}`, 1), /do not show that it is committed/);
    assert.deepEqual(
      findRootCauses(cluster(form, ending, "z")).map((each) => [
        each.at.file,
        each.at.range.start.line,
        each.severity,
      ]),
      [[`n2${ending}`, 0, severity]],
    );
  });
}

test("the files of raftos stay strict", () => {
  assert.deepEqual(problemLabelsOfText(linesOf({ term: 1, command: "x" }), one.log), [
    "1 malformed-line error",
  ]);
});

test("a falling term in raftos's form is an error under any name", () => {
  assert.deepEqual(problemLabelsOfText(log("7:2 2:3"), "raft.log"), ["2 term-decreases error"]);
});

test("an index that comes again replaces entries, which are then not compared", () => {
  const [first, old, replacing] = [
    { index: 1, term: 1, command: "a" },
    { index: 2, term: 3, command: "b" },
    { index: 2, term: 2, command: "c" },
  ];
  const folder = lab({
    "n1.log": linesOf(first, old, replacing),
    "n2.log": linesOf(first, replacing),
  });
  assert.deepEqual(findRootCauses(folder), []);
  assert.match(
    folder.problems("n1.log")[0]?.text ?? "",
    /From line 2 on, this log is not compared/,
  );
});

test("printed events, messages and other terms are no entries", () => {
  for (const text of [
    linesOf({ level: "INFO", msg: "asking for votes", term: 3 }),
    linesOf({ term: 3, command: "pear=7", event: "apply", index: 4 }),
    linesOf({ term: 3, command: "RequestVote", from: 1, to: 2 }),
    linesOf({ node: 1, term: 3, command: "a" }, { node: 2, term: 3, command: "a" }),
    linesOf({ index: 1, term: 36, amount: 900 }),
    linesOf({ term: "xterm", command: "ls" }),
  ]) {
    assert.equal(identifyFile("n1.log", text).kind, null, text);
  }
});
