import assert from "node:assert/strict";
import { test } from "node:test";
import { ConstantNames } from "../../../../../src/features/go-lab/records/constant-names.ts";
import { parsedGo } from "../../support/parsed-go.ts";

/** The texts for the values -1 to 3 of a variable. */
function named(code: string, name: string, type = ""): string {
  const names = new ConstantNames([parsedGo(`${code}\n`).root]);
  return ["-1", "0", "1", "2", "3"].map((text) => names.textOf({ name, type, text })).join(" ");
}

const roles = "const (\n\tFollower = iota\n\tCandidate\n\n\tLeader\n)\n";
const unnamed = "-1 0 1 2 3";

test("the constants of a variable's own type name its values", () => {
  const code = "const (\n\t_ Mood = iota\n\tCalm\n\tBusy\n)\nconst Gone Mood = -1";
  assert.equal(named(code, "inner.mood", "Mood"), "Gone 0 Calm Busy 3");
  assert.equal(named(code, "other", "Other"), unnamed);
  assert.equal(named("const A = Mood(1)\nconst B = Mood(3)", "mood", "Mood"), "-1 0 A 2 B");
});

test("a plain number gets the names that the code assigns to it or compares it with", () => {
  for (const use of [
    "rf.job = Leader",
    "if rf.job != Leader {}",
    "&Raft{job: Follower}",
    "atomic.StoreInt32(&rf.job, int32(Leader))",
    "rf.job.Store(Leader)",
  ]) {
    assert.equal(named(roles + use, "job"), "-1 Follower Candidate Leader 3", use);
  }
});

test("constants may count from 1, by bits, or stand alone", () => {
  const uses = "\nrf.phase = A\nrf.phase = B";
  assert.equal(named(`const (\nA = iota + 1\nB\nC\n)${uses}`, "phase"), "-1 0 A B C");
  assert.equal(named(`const (\nA = 1 << iota\nB\n)${uses}`, "phase"), "-1 0 A B 3");
  assert.equal(named(`const A = 3\nconst B int = 0\nconst C = 1${uses}`, "phase"), "-1 B 1 2 A");
});

test("a variable named state gets the names of the roles, even if only a setter assigns it", () => {
  assert.equal(named(`${roles}rf.state = next`, "state"), "-1 Follower Candidate Leader 3");
});

test("a variable that is assigned together with the role is no role", () => {
  assert.equal(named(`${roles}rf.role, rf.votedFor = Candidate, rf.me`, "votedFor"), unnamed);
});

test("a constant that is declared among the roles does not bring their names along", () => {
  const code = "const (\nNobody = iota - 1\nFollower\nCandidate\nLeader\n)\nrf.votedFor = Nobody";
  assert.equal(named(code, "votedFor"), unnamed);
});

test("counters, indexes and terms stay numbers, and so does a value with two names", () => {
  const two = "const (\nA = iota\nB\n)\n";
  assert.equal(named(`${two}rf.votes = A\nrf.votes = B\nrf.votes++`, "votes"), unnamed);
  assert.equal(named(`${two}rf.commitIndex = A\nrf.commitIndex = B`, "commitIndex"), unnamed);
  assert.equal(named("const A Mood = 1\nconst B Mood = 1", "mood", "Mood"), unnamed);
});
