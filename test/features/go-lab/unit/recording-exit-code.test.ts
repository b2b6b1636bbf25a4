import assert from "node:assert/strict";
import { test } from "node:test";
import { exitCodeOfRecording } from "../../../../src/features/go-lab/cli/recording-exit-code.ts";
import { noCoverage } from "../../../../src/features/message-checks/index.ts";

const passed = { exitCode: 0, tests: [{}], coverage: noCoverage, findings: [] };
const codeWith = (changes: object) => exitCodeOfRecording(Object({ ...passed, ...changes }));

test("tests that pass give 0 only if one ran, all was checked, and no rule is broken", () => {
  assert.equal(codeWith({ findings: [{ certainty: "likely" }] }), 0);
  assert.equal(codeWith({ findings: [{ certainty: "proved" }] }), 1);
  assert.equal(codeWith({ tests: [] }), 3);
  assert.equal(codeWith({ coverage: { ...noCoverage, cut: "Too long." } }), 3);
  assert.equal(codeWith({ exitCode: 2 }), 2);
});
