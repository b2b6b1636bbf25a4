import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  UntimedFact,
  NodeNumber,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { answeredCall, findingsIn, heartbeat, vote } from "../facts.ts";
import { append, applied, install } from "../timeline.ts";

function said(facts: readonly UntimedFact[], complaint?: string): readonly string[] {
  return findingsIn(facts, complaint).map(({ text }) => text);
}

/** The receiver has saved a log with one entry of term 1. */
function savedEntry(node: NodeNumber): UntimedFact {
  const placed = { start: 0, startTerm: 0, entries: [{ kind: "noOp", term: 1 } as const] };
  return { kind: "saved", node, state: { numbers: [1, -1], placed } };
}

test("if no node leads in the end, a vote that was refused without a reason is named", () => {
  assert.deepEqual(said([...vote(0, 1, 2), ...vote(0, 1, 3)]), [
    "node 1 refuses its vote to node 0 in term 3, although it has not voted in this term, and its own log is not newer. Perhaps it refuses a log that is equal to its own, or it treats the initial value of votedFor as a vote",
  ]);
});

test("a refusal has a reason if the node has voted, stands itself, knows a newer term or has a newer log", () => {
  assert.deepEqual(said([...vote(2, 1, 3, true), ...vote(0, 1, 3)]), []);
  assert.deepEqual(said([...vote(0, 1, 3), ...vote(1, 2, 3, true)]), []);
  assert.deepEqual(said(vote(0, 1, 3, false, 4)), []);
  assert.deepEqual(said([savedEntry(1), ...vote(0, 1, 3)]), []);
});

test("a refusal is not named if the node votes later, a leader follows, or the node was killed", () => {
  assert.deepEqual(said([...vote(0, 1, 3), ...vote(0, 1, 4, true)]), []);
  const elected = [...vote(0, 1, 3), ...vote(0, 2, 3, true), ...heartbeat(0, 1, 3)];
  assert.deepEqual(said(elected), []);
  assert.deepEqual(said(vote(0, 1, 3, false, 0)), []);
});

test("a refusal is not named if the test failed for another reason", () => {
  assert.deepEqual(said(vote(0, 1, 3), "config.go:90: too slow"), []);
});

test("if most elections were split, the election timeouts are named", () => {
  const split = (term: number) => [
    ...vote(0, 1, term),
    ...vote(1, 0, term),
    ...vote(0, 2, term, true),
  ];
  const terms = [3, 4, 5, 6];
  assert.match(
    said(terms.flatMap(split)).join(),
    /^in 4 of the last 4 terms, several nodes asked for votes/,
  );
  assert.deepEqual(said([3, 4, 5].flatMap(split)), []);
  const single = [7, 8, 9, 10].flatMap((term) => vote(0, 1, term, true));
  assert.deepEqual(said([...terms.flatMap(split), ...single]), []);
  assert.deepEqual(said([...terms.flatMap(split), ...heartbeat(0, 1, 6)]), []);
});

test("if the tester complains about a command or about too many RPCs, a hint says what happened", () => {
  const led = [...vote(0, 1, 1, true), ...heartbeat(0, 1, 1), ...heartbeat(0, 2, 1)];
  assert.deepEqual(said(led, "config.go:594: one(101) failed to reach agreement"), [
    "as far as the messages show, no log holds the command 101; the last leader was node 0, in term 1",
  ]);
  assert.deepEqual(said(led, "test_test.go:640: too many RPCs (90) for 1 second of idleness"), [
    "node 0 sent the most messages: 2 calls of AppendEntries, 2 of them without entries; the tester also counts a node's calls to itself, which are not recorded",
  ]);
});

test("a voter's log is not taken to be empty if it is unknown, or only not saved", () => {
  assert.deepEqual(said([...answeredCall(2, 1, install(1, 9), true), ...vote(0, 1, 3)]), []);
  const placed = { start: 0, startTerm: 0, entries: [] };
  const savedEmpty = { kind: "saved", node: 1, state: { numbers: [1, -1], placed } } as const;
  const facts = [savedEmpty, ...answeredCall(2, 1, append(1, 0, 1), true), ...vote(0, 1, 3)];
  assert.doesNotMatch(said(facts).join(), /refuses its vote/);
});

test("the last leader is that of the newest term, even if an old one sends later", () => {
  const facts = [...heartbeat(0, 1, 1), ...heartbeat(1, 2, 2), ...heartbeat(0, 0, 1)];
  const texts = said(facts, "config.go:594: one(101) failed to reach agreement");
  assert.match(texts.join(), /the last leader was node 1, in term 2/);
});

test("a command that an earlier Start has submitted, too, does not make Start wrong", () => {
  const start = (index: number) =>
    ({ kind: "started", node: 0, command: "101", index, term: 1, isLeader: true }) as const;
  const blames = (indexes: readonly number[]) => {
    const facts = [start(2), start(3), ...indexes.map((index) => applied(0, index, "101"))];
    return said(facts, "one(101) failed to reach agreement").join().includes("returns index");
  };
  assert.deepEqual([blames([1, 2, 3]), blames([1, 2]), blames([3, 4])], [false, true, true]);
});
