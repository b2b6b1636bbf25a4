import assert from "node:assert/strict";
import { test } from "node:test";
import { suggestNextEntry } from "../../../../../src/views/panel/toolbar/suggest-next-entry.ts";

test("the first proposal is x=1, also after entries without a number", () => {
  assert.equal(suggestNextEntry([]), "x=1");
  assert.equal(suggestNextEntry(["no-op", "city=Bern", "x=1.5", ""]), "x=1");
});

test("the proposal counts the newest key up, past all its values", () => {
  assert.equal(suggestNextEntry(["x=9", "data_id=2", "no-op"]), "data_id=3");
  assert.equal(suggestNextEntry(["x=7", "y=20", "x=2"]), "x=8");
});
