/** The trial `recorder:planted` must plant what it says, and must notice a wrong statement. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { StudentCode } from "../../../../src/features/go-lab/lab/student-code.ts";
import { parsedFiles } from "../support/parsed-go.ts";
import { causeIn, failing, passing } from "../unit/lab-check/checks.ts";
import { lineMistakesIn } from "./planted/line-mistakes.ts";
import type { PlantedResult } from "./planted/plant.ts";
import { locationsTable, resultsTable } from "./planted/tally.ts";

test("mistakes are planted in Raft's statements, but not in comments, prints or the tester", () => {
  const source = `package raft
func (rf *Raft) vote() {
	// a < b
	DPrintf("%v", a < b)
	if a < b+1 {
		rf.persist() // first
	}
}`;
  const code = new StudentCode(
    parsedFiles([
      ["raft.go", source],
      ["config.go", source],
    ]),
  );
  assert.deepEqual(
    lineMistakesIn(code).map(({ file, line, after }) => `${file}:${line} ${after}`),
    ["raft.go:5 if a < b {", "raft.go:5 if a <= b+1 {", "raft.go:6 "],
  );
});

function resultOf(...runs: PlantedResult["runs"]): PlantedResult {
  const mistake = { kind: "", file: "raft.go", line: 10, function: "vote", before: "", after: "" };
  return { folder: "", mistake, verdicts: { TestA3A: "failed", TestB3B: "failed" }, runs };
}

function failureAt(name: string, line: number) {
  return failing("TestA3A", causeIn(name, `rule of ${name}`, {}, line));
}

test("a location counts once for each mistake, and is near only within three lines", () => {
  const runs = [13, 13, 14].map((line) => failureAt("vote", line));
  const table = locationsTable([resultOf(...runs, failureAt("tick", 90))]);
  assert.deepEqual(table["guessed line"], { said: 3, "within 3 lines": 1, "in the function": 2 });
});

test("a guessed function is counted apart from one that was seen to answer", () => {
  const guessed = {
    file: "raft.go",
    line: 9,
    precision: "function",
    function: "vote",
    code: "",
  } as const;
  const seen = { ...guessed, function: "tick", did: { kind: "returned" } } as const;
  const cause = causeIn("vote", "a rule", { places: [guessed, seen] });
  const table = locationsTable([resultOf(failing("TestA3A", cause))]);
  assert.deepEqual(table["guessed function"], {
    said: 1,
    "within 3 lines": 0,
    "in the function": 1,
  });
  assert.equal(table["function seen to run"]?.["in the function"], 0);
});

test("a line that is called the mistake is counted apart from one where the program has failed", () => {
  const panic = {
    file: "raft.go",
    line: 90,
    precision: "exact",
    function: "tick",
    code: "",
  } as const;
  const did = { kind: "wrote", name: "currentTerm", value: "0" } as const;
  const write = { ...panic, line: 10, function: "vote", did };
  const results = [
    causeIn("tick", "no-panic", { places: [panic] }),
    causeIn("vote", "term-never-falls", { places: [write] }),
    causeIn("tick", "term-never-falls", { places: [{ ...panic, did }] }),
  ].map((cause) => resultOf(failing("TestA3A", cause)));
  const [lines, counts] = [locationsTable(results), resultsTable(results)];
  assert.deepEqual(Object.values(lines["called the mistake"] ?? {}), [2, 1, 1]);
  assert.deepEqual(Object.values(lines["called where it failed"] ?? {}), [1, 0, 0]);
  assert.equal(counts["a line is called the mistake"], 2);
  assert.equal(counts["each such line is in the right function"], 1);
});

test("a mistake is named if one of its locations is in the function, and has misled if none is", () => {
  const [own, other] = [failureAt("vote", 10), failureAt("tick", 90)];
  const table = resultsTable([
    resultOf(other, own),
    resultOf(other),
    resultOf(failing("TestA3A", null)),
  ]);
  assert.deepEqual(
    [table["a diagnosis names the right function"], table["they name only other functions"]],
    [1, 1],
  );
});

test("a part that holds against the tester is false", () => {
  const own = failureAt("vote", 10);
  const table = resultsTable([resultOf(own), resultOf(own, ...passing("TestB3B", 1))]);
  assert.equal(table["the table of parts is false"], 1);
});
