import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyCheck } from "../../../../../src/features/go-lab/lab-check/index.ts";
import { decodeCheck } from "../../../../../src/features/go-lab/check/check-schema.ts";

void test("the subjects of a version 2 check's notes are recovered, and survive the next save", () => {
  const notes = [
    "Virtual time stands still in seed 1, because ticker (raft.go:7) never waits. Each test runs once.",
    "A hint: node 0 sends about 50 heartbeats a second.",
  ];
  const check = decodeCheck({ ...emptyCheck("digest", []), version: 2, notes });
  assert.deepEqual([check?.notedLoops, check?.hasHintNote], [["ticker (raft.go:7)"], true]);
  assert.deepEqual(decodeCheck(check), check);
});

void test("a check of version 3 or 4 opens whole, and no test waits in it", () => {
  const unwritten = [{ part: "2C", function: "persist" }];
  const check = { ...emptyCheck("digest", ["TestPersist2C"]), unwritten, isReplayOnly: true };
  for (const version of [3, 4]) assert.deepEqual(decodeCheck({ ...check, version }), check);
});

void test("the tests that wait for a function survive a save", () => {
  const check = {
    ...emptyCheck("digest", []),
    waiting: { function: "Start", tests: ["TestAgree"] },
  };
  assert.deepEqual(decodeCheck(check), check);
});
