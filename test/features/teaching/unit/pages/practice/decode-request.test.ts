import assert from "node:assert/strict";
import { test } from "node:test";
import { decodePracticeRequest } from "../../../../../../src/features/teaching/pages/practice/index.ts";

test("a request is read only if it is whole, and an action only with its turn", () => {
  const move = { kind: "move", line: "wake n1", turn: 3 };
  assert.deepEqual(decodePracticeRequest({ ...move, more: true }), move);
  for (const raw of [
    null,
    { kind: "undo" },
    { ...move, turn: "3" },
    { ...move, line: "x".repeat(10_001) },
    { kind: "answer", picked: [1], turn: 3 },
    { kind: "play", film: "another", turn: 3 },
  ]) {
    assert.equal(decodePracticeRequest(raw), undefined, JSON.stringify(raw).slice(0, 80));
  }
});
