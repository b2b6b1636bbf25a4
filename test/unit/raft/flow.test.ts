import assert from "node:assert/strict";
import { test } from "node:test";
import { progressOf, usualLimits, type Limits, type RaftNode } from "../../../src/raft/index.ts";
import {
  acknowledge,
  appendsTo,
  leader,
  leaderRole,
  propose,
  proposeMany,
  refuse,
  repeatedTerms,
  saved,
  settledLeader,
  step,
  wake,
} from "./cases.ts";

// Tests the limits on what a leader has under way: to its peers, and until it is committed
// (dissertation §10.2.1).

test("no more than 1024 entries are on their way to a peer that does not answer (§5.3)", () => {
  const node = settledLeader("1", 2);
  const sent: number[] = [];
  for (let times = 0; times < 6; times++) {
    const effects = proposeMany(node, 256);
    sent.push(...appendsTo("B", effects).map(({ after }) => after));
    // C answers at once, and B does not hold it up.
    assert.equal(appendsTo("C", effects).length, 1);
    acknowledge(node, "C", node.state.log.length);
  }
  assert.deepEqual(sent, [2, 258, 514, 770]);
  assert.deepEqual(
    appendsTo("B", acknowledge(node, "B", 258)).map(({ after }) => after),
    [1026],
  );
});

test("the window of 1024 entries is filled to the last (§5.3)", () => {
  const node = settledLeader("1", 2);
  for (let times = 0; times < 1024; times++) {
    assert.equal(appendsTo("B", propose(node, "x")).length, 1);
  }
  assert.deepEqual(appendsTo("B", propose(node, "x")), []);
  assert.equal(appendsTo("B", acknowledge(node, "B", 3)).length, 1);
});

test("one request carries at most as many entries as the limit says (§5.3)", () => {
  const node = settledLeader("1", 2);
  const [request] = appendsTo("B", proposeMany(node, usualLimits.message.entries + 1));
  assert.equal(request?.entries, repeatedTerms(2, usualLimits.message.entries));
  const [rest] = appendsTo("B", acknowledge(node, "B", 2 + usualLimits.message.entries));
  assert.deepEqual([rest?.after, rest?.entries], [2 + usualLimits.message.entries, "2"]);
});

test("one request carries at most as many characters as the limit says (§5.3)", () => {
  const half = "x".repeat(usualLimits.message.characters / 2);
  const full = settledLeader("1", 2);
  assert.equal(appendsTo("B", propose(full, half, half))[0]?.entries, "2 2");
  const over = settledLeader("1", 2);
  assert.equal(appendsTo("B", propose(over, half, half, "y"))[0]?.entries, "2 2");
});

test("an entry larger than the limit goes alone (§5.3)", () => {
  const large = "x".repeat(usualLimits.message.characters + 1);
  const node = settledLeader("1", 2);
  assert.equal(appendsTo("B", propose(node, large, "y"))[0]?.entries, "2");
  assert.equal(appendsTo("B", acknowledge(node, "B", 3))[0]?.entries, "2");
});

/** A leader of three nodes with two entries and these limits on what it has under way. */
function limited(limits: Partial<Limits>): RaftNode {
  return settledLeader("1", 2, { limits: { ...usualLimits, ...limits } });
}

test("once enough characters are on their way to a peer, it is sent nothing more", () => {
  const node = limited({ window: { entries: 100, characters: 10 } });
  const sizes = ["12345", "12345", "x"].map((text) => appendsTo("B", propose(node, text)).length);
  assert.deepEqual(sizes, [1, 1, 0]);
  // B has five of the ten characters now, so the rest may be sent.
  assert.deepEqual(
    appendsTo("B", acknowledge(node, "B", 3)).map(({ after }) => after),
    [4],
  );
  assert.equal(progressOf(leaderRole(node), "B")?.underWay, 6);
});

test("a heartbeat to a peer whose window is full carries nothing", () => {
  const node = limited({ window: { entries: 100, characters: 3 } });
  proposeMany(node, 2);
  const [heartbeat] = appendsTo("B", wake(node, node.nextDeadline));
  assert.deepEqual([heartbeat?.after, heartbeat?.entries], [4, ""]);
});

test("entries that are gone from the log no longer count as being on their way", () => {
  const node = limited({ window: { entries: 100, characters: 10 } });
  for (const text of ["1234", "123", "12"]) propose(node, text);
  acknowledge(node, "C", 5);
  saved(node);
  step(node, { kind: "compact", index: 4, data: "{}", keep: 0 });
  acknowledge(node, "B", 3);
  assert.equal(progressOf(leaderRole(node), "B")?.underWay, 2);
});

test("what is on its way is counted to the character, whatever comes late", () => {
  const node = limited({ window: { entries: 3, characters: 100 } });
  const underWay = (): number | undefined => progressOf(leaderRole(node), "B")?.underWay;
  // The fourth command has to wait.
  for (const text of ["12345", "1234", "123", "12"]) propose(node, text);
  assert.equal(underWay(), 12);
  acknowledge(node, "B", 3);
  assert.equal(underWay(), 9, "one is there, and the fourth was sent");
  acknowledge(node, "B", 2);
  assert.equal(underWay(), 9, "an earlier answer that comes late says nothing new");
  acknowledge(node, "B", 5);
  assert.equal(underWay(), 2);
  acknowledge(node, "B", 6);
  assert.equal(underWay(), 0);
});

test("where the log was cut meanwhile, what is left of it is counted anew", () => {
  const node = limited({ window: { entries: 3, characters: 100 } });
  for (const text of ["12345", "1234", "123", "12"]) propose(node, text);
  acknowledge(node, "C", 6);
  saved(node);
  step(node, { kind: "compact", index: 3, data: "{}", keep: 0 });
  acknowledge(node, "B", 3);
  assert.equal(progressOf(leaderRole(node), "B")?.underWay, 9);
});

test("a heartbeat to a peer whose window is full leaves the rest of the log for later", () => {
  const node = limited({ window: { entries: 1, characters: 100 } });
  proposeMany(node, 3);
  assert.deepEqual(
    appendsTo("B", wake(node, node.nextDeadline)).map(({ entries }) => entries),
    [""],
  );
});

test("a peer whose log is not known yet gets entries with each heartbeat, however small the window", () => {
  const limits = { ...usualLimits, window: { entries: 1, characters: 100 } };
  const node = leader("1 1 1", 2, { limits });
  refuse(node, "B", { prevLogIndex: 3, conflictTerm: null, conflictIndex: 2 });
  const [heartbeat] = appendsTo("B", wake(node, node.nextDeadline));
  assert.deepEqual([heartbeat?.after, heartbeat?.entries], [1, "1 1 2"]);
});

test("after a refusal nothing counts as being on its way", () => {
  const node = limited({ window: { entries: 100, characters: 10 } });
  propose(node, "1234567890");
  refuse(node, "B", { prevLogIndex: 3, conflictTerm: null, conflictIndex: 3 });
  assert.equal(progressOf(leaderRole(node), "B")?.underWay, 0);
  acknowledge(node, "B", 3);
  assert.equal(appendsTo("B", propose(node, "x")).length, 1);
});

test("a leader takes no more commands once too much waits to be committed", () => {
  const node = limited({ uncommittedCharacters: 10 });
  assert.deepEqual(kinds(propose(node, "123456")), ["accept"]);
  assert.deepEqual(propose(node, "12345"), [{ kind: "reject", why: { kind: "busy" } }]);
  assert.deepEqual(kinds(propose(node, "1234")), ["accept"]);
  acknowledge(node, "B", 4);
  saved(node);
  assert.equal(leaderRole(node).uncommitted, 0);
  assert.deepEqual(kinds(propose(node, "12345")), ["accept"]);
});

test("a command that is longer than all that may wait is taken when nothing waits", () => {
  const node = limited({ uncommittedCharacters: 3 });
  assert.deepEqual(kinds(propose(node, "12345")), ["accept"]);
  assert.deepEqual(kinds(propose(node, "1")), ["reject"]);
});

test("entries of earlier terms do not count as waiting", () => {
  const node = limited({ uncommittedCharacters: 10 });
  assert.equal(leaderRole(node).uncommitted, 0);
});

function kinds(effects: ReturnType<typeof propose>): readonly string[] {
  return effects.map(({ kind }) => kind).filter((kind) => kind !== "send" && kind !== "save");
}
