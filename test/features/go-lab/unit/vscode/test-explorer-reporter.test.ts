import assert from "node:assert/strict";
import { test } from "node:test";
import type { KnownFailureLookup } from "../../../../../src/features/go-lab/vscode/test-explorer-reporter.ts";
import type { TestsResult } from "../../../../../src/features/go-lab/index.ts";
import { recordVscodeCalls } from "../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";
import { brokenWith, countOf, failedWith, noticesOf, passedWith, seed } from "./virtual-runs.ts";

standInForVscode();
const vscode = await import("vscode");
const { TestExplorerReporter } =
  await import("../../../../../src/features/go-lab/vscode/test-explorer-reporter.ts");

/** What the Test Explorer shows for the seed's test, and for another one. */
async function marksAfter(
  result: TestsResult,
  known?: KnownFailureLookup,
): Promise<readonly string[]> {
  recordVscodeCalls(vscode);
  const marks: string[] = [];
  const run = {
    appendOutput() {},
    ...Object.fromEntries(
      ["enqueued", "started", "passed", "failed", "errored", "skipped"].map((mark) => [
        mark,
        () => marks.push(mark),
      ]),
    ),
  };
  const tests = [seed.test, "TestOther"].map((name) => ({ name, item: {}, lab: {} }));
  // The stand-ins have only what a report uses.
  const report: Awaited<ReturnType<typeof TestExplorerReporter.of>> = await Reflect.apply(
    TestExplorerReporter.of.bind(TestExplorerReporter),
    undefined,
    [run, tests, false],
  );
  await report.end(result, known);
  return marks;
}

test("a search marks the test whose seed fails, and leaves the results of the others", async () => {
  const search = countOf(9);
  assert.deepEqual(await marksAfter(failedWith({ search })), ["failed"]);
  assert.deepEqual(await marksAfter(brokenWith({ search })), ["failed"]);
});

test("a search without a failure marks no test as passed", async () => {
  const clean = passedWith({ seed: null, search: countOf(9), notices: noticesOf("nothingFound") });
  assert.deepEqual(await marksAfter(clean), []);
});

test("a seed that passes takes the mark of the failure away, even if harsh faults stop the tester", async () => {
  const notices = noticesOf("seedPassed");
  assert.deepEqual(await marksAfter(passedWith({ notices })), ["passed"]);
  const tests = [{ name: seed.test, outcome: "unfinished", millis: 900 }] as const;
  assert.deepEqual(await marksAfter({ ...passedWith({ notices }), tests }), []);
});

test("a test that other runs of the same code have failed stays red after a run that passes", async () => {
  const known: KnownFailureLookup = ({ name }) =>
    Promise.resolve(name === seed.test ? new vscode.TestMessage("fails in 1 of 9") : undefined);
  const notices = noticesOf("seedPassed");
  assert.deepEqual(await marksAfter(passedWith({ notices }), known), ["failed"]);
});

/** A report on three tests that run once. `told` has its calls since the last look. */
async function runOnce() {
  recordVscodeCalls(vscode);
  const calls: string[] = [];
  const note =
    (mark: string) =>
    (item: string, ...more: readonly unknown[]) =>
      calls.push([mark, item, ...more.filter((each) => typeof each === "number")].join(" "));
  const marks = ["enqueued", "started", "passed", "failed", "errored", "skipped"];
  const run = {
    ...Object.fromEntries(marks.map((mark) => [mark, note(mark)])),
    appendOutput: (text: string, _: unknown, item = "all") => calls.push(`${item}: ${text.trim()}`),
  };
  const tests = ["TestA", "TestB", "TestC"].map((name) => ({ name, item: name, lab: {} }));
  const report: Awaited<ReturnType<typeof TestExplorerReporter.of>> = await Reflect.apply(
    TestExplorerReporter.of.bind(TestExplorerReporter),
    undefined,
    [run, tests, true],
  );
  return { report, told: () => calls.splice(0) };
}

test("a test is queued until it begins, and ends with its own duration and output", async () => {
  const { report, told } = await runOnce();
  assert.deepEqual(told(), ["enqueued TestA", "enqueued TestB", "enqueued TestC"]);
  report.print("=== RUN   TestA\nnode 1 votes");
  assert.deepEqual(told(), ["started TestA", "TestA: === RUN   TestA"]);
  report.print("--- PASS: TestA (1.25s)\nlate\n=== RUN   TestB\n--- FAIL: TestB (2.00s)\n");
  assert.deepEqual(told(), [
    "TestA: node 1 votes--- PASS: TestA (1.25s)",
    "passed TestA 1250",
    "all: late",
    "started TestB",
    "TestB: === RUN   TestB",
    "TestB: --- FAIL: TestB (2.00s)",
    "failed TestB 2000",
  ]);
  await report.end(null);
  assert.deepEqual(told(), ["failed TestB 2000", "skipped TestC"]);
});

test("if the program ends in one test, the later tests have not failed", async () => {
  const { report, told } = await runOnce();
  report.print("=== RUN   TestA\nexit status 1\n");
  told();
  const { virtual: _, ...result } = passedWith({});
  await report.end({ ...result, exitCode: 1, tests: [] });
  assert.deepEqual(told(), ["errored TestA", "skipped TestB", "skipped TestC"]);
});

test("a test that breaks a rule is red in real time, as it is in a search", async () => {
  const { report, told } = await runOnce();
  report.print("=== RUN   TestA\n--- PASS: TestA (1.00s)\n");
  told();
  const { virtual: _, ...result } = passedWith({});
  report.takeBrokenRules([{ test: "TestA", cause: null, seq: 1, complaint: "", lastEvents: [] }]);
  await report.end({ ...result, tests: [] });
  const [output, mark] = told();
  assert.match(output ?? "", /^TestA: TestA passed, but breaks a rule of Raft\./);
  assert.equal(mark, "failed TestA 1000");
});
