import assert from "node:assert/strict";
import { test } from "node:test";
import { noCoverage } from "../../../../../src/features/message-checks/observed/index.ts";
import {
  recordingJson,
  recordingText,
} from "../../../../../src/features/go-lab/cli/recording-report.ts";
import type { Diagnosis } from "../../../../../src/rules/index.ts";
import { diagnosis, undiagnosed } from "../../../../support/diagnoses.ts";

function linesOf(diagnosed: Diagnosis): readonly string[] {
  const empty = { tests: [], messages: 0, coverage: noCoverage, missing: [], findings: [] };
  return recordingText({ ...empty, exitCode: 1, diagnoses: [diagnosed] }, [])
    .trim()
    .split("\n");
}

test("a hint begins with its fact alone, and does not state its cause as certain", () => {
  const parts = { fact: "node 2 votes twice", cause: "it forgets its vote" };
  const cause = { ...(diagnosis.cause ?? assert.fail()), parts, isHint: true };
  assert.deepEqual(linesOf({ ...diagnosis, cause }), [
    "TestReElection3A failed. A hint:",
    "       node 2 votes twice.",
    "       Perhaps it forgets its vote.",
    "       It happened at least 4 more times.",
    "       probably at raft.go:12, in RequestVote: if ok {",
    "       (Raft §5.2, RequestVote; TestReElection3A at 0.10 s)",
    "       The test ended with: expected one leader",
  ]);
});

test("without a cause, the tester's complaint comes first, and only once", () => {
  assert.deepEqual(linesOf({ ...undiagnosed, complaint: "no agreement" }), [
    "TestBackup3B failed, and the cause is not known.",
    "       The test ended with: no agreement",
    "The last events:",
    "       at the end, node 1 is down",
  ]);
});

test("the JSON of record has no character that controls a terminal, and the same value", () => {
  const missing = ["\u009b2J\u007f\u202e\u2066\u2028\u{e0001}"];
  const result = {
    exitCode: 0,
    tests: [],
    messages: 0,
    coverage: noCoverage,
    missing,
    findings: [],
    diagnoses: [],
  };
  const json = recordingJson(result, []);
  assert.match(json, /^[\n -~]+$/);
  assert.deepEqual(JSON.parse(json), result);
});
