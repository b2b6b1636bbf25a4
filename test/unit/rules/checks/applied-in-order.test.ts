import assert from "node:assert/strict";
import { test } from "node:test";
import { appliedInOrder } from "../../../../src/rules/checks/applied-in-order.ts";
import { findingsOf, n1, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(appliedInOrder, ...lines);
}

const started = n1.starts({ log: "1 1:x 1:y" });

test("a gap is found", () => {
  assert.deepEqual(findings(started, n1.applies(1, "1"), n1.applies(3, "1:y")), [
    { text: "n1 applied entry 3 right after entry 1.", at: 2, because: [1] },
  ]);
});

test("an entry applied twice is found", () => {
  assert.deepEqual(findings(started, n1.applies(1, "1 1:x"), n1.applies(2, "1:x")), [
    { text: "n1 applied entry 2 right after entry 2.", at: 2, because: [1] },
  ]);
});

test("a node applies one entry after the other, and all of them again after a start", () => {
  assert.deepEqual(
    findings(
      started,
      n1.applies(1, "1 1:x"),
      n1.applies(3, "1:y"),
      n1.crashes(),
      started,
      n1.applies(1, "1"),
    ),
    [],
  );
});

test("after a snapshot is restored, the entry behind it is the next (§7)", () => {
  const restored = [n1.starts({ snapshot: { index: 2, term: 1 }, log: "1 1 1 1" }), n1.restores(4)];
  assert.deepEqual(findings(...restored, n1.applies(5, "1")), []);
  assert.deepEqual(findings(...restored, n1.applies(6, "1")), [
    { text: "n1 applied entry 6 right after entry 4.", at: 2, because: [1] },
  ]);
});
