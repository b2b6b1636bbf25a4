import assert from "node:assert/strict";
import { test } from "node:test";
import { snapshotIsCommitted } from "../../../../src/rules/checks/snapshot-is-committed.ts";
import { findingsOf, n1, n2, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(snapshotIsCommitted, ...lines);
}

test("a snapshot of entries that are not committed, or not all, is found", () => {
  const starts = n1.starts({ log: "1 1:x 1:y" });
  assert.deepEqual(findings(starts, n1.commits(1), n1.compacts(2, 1)), [
    {
      text: "n1 has a snapshot up to entry 2 of term 1, but the cluster has committed only up to 1.",
      at: 2,
      because: [1],
    },
  ]);
  assert.deepEqual(
    findings(starts, n1.compacts(2, 1)).map(({ because }) => because),
    [[]],
  );
  assert.deepEqual(findings(starts, n1.commits(2), n1.compacts(1, 1), n1.compacts(2, 1)), []);
});

test("a snapshot that ends with another entry than the committed one is found", () => {
  const starts = [n1.starts({ log: "1 2:x" }), n2.starts({ log: "1 1:y" })];
  assert.deepEqual(findings(...starts, n1.commits(1), n1.commits(2), n2.compacts(2, 1)), [
    {
      text: "n2 has a snapshot up to entry 2 of term 1, but the entry committed there is from term 2.",
      at: 4,
      because: [3],
    },
  ]);
});

test("a snapshot is compared with where the trace begins, and not with what was before", () => {
  const starts = [n1.starts({ snapshot: { index: 3, term: 1 } }), n2.starts({ log: "1 1 2" })];
  assert.equal(findings(...starts, n2.compacts(3, 2)).length, 1);
  assert.deepEqual(findings(...starts, n2.compacts(2, 1)), []);
});

test("a node that goes back to a snapshot of what it has applied already is found", () => {
  const applied = [n1.starts({ log: "1 1 1" }), n1.commits(3), n1.applies(1, "1 1 1")];
  assert.deepEqual(findings(...applied, n1.restores(2)), [
    { text: "n1 went back from entry 3 to a snapshot up to 2.", at: 3, because: [2] },
  ]);
  assert.equal(findings(...applied, n1.restores(3)).length, 1);
  assert.deepEqual(findings(...applied, n1.restores(4)), []);
});
