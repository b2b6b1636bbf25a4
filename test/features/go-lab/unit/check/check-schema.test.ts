import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyCheck } from "../../../../../src/features/go-lab/lab-check/index.ts";
import { decodeCheck } from "../../../../../src/features/go-lab/check/check-schema.ts";

void test("the tests that wait for a function survive a save", () => {
  const check = {
    ...emptyCheck("digest", []),
    waiting: { function: "Start", tests: ["TestAgree"] },
  };
  assert.deepEqual(decodeCheck(check), check);
});
