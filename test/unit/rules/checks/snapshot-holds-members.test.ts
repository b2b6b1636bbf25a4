import assert from "node:assert/strict";
import { test } from "node:test";
import { snapshotHoldsMembers } from "../../../../src/rules/checks/snapshot-holds-members.ts";
import { simpleConfiguration } from "../../../../src/raft/index.ts";
import { findingsOf, n1, n2, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(snapshotHoldsMembers, ...lines);
}

const two = { configuration: simpleConfiguration(["n1", "n2"]) };
const three = { configuration: simpleConfiguration(["n1", "n2", "n3"]) };
/** n3 leaves the cluster with entry 2. */
const changed = [n1.starts({ log: "1 1=n1,n2 1:x 1:y" }), n1.commits(1), n1.commits(4)];

test("a snapshot with the members of before the last change is found, with the change", () => {
  assert.deepEqual(findings(...changed, n1.savingSnapshot(3, 1, three)), [
    {
      text: "n1 has a snapshot up to entry 3 whose configuration is not the one at that entry.",
      at: 3,
      because: [2],
    },
  ]);
});

test("a snapshot with the members of a later change is found", () => {
  assert.deepEqual(findings(...changed, n1.savingSnapshot(1, 1, two)), [
    {
      text: "n1 has a snapshot up to entry 1 whose configuration is not the one at that entry.",
      at: 3,
      because: [],
    },
  ]);
});

test("a snapshot that names too few of those with whom the cluster began is found", () => {
  const one = { configuration: simpleConfiguration(["n1"]) };
  assert.equal(findings(...changed, n1.savingSnapshot(1, 1, one)).length, 1);
});

test("who joins the cluster, or starts again, changes nothing about who was a member", () => {
  const joined = [n2.starts({ members: [] }), ...changed, n1.crashes(), n1.starts()];
  assert.deepEqual(findings(...joined, n1.savingSnapshot(1, 1, three)), []);
  assert.deepEqual(findings(...joined, n1.savingSnapshot(3, 1, two)), []);
});

test("a snapshot holds the members as of its last entry, whatever is in the log behind it", () => {
  assert.deepEqual(findings(...changed, n1.savingSnapshot(1, 1, three)), []);
  assert.deepEqual(findings(...changed, n1.savingSnapshot(2, 1, two)), []);
  const open = [n1.starts({ log: "1 1=n1,n2" }), n1.commits(1)];
  assert.deepEqual(findings(...open, n1.savingSnapshot(1, 1, three)), []);
});

test("where the trace begins behind a snapshot, its members are those that count", () => {
  const disk = { snapshot: { index: 5, term: 1 }, log: "1 1=n1,n2 1" };
  const starts = [n1.starts(disk), n2.starts()];
  assert.deepEqual(findings(...starts, n2.savingSnapshot(5, 1, three)), []);
  assert.equal(findings(...starts, n2.savingSnapshot(5, 1, two)).length, 1);
  assert.deepEqual(findings(...starts, n1.commits(7), n1.savingSnapshot(7, 1, two)), []);
  assert.deepEqual(findings(...starts, n2.savingSnapshot(3, 1, two)), [], "that was before");
});

test("a node that joined names nobody for the time before the first change", () => {
  const nobody = { configuration: simpleConfiguration([]) };
  assert.deepEqual(findings(...changed, n2.savingSnapshot(1, 1, nobody)), []);
  assert.equal(findings(...changed, n2.savingSnapshot(2, 1, nobody)).length, 1);
});
