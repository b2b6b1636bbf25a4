import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderElectedByQuorum } from "../../../../src/rules/checks/leader-elected-by-quorum.ts";
import { findingsOf, n1, n2, n3, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(leaderElectedByQuorum, ...lines);
}

const started = [n1.starts(), n2.starts(), n3.starts()];
const candidacy = [n1.entersTerm(2), n1.votes("n1", 2), n1.savingVote(2, "n1"), n1.saved(2)];

test("a leader with its own vote and one more of three has won", () => {
  assert.deepEqual(findings(...started, ...candidacy, n2.grants("n1", 2), n1.leads(2)), []);
});

test("a vote of another term does not count", () => {
  assert.deepEqual(findings(...started, ...candidacy, n2.grants("n1", 1), n1.leads(2)), [
    { text: "n1 became the leader of term 2 without the votes of n2, n3.", at: 8, because: [3] },
  ]);
});

test("a vote for somebody else, or one that was denied, does not count", () => {
  const given = [n2.grants("n3", 2), n3.denies("n1", 2)];
  assert.deepEqual(findings(...started, ...candidacy, ...given, n1.leads(2)), [
    { text: "n1 became the leader of term 2 without the votes of n2, n3.", at: 9, because: [3] },
  ]);
});

test("a candidate's own vote does not count before it is saved", () => {
  const lines = [...started, n1.entersTerm(2), n1.votes("n1", 2), n1.savingVote(2, "n1")];
  assert.deepEqual(findings(...lines, n2.grants("n1", 2), n1.leads(2)), [
    { text: "n1 became the leader of term 2 without the votes of n1, n3.", at: 7, because: [3, 6] },
  ]);
});

test("a member of whom the trace knows nothing may have voted", () => {
  assert.deepEqual(findings(n1.starts(), ...candidacy, n1.leads(2)), []);
});

test("a candidate's own vote counts only in the term in which it was saved, and for itself", () => {
  const again = [n1.entersTerm(3), n1.votes("n1", 3), n2.grants("n1", 3), n1.leads(3)];
  assert.deepEqual(
    findings(...started, ...candidacy, ...again).map(({ text }) => text),
    ["n1 became the leader of term 3 without the votes of n1, n3."],
  );
  const other = [n1.entersTerm(2), n1.savingVote(2, "n3"), n1.saved(2)];
  assert.deepEqual(
    findings(...started, ...other, n2.grants("n1", 2), n1.leads(2)).map(({ text }) => text),
    ["n1 became the leader of term 2 without the votes of n1, n3."],
  );
});
