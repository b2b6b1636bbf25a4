import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutExcludedCauses } from "../../../../../src/features/message-checks/observed/index.ts";
import { findingsIn, vote } from "./facts.ts";

test("only the last possible cause that is left becomes the cause", () => {
  const [found = assert.fail()] = findingsIn([...vote(0, 2, 1, true), ...vote(1, 2, 1, true)]);
  const possibleCauses = ["a", "b", "c"].map((text, index) => {
    return {
      text,
      clues: [],
      premises: [{ variable: "commitIndex", index, isReached: true }] as const,
    };
  });
  const parts = { fact: "seen", possibleCauses, advice: "Do it" };
  const finding = { ...found, text: "seen. Perhaps a, or b, or c. Do it", parts };
  const texts = [1, 2, 3].map((excluded) => {
    return withoutExcludedCauses(finding, (each) => "index" in each && each.index < excluded).text;
  });
  assert.deepEqual(texts, ["seen. Perhaps b, or c. Do it", "seen: c. Do it", "seen. Do it"]);
});
