import assert from "node:assert/strict";
import { test } from "node:test";
import { rememberedSnapshots, sameState } from "../../../../src/rules/checks/same-state.ts";
import { findingsOf, n1, n2, n3, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(sameState, ...lines);
}

test("two snapshots of one index that are not the same are found", () => {
  const taken = [n1.takesSnapshot(3, "a"), n2.takesSnapshot(3, "a"), n3.takesSnapshot(3, "b")];
  assert.deepEqual(findings(...taken), [
    {
      text: "After entry 3, the state of n3 differs from the state that n1 had.",
      at: 2,
      because: [0],
    },
  ]);
});

test("a snapshot that a node was sent, or starts with, is compared as well", () => {
  const taken = n1.takesSnapshot(3, "a");
  assert.deepEqual(findings(taken, n2.savingSnapshot(3, 1, { data: "b" })), [
    {
      text: "After entry 3, the state of n2 differs from the state that n1 had.",
      at: 1,
      because: [0],
    },
  ]);
  // This snapshot has the data `up to 3`.
  assert.equal(findings(taken, n2.starts({ snapshot: { index: 3, term: 1 } })).length, 1);
  assert.deepEqual(findings(taken, n2.savingSnapshot(3, 1, { data: "a" })), []);
});

test("states may differ after different entries", () => {
  assert.deepEqual(findings(n1.takesSnapshot(3, "a"), n2.takesSnapshot(4, "b")), []);
});

test("only the newest snapshots are remembered, for each is as large as a state machine", () => {
  const many = Array.from({ length: rememberedSnapshots }, (_, at) => {
    return n1.takesSnapshot(at + 2, "a");
  });
  assert.deepEqual(findings(n1.takesSnapshot(1, "a"), ...many, n2.takesSnapshot(1, "b")), []);
  assert.equal(findings(n1.takesSnapshot(1, "a"), ...many, n2.takesSnapshot(2, "b")).length, 1);
});

test("fewer large snapshots are remembered, but always the newest one", () => {
  const large = "a".repeat(9_000_000);
  const taken = [n1.takesSnapshot(1, large), n1.takesSnapshot(2, large)];
  assert.deepEqual(findings(...taken, n2.takesSnapshot(1, "b")), []);
  assert.equal(findings(...taken, n2.takesSnapshot(2, "b")).length, 1);
});
