import assert from "node:assert/strict";
import { test } from "node:test";
import type { TestRecorded } from "../../../../../src/features/go-lab/vscode/test-recorded.ts";
import { noCoverage } from "../../../../../src/features/message-checks/observed/index.ts";
import { diagnosis, undiagnosed } from "../../../../support/diagnoses.ts";
import { recordVscodeCalls } from "../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { showRecordingResult } =
  await import("../../../../../src/features/go-lab/vscode/result-text.ts");

const passed = { name: "TestRejoin3B", outcome: "passed", millis: 900 } as const;
const finding = {
  check: "one-vote-per-term",
  text: "node 2 votes for 1 and for 0 in term 1",
  section: "§5.2",
  isHint: false,
  method: "RequestVote",
};

/** The notifications about a result, with their buttons. */
function said(
  result: Partial<TestRecorded>,
  isRepeated = false,
  isShown = true,
  isInSight = false,
) {
  const calls = recordVscodeCalls(vscode);
  const recorded = {
    tests: [passed],
    exitCode: 0,
    run: 1,
    messages: 9,
    coverage: noCoverage,
    missing: [],
    findings: [],
  };
  showRecordingResult({
    name: "TestRejoin3B",
    recorded: { ...recorded, diagnoses: [], ...result },
    isRepeated,
    isShown,
    isInSight,
  });
  return calls.shown.map(({ text, choices }) => [text, ...choices].join(" | "));
}

test("the user is told about a broken rule even if the test has passed", () => {
  assert.deepEqual(said({ findings: [finding] }), [
    `TestRejoin3B passed, but breaks a rule of Raft: ${finding.text} | Show Problems | Explain`,
  ]);
  assert.match(said({ findings: [finding], exitCode: 1 }).join(), /failed, and breaks a rule/);
});

test("a failed test is told with its diagnosis, whatever else was found", () => {
  assert.deepEqual(said({ findings: [finding], exitCode: 1, diagnoses: [diagnosis] }), [
    "TestReElection3A failed. The first mistake: node 2 votes twice (and at least 4 more times) (probably at raft.go:12, in RequestVote) | Show Problems | Explain",
  ]);
  assert.deepEqual(said({ exitCode: 1, run: 7, diagnoses: [undiagnosed, diagnosis] }, true), [
    "In run 7: 2 tests failed. TestBackup3B failed, and the cause is not known. | Show Problems | Explain",
  ]);
});

test("no notification repeats a diagnosis that is in sight", () => {
  const failed = { exitCode: 1, run: 7, diagnoses: [diagnosis] };
  assert.deepEqual(said(failed, false, true, true), []);
  assert.deepEqual(said(failed, true, true, true), ["TestRejoin3B failed in run 7."]);
});

test("a diagnosis does not say that a test has failed if only a rule is broken", () => {
  const [text = ""] = said({ findings: [finding], diagnoses: [diagnosis] });
  assert.match(text, /^TestReElection3A broke a rule of Raft: node 2 votes twice/);
});

test("a hint alone does not say that a solution is wrong", () => {
  const hints = said({ findings: [{ ...finding, isHint: true }] });
  assert(!hints.join().includes("breaks"), hints.join());
  const failed = said({ findings: [{ ...finding, isHint: true }], exitCode: 1 });
  assert.deepEqual(failed, [`TestRejoin3B failed. A hint: ${finding.text} | Explain`]);
});

test("Explain is not offered if the program was not built, or if the panel shows another run", () => {
  assert.deepEqual(said({ tests: [], exitCode: 1 }), [
    "Go could not build or start TestRejoin3B. | Show Test Output",
  ]);
  assert(!said({ exitCode: 1 }, false, false).join().includes("Explain"));
});

test("after repeated runs, the user is told which run failed, or how many runs passed", () => {
  assert.match(said({ exitCode: 1, run: 37 }, true).join(), /failed in run 37\./);
  assert.match(said({ run: 500 }, true).join(), /did not fail in 500 runs\./);
});

test("a test that passes with unchecked calls does not simply pass", () => {
  const calls = recordVscodeCalls(vscode);
  const missing = ["3 calls of Sync were not checked."];
  const recorded = {
    tests: [passed],
    exitCode: 0,
    run: 1,
    messages: 9,
    coverage: noCoverage,
    missing,
  };
  const told = { ...recorded, findings: [], diagnoses: [] };
  showRecordingResult({ name: "TestRejoin3B", recorded: told, isRepeated: false, isShown: true });
  assert.match(calls.texts.join(), /passed; the test output shows what was not checked/);
});
