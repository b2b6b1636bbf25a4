import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finding } from "../../../../../../src/rules/index.ts";
import {
  firstCause,
  ObservedChecker,
  type Call,
  type UntimedFact,
  type Panic,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { append, digest, exchange, requestVote } from "../timeline.ts";

type Steps = readonly UntimedFact[];

/** Node 0 calls node 1. `sent` ends with the reply, and `returned` hands it to node 0. */
function call(request: Call["request"], isGranted: boolean | null) {
  const made: Call = { from: 0, to: 1, method: "AppendEntries", request };
  made.returned = { time: 0, isOk: isGranted !== null };
  if (isGranted !== null) made.reply = { term: request.term, isGranted };
  const kinds =
    isGranted === null ? (["called"] as const) : (["called", "arrived", "answered"] as const);
  const sent: Steps = kinds.map((kind) => ({ kind, call: made }));
  const returned: Steps = [{ kind: "returned", call: made }];
  return { sent, returned };
}

/** Requests of term 3 with the entries after each of these indexes, up to entry 20. All are lost. */
function lost(...indexes: readonly number[]): Steps {
  return indexes.flatMap((index) => {
    const { sent, returned } = call(append(3, index, 20 - index), null);
    return [...sent, ...returned];
  });
}

const success = call(append(1, 0, 5), true);
const refusal = call(append(1, 0, 1), false);
const steady = lost(10, 10, 10, 10);

/** All findings in a test in which node 0 has these requests of term 1 on their way, and 3 entries at the end. */
function allFound(steps: readonly Steps[], faults: readonly Panic[] = []): readonly Finding[] {
  const findings: Finding[] = [];
  const log = { lastIndex: 3, entryAt: () => undefined };
  const rules = new ObservedChecker(
    (finding) => findings.push(finding),
    () => log,
  );
  const hasFailed = faults.length > 0;
  const facts: Steps = [
    { kind: "testBegan", name: "TestLate" },
    ...[0, 1, 2].map((node) => ({ kind: "appeared", node, members: 3 }) as const),
    ...[success.sent, refusal.sent, ...steps].flat(),
    { kind: "testEnded", name: "TestLate", hasFailed, text: "", complaints: [], faults },
  ];
  for (const [seq, fact] of facts.entries()) {
    rules.take({ time: seq, ...fact }, { seq, time: seq, node: null, kind: "testBegan", name: "" });
  }
  return findings;
}

function said(...steps: readonly Steps[]): string {
  return allFound(steps)
    .filter(({ rule }) => rule === "old-replies-are-dropped")
    .map(({ certainty, text }) => `${certainty}: ${text}`)
    .join("\n");
}

test("a leader whose nextIndex jumps to the end of an old success has acted on it", () => {
  assert.match(
    said(steady, success.returned, lost(5)),
    /^proved: node 0 leads term 3 and gets the reply of node 1 to its AppendEntries of term 1, .* from 10 to 5: it acts on a late reply\./,
  );
  assert.equal(said(steady, success.returned, lost(10, 10)), "");
});

test("a leader that only raises nextIndex is seen after an old refusal has lowered it", () => {
  assert.match(said(steady, refusal.returned, lost(2), success.returned, lost(5)), /from 2 to 5/);
  // The refusal itself may have named this index.
  assert.equal(said(steady, refusal.returned, success.returned, lost(5)), "");
});

test("a reply of the present term explains any nextIndex", () => {
  const { sent, returned } = call(append(3, 10, 10), false);
  assert.equal(said(steady, sent, returned, success.returned, lost(5)), "");
});

test("nextIndex is no evidence unless it has stayed in place while calls failed", () => {
  assert.equal(said(lost(10, 10), success.returned, lost(5)), "");
  assert.equal(said(steady, lost(8), success.returned, lost(5)), "");
});

test("a step back by one, a request that is sent again, and a snapshot are no jumps", () => {
  assert.equal(said(lost(6, 6, 6, 6), success.returned, lost(5)), "");
  assert.equal(said(lost(5, 5, 5, 5), refusal.returned, lost(2), success.returned, lost(5)), "");
  const snapshot = { kind: "snapshotTaken", node: 0, index: 5, snapshot: digest(5) } as const;
  const after = call(append(3, 5, 15, 5), null).sent;
  assert.match(said(lost(2, 2, 2, 2), success.returned, after), /jumps/);
  assert.doesNotMatch(said(lost(2, 2, 2, 2), [snapshot], success.returned, after), /jumps/);
});

test("a commit for which only an old success makes the majority is blamed on that success", () => {
  const commit = call(append(3, 0, 20, 4), null).sent;
  assert.match(said(lost(0), success.returned, commit), /commits entry 4, which only 1 node of 3/);
  assert.equal(said(lost(0), commit), "");
  assert.equal(said(call(append(3, 0, 20), true).sent, success.returned, commit), "");
});

test("a panic on the index of an old success is explained by that success", () => {
  const at = { name: "send", file: "raft.go", line: 9 };
  const causeOf = (message: string) => {
    const location = { at, callers: [], snapshot: 0, isBeforeLog: false, missed: undefined };
    const panic = { kind: "panic", node: 0, message, ...location } as const;
    const findings = allFound([lost(3), success.returned], [panic]);
    const own = findings.filter(({ rule }) => /^(?:no-panic|old-replies)/.test(rule ?? ""));
    const { rule, certainty } = firstCause(own, new Map()) ?? {};
    return `${rule} ${certainty}`;
  };
  assert.equal(causeOf("index out of range [5] with length 4"), "old-replies-are-dropped likely");
  assert.equal(causeOf("index out of range [-1]"), "no-panic proved");
});

const short = call(append(1, 0, 3), true);
const emptySuccess = call(append(1, 0, 0), true);
const upToFive = call(append(3, 2, 3), null);
const unreturned = call(append(3, 10, 10), null).sent;
const commitOfFour = call(append(3, 0, 20, 4), null).sent;
const oldEntries = (commit: number) => call({ ...append(1, 0, 5, commit), term: 3 }, null).sent;

/** Node 2 names a last entry that it cannot have. */
const contradiction = [requestVote(1), requestVote(2, 7, 1)].flatMap((request) =>
  exchange(0, [2, 1], request, null),
);

const excused: readonly (readonly [string, readonly Steps[]])[] = [
  [
    "a heartbeat does not show nextIndex",
    [steady, success.returned, call(append(3, 5, 0), null).sent],
  ],
  [
    "a request may go on where the last one ended",
    [lost(2, 2, 2, 2), upToFive.sent, success.returned, lost(5)],
  ],
  [
    "a reply that has not lowered nextIndex may raise it",
    [lost(2, 2, 2, 2), refusal.returned, success.returned, lost(5)],
  ],
  [
    "a second reply may raise nextIndex after the first has lowered it",
    [steady, refusal.returned, lost(2), refusal.returned, success.returned, lost(5)],
  ],
  [
    "a leader may go back to the beginning after a reply that it does not believe",
    [steady, emptySuccess.returned, lost(0)],
  ],
  [
    "requests that have not failed do not show that only replies move nextIndex",
    [unreturned, unreturned, unreturned, unreturned, success.returned, lost(5)],
  ],
  [
    "a success of the present term is not old",
    [steady, call(append(3, 0, 5), true).returned, lost(5)],
  ],
  ["an old refusal is no success", [steady, call(append(1, 0, 5), false).returned, lost(5)]],
  [
    "an old success that makes no majority does not explain a commit",
    [[{ kind: "appeared", node: 4, members: 5 }], lost(0), success.returned, commitOfFour],
  ],
  [
    "an old success for fewer entries does not explain a commit",
    [lost(0), short.returned, commitOfFour],
  ],
  [
    "another follower's success makes the majority without the old one",
    [
      lost(0),
      exchange(0, [0, 2], append(3, 0, 20), { isGranted: true }),
      success.returned,
      commitOfFour,
    ],
  ],
  [
    "an entry of an earlier term may have been committed before",
    [oldEntries(0), success.returned, oldEntries(4)],
  ],
  [
    "a commit is not checked once a node has contradicted its log",
    [contradiction, lost(0), success.returned, commitOfFour],
  ],
];

for (const [name, steps] of excused) test(name, () => assert.equal(said(...steps), ""));

test("a snapshot does not explain a jump to an entry that is not committed", () => {
  const snapshot = { kind: "snapshotTaken", node: 0, index: 2, snapshot: digest(2) } as const;
  assert.match(said(lost(2, 2, 2, 2), [snapshot], success.returned, lost(5)), /from 2 to 5/);
});

/** Each fact takes a millisecond. */
const halfASecond: Steps = Array.from({ length: 500 }, () => ({
  kind: "clientAnswered",
  answer: { kind: "notLeader", leaderId: null },
  node: 2,
  id: 0,
}));

const panics = [
  ["a panic of an unknown node may be the leader's", undefined, 5, [success.returned], true],
  ["a panic of another node is not the leader's", 1, 5, [success.returned], false],
  [
    "a panic long after an old success has another cause",
    0,
    5,
    [success.returned, halfASecond],
    false,
  ],
  ["an old success within the leader's log explains no panic", 0, 3, [short.returned], false],
] as const;

for (const [name, node, index, steps, isBlamed] of panics) {
  test(name, () => {
    const at = { name: "send", file: "raft.go", line: 9 };
    const location = { at, callers: [], snapshot: 0, isBeforeLog: false, missed: undefined };
    const panic = {
      kind: "panic",
      node,
      message: `index out of range [${index}]`,
      ...location,
    } as const;
    const rules = allFound([lost(3), ...steps], [panic]).map(({ rule }) => rule);
    assert.equal(rules.includes("old-replies-are-dropped"), isBlamed);
  });
}
