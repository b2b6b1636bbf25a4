import assert from "node:assert/strict";
import { test } from "node:test";
import { indicesInOrder } from "../../../../src/rules/checks/indices-in-order.ts";
import { findingsOf, n1, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(indicesInOrder, ...lines);
}

test("an entry applied before it is committed is found", () => {
  assert.deepEqual(findings(n1.starts({ log: "1 1" }), n1.commits(1), n1.applies(1, "1 1")), [
    { text: "n1 applied entry 2, but it has committed only up to 1.", at: 2, because: [1] },
  ]);
});

test("a commitIndex past the end of the log is found", () => {
  assert.deepEqual(findings(n1.starts({ log: "1" }), n1.appends(2, "1"), n1.commits(3)), [
    { text: "n1 committed up to 3, but its log ends at 2.", at: 2, because: [1] },
  ]);
});

test("a log that becomes shorter than what is committed is found when it does", () => {
  for (const cut of [n1.truncates(3), n1.compacts(2, 2)]) {
    assert.deepEqual(findings(n1.starts({ log: "1 1 1" }), n1.commits(3), cut), [
      { text: "n1 committed up to 3, but its log ends at 2.", at: 2, because: [1] },
    ]);
  }
});

test("a commitIndex past the end of a log that a snapshot replaced is found with the snapshot", () => {
  const installed = [n1.starts({ log: "1" }), n1.compacts(5, 2), n1.compacts(5, 2), n1.commits(6)];
  assert.deepEqual(findings(...installed), [
    { text: "n1 committed up to 6, but its log ends at 5.", at: 3, because: [1] },
  ]);
});

test("a snapshot that is restored before it is committed is found (§7)", () => {
  const installed = [n1.starts({ log: "1" }), n1.compacts(5, 2)];
  assert.deepEqual(findings(...installed, n1.restores(5)), [
    { text: "n1 applied entry 5, but it has committed only up to 0.", at: 2, because: [0] },
  ]);
  assert.deepEqual(findings(...installed, n1.commits(5), n1.restores(5)), []);
});

test("a node may apply up to its commitIndex, and commit up to the end of its log", () => {
  assert.deepEqual(
    findings(
      n1.starts({ log: "1 1 1" }),
      n1.commits(2),
      n1.applies(1, "1 1"),
      n1.truncates(3),
      n1.appends(3, "2"),
      n1.commits(3),
      n1.applies(3, "2"),
    ),
    [],
  );
});
