import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeLog, type ToldAboutLog } from "../../logs/recorded/judge-log.ts";

// The judge of `npm run trial -- logs:recorded` must notice each kind of false statement.

const leaders = [1, 2, 0].map((node, at) => ({ node, term: at + 1, isSure: true }));

/** `S1@1 S2@2 | S0@3` is two runs. */
function judged(told: string, findings: ToldAboutLog["findings"] = []) {
  const runs = told.split(" | ").map((run) => ({
    name: "",
    doubt: null,
    leaders: run
      .split(" ")
      .map((row, line) => ({ node: row.slice(0, 2), term: Number(row.slice(3)) || null, line })),
  }));
  return judgeLog({ answer: [], runs, findings }, [{ hasPassed: true, leaders }]);
}

test("a list may leave out leaders and terms", () => {
  const { falsehoods, trueRows } = judged("S1@1 S0@?");
  assert.deepEqual([falsehoods, trueRows], [[], 2]);
});

test("a wrong node, term, order or border is false, and so is a row that comes twice", () => {
  for (const told of ["S2@1", "S1@4", "S0@? S1@?", "S1@1 | S2@2", "S1@1 S1@1"]) {
    assert.equal(judged(told).falsehoods.length, 1, told);
  }
});

test("an error about two leaders is false if each term has one", () => {
  assert.deepEqual(judged("S1@1", [{ severity: "error", code: "election-safety" }]).falseErrors, [
    "election-safety",
  ]);
});
