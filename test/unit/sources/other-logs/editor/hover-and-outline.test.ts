import assert from "node:assert/strict";
import { test } from "node:test";
import { lab } from "../../node-files/lab.ts";
import { formsOfWins } from "../log-builders.ts";

const output = [
  "Test (3A): initial election ...",
  "000300 VOTE S1 starts election for T1",
  "000301 DEBG S1 sleeps",
  "000302 VOTE S0 grants its vote to S1 at T1",
  "000303 LEAD S1 becomes leader of T1",
  "000900 LEAD S0 becomes leader of T2",
  "  ... Passed --   3.0  3   58",
  "Test (3B): basic agreement ...",
  "031000 VOTE S2 starts election for T1",
  "--- FAIL: TestBasicAgree3B (12.40s)",
].join("\n");

test("a hover says how a line is understood", () => {
  const folder = lab({ "out.log": output });
  const textAt = (line: number) => {
    const [part] = folder.hover("out.log", { line, character: 8 })?.lines[0] ?? [];
    return part?.kind === "text" ? part.text : null;
  };
  assert.deepEqual([1, 2, 3, 4, 9].map(textAt), [
    "This line may mean: S1 starts an election in term 1.",
    null,
    "This line may mean: S0 votes for S1 in term 1.",
    "S1 becomes leader in term 1.",
    "The test has failed.",
  ]);
});

test("the outline has the tests, and in them the terms with their leaders", () => {
  const items = lab({ "out.log": output }).outline("out.log");
  const shown = items.map(({ name, detail, range, children }) => {
    const lines = `${range.start.line} to ${range.end.line}`;
    return [name, detail, lines, ...children.map((term) => term.name)];
  });
  assert.deepEqual(shown, [
    [
      "initial election (3A)",
      "passed",
      "0 to 5",
      "term 1: S1 leads (guessed)",
      "term 2: S0 leads (guessed)",
    ],
    ["basic agreement (3B)", "failed", "7 to 8"],
  ]);
});

test("with described wins, the outline also has the terms without a leader", () => {
  const log = "10:15:01 S0 starts election for T1\n10:15:04 S1 becomes leader in T2\n";
  const items = lab({ "out.log": log }, formsOfWins).outline("out.log");
  assert.deepEqual(
    items.map(({ name, detail }) => `${name} ${detail}`.trim()),
    [
      "? 1 gap no line shows how the election in term 1 ended (out.log:1)",
      "term 1: no leader seen",
      "term 2: S1 leads from 10:15:04",
    ],
  );
});
