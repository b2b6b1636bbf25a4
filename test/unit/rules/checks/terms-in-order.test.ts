import assert from "node:assert/strict";
import { test } from "node:test";
import { termsInOrder } from "../../../../src/rules/checks/terms-in-order.ts";
import { findingsOf, n1, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(termsInOrder, ...lines);
}

test("an entry of an earlier term than the one before it is found", () => {
  const falling = "n1 has entry 3 of term 1 after an entry of term 2.";
  assert.deepEqual(findings(n1.starts({ term: 2, log: "1 2" }), n1.appends(3, "1")), [
    { text: falling, at: 1, because: [] },
  ]);
  assert.deepEqual(findings(n1.starts({ term: 2 }), n1.appends(1, "1 2 1")), [
    { text: falling, at: 1, because: [] },
  ]);
  assert.deepEqual(findings(n1.starts({ term: 2, log: "1 2 1" })), [
    { text: falling, at: 0, because: [] },
  ]);
});

test("an entry of a later term than its node has come to is found", () => {
  const lines = [n1.starts({ term: 1, log: "1" }), n1.entersTerm(2), n1.appends(2, "2 3")];
  assert.deepEqual(findings(...lines), [
    { text: "n1 has entry 3 of term 3, but it is in term 2.", at: 2, because: [1] },
  ]);
});

test("a disk that holds entries of a later term than its own is found when the node starts", () => {
  assert.deepEqual(
    findings(n1.starts({ term: 1, log: "1 2" })).map(({ text }) => text),
    ["n1 has entry 2 of term 2, but it is in term 1."],
  );
});

test("terms may stay, grow and leave some out, and an entry may be replaced by a later one", () => {
  assert.deepEqual(
    findings(
      n1.starts({ term: 4, log: "1 1 3" }),
      n1.truncates(3),
      n1.appends(3, "2 4"),
      n1.entersTerm(6),
      n1.appends(5, "6"),
      n1.crashes(),
      n1.starts({ term: 6, log: "1 1 2 4 6" }),
    ),
    [],
  );
});

test("behind a snapshot terms go on from its last entry (§7)", () => {
  const snapshot = { index: 3, term: 2 };
  assert.deepEqual(findings(n1.starts({ term: 2, snapshot, log: "2" })), []);
  assert.equal(findings(n1.starts({ term: 2, snapshot, log: "1" })).length, 1);
});
