import assert from "node:assert/strict";
import { test } from "node:test";
import { mergeRuns, summaryOf, type Outcome, type WholeRun } from "../../runner/summary.mjs";

const linesOf = (run: WholeRun, remarks: readonly string[] = []) =>
  summaryOf(run, remarks)
    .split("\n")
    .map((line) => line.replaceAll(/ +/g, " "));

function stage(name: string, more: Partial<Outcome> = {}): Outcome {
  return { name, passed: 0, failed: 0, began: 0, seconds: 0, ...more };
}

test("the summary names each stage with its times and its note, and ends with the sums", () => {
  const outcomes = [
    stage("recorder", { failed: 1, began: 65, note: "not run" }),
    stage("unit", { passed: 120, failed: 2, began: 3, seconds: 119.7 }),
  ];
  assert.deepEqual(linesOf({ outcomes, seconds: 605 }), [
    "stage passed failed began took",
    "unit 120 2 0:03 2:00",
    "recorder 0 1 1:05 0:00 not run",
    "all 10:05",
    "Second tries: 0",
    "120 passed, 3 failed",
  ]);
});

test("the summary counts the second tries, and gives their reasons", () => {
  const outcomes = [
    stage("vscode", { retries: ["late focus"] }),
    stage("journey", { retries: ["no list"] }),
  ];
  assert.deepEqual(linesOf({ outcomes, seconds: 1 }).slice(-4, -1), [
    "Second tries: 2",
    " vscode: late focus",
    " journey: no list",
  ]);
});

test("the summary begins with the failed tests, and the ten slowest tests of all stages", () => {
  const slowest = Array.from({ length: 10 }, (_, at) => ({ title: `t${at}`, millis: at * 1000 }));
  const outcomes = [
    stage("unit", { slowest }),
    stage("page", { failures: ["clicks"], slowest: [{ title: "drags", millis: 8500 }] }),
  ];
  const lines = linesOf({ outcomes, seconds: 1 });
  assert.deepEqual(lines.slice(0, 2), ["── failed in page", "clicks"]);
  assert.deepEqual(lines.slice(3, 6), [
    "The slowest tests:",
    " 9.0 s unit: t9",
    " 8.5 s page: drags",
  ]);
  assert.deepEqual(lines.slice(13, 15), [" 1.0 s unit: t1", ""]);
});

test("a missing program is named once, before the remarks and the sums", () => {
  const lacking = { failed: 1, obstacle: "Go is missing." };
  const outcomes = [stage("recorder", lacking), stage("debugger", lacking)];
  assert.deepEqual(linesOf({ outcomes, seconds: 1 }, ["Not covered: Wine."]).slice(3), [
    "all 0:01",
    "Second tries: 0",
    "Go is missing.",
    "Not covered: Wine.",
    "0 passed, 2 failed",
  ]);
});

test("two runs give one total, in which a stage of both passes once but may fail twice", () => {
  const first = { outcomes: [stage("build", { passed: 1 })], seconds: 60 };
  const after = (build: Partial<Outcome>) => {
    const outcomes = [stage("build", build), stage("page", { passed: 5, began: 10 })];
    return linesOf(mergeRuns(first, { outcomes, seconds: 30 }));
  };
  assert.deepEqual(after({ passed: 1 }).slice(2), [
    "build 0 0 1:00 0:00 counted above",
    "page 5 0 1:10 0:00",
    "all 1:30",
    "Second tries: 0",
    "6 passed, 0 failed",
  ]);
  assert.equal(after({ failed: 1 }).at(-1), "6 passed, 1 failed");
});
