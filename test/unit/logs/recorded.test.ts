import assert from "node:assert/strict";
import { test } from "node:test";
import { checkLog, type LogCommandOutput } from "../../logs/recorded/check-log.ts";
import type { TrueTest } from "../../logs/recorded/true-tests.ts";

// The checker of `npm run trial -- logs:recorded` must notice each kind of false statement.

const leaders = [1, 2, 0].map((node, at) => ({
  node,
  term: at + 1,
  since: 1000 * at,
  isSure: true,
}));

/** `S1@1 S2@2 | S0@3` is two runs. */
function check(
  reported: string,
  findings: LogCommandOutput["findings"] = [],
  prints: TrueTest["prints"] = [],
) {
  const runs = reported.split(" | ").map((run) => ({
    name: "",
    doubt: null,
    leaders: run.split(" ").map((row, at) => ({
      node: row.slice(0, 2),
      term: Number(row.slice(3)) || null,
      line: at + 1,
    })),
  }));
  return checkLog({ answer: [], runs, findings }, "10:00:00 a win", [
    { hasPassed: true, leaders, prints },
  ]);
}

test("a list may leave out leaders and terms", () => {
  const { falsehoods, trueRows } = check("S1@1 S0@?");
  assert.deepEqual([falsehoods, trueRows], [[], 2]);
});

test("a wrong node, term, order or border is false, and so is a row that comes twice", () => {
  for (const reported of ["S2@1", "S1@4", "S0@? S1@?", "S1@1 | S2@2", "S1@1 S1@1"]) {
    assert.equal(check(reported).falsehoods.length, 1, reported);
  }
});

test("a row without a term is false if its node leads only later", () => {
  const falseAt = (time: number) => check("S2@?", [], [{ text: "a win", time }]).falsehoods.length;
  assert.deepEqual([falseAt(0), falseAt(1000)], [1, 0]);
});

test("an error about two leaders is false if each term has one", () => {
  assert.deepEqual(check("S1@1", [{ severity: "error", code: "election-safety" }]).falseErrors, [
    "election-safety",
  ]);
});
