import assert from "node:assert/strict";
import { test } from "node:test";
import { countWhile } from "../../../src/platform/index.ts";

test("countWhile counts the items before the first one that fails", () => {
  const upTo = (max: number) => countWhile([0, 2, 2, 2, 5], (each) => each <= max);
  assert.deepEqual([-1, 0, 1, 2, 4, 5].map(upTo), [0, 1, 1, 4, 4, 5]);
  assert.equal(countWhile([], Boolean), 0);
});
