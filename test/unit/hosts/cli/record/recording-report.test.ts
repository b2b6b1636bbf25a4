import assert from "node:assert/strict";
import { test } from "node:test";
import { noCoverage } from "../../../../../src/rules/observed/index.ts";
import { recordingJson } from "../../../../../src/hosts/cli/record/recording-report.ts";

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
