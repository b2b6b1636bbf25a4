import assert from "node:assert/strict";
import { test } from "node:test";
import { getOrInsert } from "../../../src/platform/index.ts";

test("a value is made once and then kept, even if it is 0 or null", () => {
  for (const value of [0, null, "text"]) {
    const map = new Map<string, unknown>();
    const answers = [value, "later"].map((made) => getOrInsert(map, "key", () => made));
    assert.deepEqual(answers, [value, value]);
  }
});
