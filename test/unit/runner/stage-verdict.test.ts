import assert from "node:assert/strict";
import { test } from "node:test";
import { parseReport, stageVerdict } from "../../runner/stage-verdict.mjs";

const verdict = (report: string, code: number | string = 0) =>
  stageVerdict(parseReport(report), code);

const tap = ({ pass = 0, fail = 0, cancelled = 0, skipped = 0 }) =>
  `1..9\n# tests 9\n# pass ${pass}\n# fail ${fail}\n# cancelled ${cancelled}\n# skipped ${skipped}\n`;

const json = (lists: object) => JSON.stringify({ passed: [], failed: [], skipped: [], ...lists });

test("a stage counts the tests of its report, and a cancelled test has failed", () => {
  assert.deepEqual(verdict(tap({ pass: 7 })), { passed: 7, failed: 0 });
  assert.deepEqual(verdict(tap({ pass: 4, fail: 1, cancelled: 2 }), 1), { passed: 4, failed: 3 });
  assert.deepEqual(verdict(json({ passed: ["a", "b"], failed: ["c"] }), 1), {
    passed: 2,
    failed: 1,
  });
});

test("counts that a test prints are not taken for those of the stage", () => {
  const report = tap({ pass: 9 }) + tap({ pass: 1, fail: 1 });
  assert.deepEqual(verdict(report, 1), { passed: 1, failed: 1 });
});

test("a stage in which no test ran has failed, also if it left no report", () => {
  for (const report of ["", tap({ skipped: 3 }), json({})]) {
    assert.deepEqual(verdict(report), { passed: 0, failed: 1, note: "no test ran" });
  }
});

test("a stage that ends badly has failed, though all its tests passed", () => {
  assert.equal(verdict(tap({ pass: 7 }), 1).failed, 1);
  assert.match(verdict(tap({ pass: 7 }), "SIGKILL").note ?? "", /ended with SIGKILL/);
});

test("tests that were skipped are mentioned", () => {
  assert.equal(verdict(tap({ pass: 1, skipped: 2 })).note, "2 skipped");
});

test("a stage that cannot run has failed, and keeps its reason", () => {
  const obstacle = "Wine does not start";
  const expected = { passed: 0, failed: 1, note: "not run", obstacle };
  assert.deepEqual(verdict(json({ obstacle }), 1), expected);
});

test("the end of a run repeats each failed test with its error, and not its suite", () => {
  const lines = [
    "    ok 1 - passes",
    "    not ok 2 - waits",
    "      ---",
    "      error: 'waited in vain'",
    "      ...",
    "not ok 1 - the suite",
    "  ---",
    "  failureType: 'subtestsFailed'",
    "  ...",
  ];
  assert.deepEqual(parseReport(lines.join("\n")).failures, [lines.slice(1, 5).join("\n")]);
  assert.deepEqual(parseReport(json({ failed: [{ title: "b", stack: "Error" }] })).failures, [
    "b\nError",
  ]);
});
