import assert from "node:assert/strict";
import { test } from "node:test";
import {
  ObservedChecker,
  type Call,
  type Happened,
  type NodeNumber,
  type Request,
} from "../../../../src/rules/observed/index.ts";
import { complaintsIn } from "../../../../src/sources/go-tests/tester-output.ts";

const noLeader = "config.go:127: expected one leader, got none";

/** What the rules say about these facts of a test with three nodes that fails with this complaint. */
function said(facts: readonly Happened[], complaint = noLeader): readonly string[] {
  const texts: string[] = [];
  const rules = new ObservedChecker(
    ({ text }) => texts.push(text),
    () => undefined,
  );
  const all: readonly Happened[] = [
    { kind: "testBegan", name: "TestReElection3A" },
    ...[0, 1, 2].map((node) => ({ kind: "appeared", node, members: 3 }) as const),
    ...facts,
    {
      kind: "testEnded",
      name: "TestReElection3A",
      hasFailed: true,
      text: complaint,
      complaints: complaintsIn(complaint),
    },
  ];
  for (const [seq, fact] of all.entries()) {
    const event = { seq, time: seq, node: null, kind: "testBegan", name: "" } as const;
    rules.take({ time: seq, ...fact }, event);
  }
  return texts;
}

function answer(
  from: NodeNumber,
  to: NodeNumber,
  request: Request,
  isGranted: boolean,
  term = request.term,
): readonly Happened[] {
  const method = request.kind;
  const reply = { term, isGranted };
  const returned = { time: 0, isOk: true };
  const call: Call = { from, to, method, request, reply, returned };
  return (["called", "arrived", "answered", "returned"] as const).map((kind) => ({ kind, call }));
}

function vote(from: NodeNumber, to: NodeNumber, term: number, isGranted = false, told = term) {
  const request = { kind: "RequestVote", term, lastLogIndex: 0, lastLogTerm: 0 } as const;
  return answer(from, to, request, isGranted, told);
}

function heartbeat(from: NodeNumber, to: NodeNumber, term: number) {
  const places = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
  return answer(from, to, { kind: "AppendEntries", term, entries: [], ...places }, true);
}

/** The receiver has saved a log with one entry of term 1. */
function savedEntry(node: NodeNumber): Happened {
  const placed = { start: 0, startTerm: 0, entries: [{ kind: "noOp", term: 1 } as const] };
  return { kind: "saved", node, state: { numbers: [1, -1], placed } };
}

test("if no node leads in the end, a vote that was refused without a reason is named", () => {
  assert.deepEqual(said([...vote(0, 1, 2), ...vote(0, 1, 3)]), [
    "node 1 refuses its vote to node 0 in term 3, but it has not voted in this term, and its own log is not newer",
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
