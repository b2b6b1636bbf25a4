import assert from "node:assert/strict";
import { test } from "node:test";
import { findRootCauses, verdictsOfFiles } from "../../../../src/sources/node-files/index.ts";
import { identifyFile } from "../../../../src/sources/file-text/index.ts";
import { entryForms, logsInForm } from "../../../logs/entry-forms.ts";
import { hoverText, lab, log, one, problemLabels, problemLabelsOfText } from "./lab.ts";

const linesOf = (...records: readonly object[]) =>
  records.map((each) => `${JSON.stringify(each)}\n`).join("");

for (const [title, ending, severity, form] of entryForms) {
  test(`logs with ${title} agree, and a changed value is one ${severity}`, () => {
    const clean = lab(logsInForm(form, ending, "a"));
    assert.equal(clean.logs().length, 3);
    assert.deepEqual([...clean.allProblems().values()].flat(), []);
    assert.ok(verdictsOfFiles(clean.analysis()).every(({ verdict }) => verdict.kind !== "broken"));
    assert.ok(clean.logs().every(({ committed }) => committed === 0));
    const isFlagged = /"committed": ?true/.test(logsInForm(form, ending, "a")[`n1${ending}`] ?? "");
    assert.match(
      hoverText(clean, `n1${ending}`, 1),
      isFlagged ? /is marked as committed/ : /do not show that it is committed/,
    );
    assert.deepEqual(
      findRootCauses(lab(logsInForm(form, ending, "z"))).map((each) => [
        each.at.file,
        each.at.range.start.line,
        each.severity,
      ]),
      [[`n2${ending}`, 0, severity]],
    );
  });
}

test("a log that is named after an address must have the form of raftos only if one of its lines has it", () => {
  const foreign = linesOf({ term: 1, command: "x" });
  assert.deepEqual(problemLabelsOfText(foreign, one.log), []);
  assert.deepEqual(problemLabelsOfText(foreign + log("1:1"), one.log), ["1 malformed-line error"]);
});

test("a falling term in raftos's form is an error under any name", () => {
  assert.deepEqual(problemLabelsOfText(log("7:2 2:3"), "raft.log"), ["2 term-decreases error"]);
});

/** Entries written as `INDEX:TERM:COMMAND`. */
const indexed = (entries: string) =>
  linesOf(
    ...entries.split(" ").map((entry) => {
      const [index, term, command] = entry.split(":");
      return { index: Number(index), term: Number(term), command };
    }),
  );

for (const [title, own, ...problems] of [
  [
    "replaces that entry and all later ones",
    "1:1:a 2:3:x 3:3:y 2:2:b 3:2:c",
    "4 index-gap information",
  ],
  ["changes nothing if its entry is the same", "1:1:a 2:2:b 1:1:a 3:2:c"],
  ["hides no later conflict", "1:1:a 1:1:a 2:2:b 3:2:z", "4 log-matching error"],
  ["hides no gap above it", "1:1:a 3:2:c 2:2:b", "2 index-gap error"],
] as const) {
  test(`an index that comes again ${title}`, () => {
    const folder = lab({ "n1.log": indexed(own), "n2.log": indexed("1:1:a 2:2:b 3:2:c") });
    assert.deepEqual(problemLabels(folder.problems("n1.log")), problems);
  });
}

const stored = (value: string, more: (at: number) => object) =>
  ["a", value, "c"].map((command, at) => ({ term: 1, command, ...more(at) }));
const withIndex = (at: number) => ({ index: at + 1 });

for (const [title, name, severity, textOf] of [
  ["an indented array", "n#.json", "error", (x) => JSON.stringify(stored(x, withIndex), null, 2)],
  [
    "an array in one line",
    "n#.dat",
    "error",
    (x) => JSON.stringify([null, ...stored(x, withIndex)]),
  ],
  [
    "an array without indexes",
    "n#.json",
    "warning",
    (x) => JSON.stringify(stored(x, () => ({ command: { x } })).slice(1), null, 1),
  ],
  [
    "a state",
    "n#.json",
    "error",
    (x) => JSON.stringify({ role: "leader", log: { entries: stored(x, withIndex) } }, null, "\t"),
  ],
  [
    "a state without commands",
    "n#.json",
    "warning",
    (x) => JSON.stringify({ log: [{ index: 1, term: 1, value: x }], voted_for: 1 }),
  ],
  [
    "an array that its name calls a log",
    "n#/log.json",
    "warning",
    (x) => JSON.stringify([{ term: 1, value: x }]),
  ],
  [
    "a state that was appended twice",
    "n#.json",
    "error",
    (x) => linesOf({ log: stored("old", withIndex) }, { log: stored(x, withIndex) }),
  ],
  [
    "indented entries",
    "n#.log",
    "error",
    (x) =>
      stored(x, withIndex)
        .map((each) => `${JSON.stringify(each, null, 2)}\r\n`)
        .join(""),
  ],
] as const satisfies readonly (readonly [string, string, string, (value: string) => string])[]) {
  test(`in ${title}, a changed value is one ${severity} at that value`, () => {
    const filesWith = (value: string) =>
      Object.fromEntries(
        ["b", value, "b"].map((each, at) => [name.replace("#", `${at + 1}`), textOf(each)]),
      );
    assert.deepEqual(findRootCauses(lab(filesWith("b"))), []);
    const files = filesWith("zebra");
    const [cause] = findRootCauses(lab(files));
    assert.deepEqual([cause?.at.file, cause?.severity], [name.replace("#", "2"), severity]);
    const { start, end } = cause?.at.range ?? assert.fail();
    const lines = (files[cause?.at.file ?? ""] ?? "").split("\n").slice(start.line, end.line + 1);
    assert.match(lines.join("").slice(start.character), /^(?:\{[^}]*)?"zebra"/);
  });
}

test("a torn array keeps its whole elements", () => {
  const text = JSON.stringify(stored("b", withIndex), null, 2);
  const folder = lab({ "n1.json": text.slice(0, -20), "n2.json": text.replace('"b"', '"z"') });
  assert.deepEqual(problemLabels(folder.problems("n1.json")), [
    "9 log-matching error",
    "12 malformed-line error",
  ]);
});

test("printed events, messages and other terms are no entries", () => {
  for (const text of [
    linesOf({ level: "INFO", msg: "asking for votes", term: 3 }),
    linesOf({ term: 3, command: "pear=7", event: "apply", index: 4 }),
    linesOf({ term: 3, command: "RequestVote", from: 1, to: 2 }),
    linesOf({ node: 1, term: 3, command: "a" }, { node: 2, term: 3, command: "a" }),
    linesOf({ index: 1, term: 36, amount: 900 }),
    linesOf({ term: "xterm", command: "ls" }),
    linesOf({ term: 2, prevLogIndex: 0, entries: [{ term: 2, command: "a" }] }),
    JSON.stringify({ term: 2, leaderCommit: 0, entries: [{ term: 2, command: "a" }] }, null, 2),
    `#!/bin/sh\ncat > n1.log <<END\n${log("1:1")}END\n`,
  ]) {
    assert.equal(identifyFile("n1.log", text).kind, null, text);
  }
  assert.equal(identifyFile("catalog.json", '[{"term": 2, "course": "Botany"}]').kind, null);
});
