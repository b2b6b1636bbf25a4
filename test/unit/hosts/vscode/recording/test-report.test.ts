import assert from "node:assert/strict";
import { test } from "node:test";
import type { TestsResult } from "../../../../../src/sources/go-tests/index.ts";
import { vscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { brokenWith, countOf, failedWith, noticesOf, passedWith, seed } from "./virtual-runs.ts";

standInForVscode();
const vscode = await import("vscode");
const { TestReport } = await import("../../../../../src/hosts/vscode/recording/test-report.ts");

/** What the Test Explorer shows for the seed's test, and for another one. */
async function marksAfter(result: TestsResult): Promise<readonly string[]> {
  vscodeCalls(vscode);
  const marks: string[] = [];
  const run = {
    started() {},
    appendOutput() {},
    ...Object.fromEntries(
      ["passed", "failed", "errored", "skipped"].map((mark) => [mark, () => marks.push(mark)]),
    ),
  };
  const tests = [seed.test, "TestOther"].map((name) => ({ name, item: {}, lab: {} }));
  // The stand-ins have only what a report uses.
  const report: Awaited<ReturnType<typeof TestReport.of>> = await Reflect.apply(
    TestReport.of.bind(TestReport),
    undefined,
    [run, tests],
  );
  await report.end(result);
  return marks;
}

test("a search marks the test whose seed fails, and says nothing about the others", async () => {
  const search = countOf(9);
  assert.deepEqual(await marksAfter(failedWith({ search })), ["failed", "skipped"]);
  assert.deepEqual(await marksAfter(brokenWith({ search })), ["failed", "skipped"]);
});

test("a search without a failure marks no test as passed", async () => {
  const clean = passedWith({ seed: null, search: countOf(9), notices: noticesOf("nothingFound") });
  assert.deepEqual(await marksAfter(clean), ["skipped", "skipped"]);
});

test("a seed that passes takes the mark of the failure away, even if harsh faults stop the tester", async () => {
  const notices = noticesOf("seedPassed");
  assert.deepEqual(await marksAfter(passedWith({ notices })), ["passed", "skipped"]);
  const tests = [{ name: seed.test, outcome: "unfinished", millis: 900 }] as const;
  assert.deepEqual(await marksAfter({ ...passedWith({ notices }), tests }), ["skipped", "skipped"]);
});
