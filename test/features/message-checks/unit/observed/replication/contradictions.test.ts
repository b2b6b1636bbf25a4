import assert from "node:assert/strict";
import { test } from "node:test";
import type { Entry } from "../../../../../../src/raft/index.ts";
import type {
  Call,
  UntimedFact,
  Reply,
  Request,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import type { Panic } from "../../../../../../src/features/message-checks/observed/model/program-faults.ts";
import { findingsIn } from "../facts.ts";
import { findingsOf, replicationRules } from "../replication-rules.ts";

type Facts = readonly UntimedFact[];
type Position = readonly [index: number, term: number];

/** The sentences about a test of three nodes, in which each fact takes 100 ms. */
function sentences(
  steps: readonly Facts[],
  hasFailed = true,
  faults: readonly Panic[] = [],
): readonly string[] {
  const facts: Facts = [
    { kind: "testBegan", name: "Test" },
    ...[0, 1, 2].map((node) => ({ kind: "appeared", node, members: 3 }) as const),
    ...steps.flat(),
    { kind: "testEnded", name: "Test", hasFailed, text: "", complaints: [], faults },
  ];
  const findings = findingsOf((onFact) => {
    for (const [at, fact] of facts.entries()) onFact({ time: 100 * at, ...fact });
  });
  return findings.filter(({ rule }) => replicationRules.includes(rule)).map(({ text }) => text);
}

function call(from: number, to: number, request: Request, reply: Partial<Reply>): Facts {
  const whole: Call = {
    from,
    to,
    method: request.kind,
    request,
    reply: { term: request.term, isGranted: true, ...reply },
    returned: { time: 0, isOk: true },
  };
  const kinds = ["called", "arrived", "answered", "returned"] as const;
  return kinds.map((kind) => ({ kind, call: whole }));
}

function vote(
  from: number,
  to: number,
  term: number,
  last: Position | [],
  reply: Partial<Reply> = {},
) {
  const [lastLogIndex, lastLogTerm] = last;
  return call(from, to, { kind: "RequestVote", term, lastLogIndex, lastLogTerm }, reply);
}

/** `terms` are those of the entries. The command of an entry is its index and its term. */
function append(
  [from, to]: readonly [number, number],
  term: number,
  [prevLogIndex, prevLogTerm]: Position,
  terms: readonly number[],
  { leaderCommit = 0, ...reply }: Partial<Reply> & { leaderCommit?: number } = {},
) {
  const entries = terms.map((each, at): Entry => {
    return { kind: "command", term: each, command: `${prevLogIndex + 1 + at}.${each}` };
  });
  const positions = { prevLogIndex, prevLogTerm, leaderCommit };
  return call(from, to, { kind: "AppendEntries", term, entries, ...positions }, reply);
}

const refused = { isGranted: false };
/** Node 0 leads term 1, and node 1 has taken two entries from it. */
const begin = [
  vote(0, 1, 1, [0, 0]),
  append([0, 1], 1, [0, 0], []),
  append([0, 1], 1, [0, 0], [1, 1]),
];

function times(count: number, step: (round: number) => readonly Facts[]): readonly Facts[] {
  return Array.from({ length: count }, (_, round) => step(round)).flat();
}

test("a vote for a stale log is an error, even if nothing is saved and the test passes", () => {
  assert.deepEqual(sentences([...begin, vote(2, 1, 2, [0, 0])], false), [
    "node 1 votes for node 2, although node 2's log is empty and its own has 2 entries. Perhaps it grants this vote without comparing the logs, or it compares them wrongly",
  ]);
});

test("a vote is not checked if a late heartbeat may have emptied the voter's log", () => {
  const late = append([0, 1], 1, [0, 0], []);
  assert.deepEqual(sentences([...begin, late, vote(2, 1, 2, [0, 0])], false), []);
});

test("if a request for a vote names no entry, the rebuilt logs are compared", () => {
  const steps = [vote(0, 1, 1, []), append([0, 1], 1, [0, 0], [1]), vote(2, 1, 2, [])];
  assert.match(sentences(steps).join(), /RequestVote must carry LastLogIndex and LastLogTerm$/);
});

test("a node may repeat its vote after the candidate has won and sent entries", () => {
  assert.deepEqual(sentences([...begin, vote(0, 1, 1, [0, 0])]), []);
});

test("a follower that says success and then lacks the entries is named, but only if the test fails", () => {
  const steps = [...begin, append([0, 1], 1, [2, 1], [], refused)];
  assert.deepEqual(sentences(steps), [
    "node 1 replies with success to entries 1 to 2 from node 0, but later it refuses PrevLogIndex 2 and PrevLogTerm 1. Perhaps it has not stored entry 2, or it checks the previous entry wrongly",
  ]);
  assert.deepEqual(sentences(steps, false), []);
});

test("a late heartbeat that may have emptied a log is the first suspect for a lost entry", () => {
  const steps = [...begin, append([0, 1], 1, [0, 0], []), vote(1, 2, 2, [0, 0])];
  assert.match(
    sentences(steps).join(),
    /Perhaps a heartbeat has cut its log .*, or it has not stored/,
  );
});

test("a panic at the end of a log that should be longer is blamed on the handler", () => {
  const at = { file: "raft.go", line: 1, name: "apply" };
  const panic = {
    kind: "panic",
    node: 1,
    message: "",
    at,
    callers: [],
    snapshot: 0,
  } as const;
  const beyond = (length: number): Panic => ({
    ...panic,
    isBeforeLog: false,
    missed: undefined,
    length,
  });
  assert.match(sentences(begin, true, [beyond(1)]).join(), /^node 1 .* has not stored entry 2$/);
  assert.deepEqual(sentences(begin, true, [beyond(2)]), []);
});

test("a node that forgets its vote at a restart is not also said to vote as a candidate", () => {
  const restart: Facts = [{ kind: "crashed", node: 1 }];
  const codes = (steps: readonly Facts[]) => findingsIn(steps.flat(), "").map(({ code }) => code);
  const [voted, stands] = [vote(0, 1, 1, [0, 0]), vote(1, 2, 1, [0, 0], refused)];
  assert.deepEqual(codes([voted, stands]), ["candidate-votes-for-itself"]);
  assert.deepEqual(codes([voted, restart, stands]), []);
});

test("a refusal is harmless if the follower then accepts the same position", () => {
  const steps = [append([0, 1], 1, [2, 1], [], refused), append([0, 1], 1, [2, 1], [1])];
  assert.deepEqual(sentences([...begin, ...steps]), []);
});

test("a follower may refuse every heartbeat, and a killed one replies with nothing", () => {
  const first = [vote(0, 1, 1, [0, 0]), append([0, 1], 1, [0, 0], [1])];
  const heartbeats = times(4, () => [append([0, 1], 1, [1, 1], [], refused)]);
  const killed = times(4, () => [append([0, 1], 1, [1, 1], [1], { ...refused, term: 0 })]);
  assert.deepEqual(sentences([...first, ...heartbeats, ...killed]), []);
});

test("a follower that says success only to heartbeats that do not match has not lost its entries", () => {
  const first = [vote(0, 1, 1, [0, 0]), append([0, 1], 1, [1, 1], [])];
  const stored = append([0, 1], 1, [0, 0], [1, 1]);
  const heartbeats = times(4, () => [append([0, 1], 1, [2, 1], [], refused)]);
  assert.deepEqual(sentences([...first, stored, ...heartbeats]), []);
});

test("a repeated request that is saved twice is named, unless the leader holds the command twice", () => {
  const entry = { kind: "command", term: 1, command: "2.1" } as const;
  const placed = { start: 0, startTerm: 0, entries: [{ ...entry, command: "1.1" }, entry, entry] };
  const saved: Facts = [{ kind: "saved", node: 1, state: { numbers: [1, 0], placed } }];
  const repeated = append([0, 1], 1, [1, 1], [1]);
  assert.deepEqual(sentences([...begin, saved, repeated]), [
    "node 1 gets entry 2 again from node 0, and later it has saved a copy as entry 3: it appends entries that its log already has",
  ]);
  const positions = { prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 0 };
  const twice = call(0, 1, { kind: "AppendEntries", term: 1, entries: [entry], ...positions }, {});
  assert.deepEqual(sentences([...begin, saved, twice, repeated]), []);
});

test("the nodes that have applied a command are sorted, and the others are named if there are any", () => {
  const textFor = (...nodes: readonly number[]) => {
    const applied = nodes.map(
      (node) => ({ kind: "applied", node, index: 1, command: "7" }) as const,
    );
    const entry = { kind: "command", term: 1, command: "7" } as const;
    const log = { lastIndex: 1, entryAt: () => entry };
    const findings = findingsIn(applied, "one(7) failed to reach agreement", () => log);
    return findings.find(({ rule }) => rule === "command-is-agreed-on")?.text ?? "";
  };
  assert.match(textFor(2, 0), /, and nodes 0 and 2 applied it, but node 1 did not;/);
  assert.match(textFor(2, 0, 1), /, and all nodes applied it;/);
});

test("a handler that never fills in its reply is named", () => {
  const empty = times(3, () => [append([0, 1], 1, [0, 0], [1], { ...refused, term: 0 })]);
  assert.match(
    sentences([vote(0, 1, 1, [0, 0]), ...empty]).join(),
    /every log matches there, .* fill in the reply/,
  );
});

test("a leader may send the term 0 for an entry that its snapshot has replaced", () => {
  const heartbeat = append([0, 2], 1, [1, 0], [], { ...refused, leaderCommit: 2 });
  const committed = append([0, 1], 1, [2, 1], [], { leaderCommit: 2 });
  assert.deepEqual(sentences([...begin, committed, heartbeat]), []);
});

test("nodes that agree on another index for the empty log are not checked", () => {
  const steps = [vote(0, 1, 1, [0, 0]), append([0, 1], 1, [1, 0], [1]), vote(1, 2, 2, [1, 1])];
  assert.deepEqual(sentences(steps), []);
});

test("a follower that overwrites a conflicting entry and keeps the rest is named", () => {
  const steps = [
    vote(2, 0, 2, [0, 0], refused),
    append([2, 1], 2, [0, 0], [2]),
    vote(1, 0, 3, [2, 1], refused),
  ];
  assert.match(
    sentences([...begin, ...steps]).join(),
    /must remove the conflicting entry and all that follow it$/,
  );
});

test("a new entry with an old term is blamed on Start", () => {
  const steps = [vote(1, 2, 2, [2, 1]), append([1, 2], 2, [0, 0], [1, 1, 1])];
  assert.deepEqual(sentences([...begin, ...steps]), [
    "node 1 leads term 2, but its new entry 3 has the term 1. Perhaps it does not give a new entry its currentTerm, or it has stored an entry that it did not accept",
  ]);
});

test("a leader must have saved what it has committed when it crashes, but not what it has only sent", () => {
  const placed = { start: 0, startTerm: 0, entries: [] };
  const saved: Facts = [{ kind: "saved", node: 0, state: { numbers: [1, 0], placed } }];
  const crashed: Facts = [{ kind: "crashed", node: 0 }];
  const committed = append([0, 1], 1, [2, 1], [], { leaderCommit: 2 });
  assert.deepEqual(sentences([saved, ...begin, crashed]), []);
  assert.match(sentences([saved, ...begin, committed, crashed]).join(), /Start must save/);
});

test("a voter that wants a log both newer and longer is named, unless such a log has got a vote", () => {
  const shorter = [append([0, 2], 1, [0, 0], [1]), vote(2, 0, 2, [1, 1], refused)];
  const newer = [
    ...begin,
    ...shorter,
    append([2, 0], 2, [0, 0], [], refused),
    append([0, 1], 1, [2, 1], [1]),
  ];
  const led = [...newer, append([2, 0], 2, [1, 1], [2])];
  const refusals = [vote(2, 1, 3, [2, 2], refused), vote(2, 1, 4, [2, 2], refused)];
  assert.deepEqual(sentences([...led, ...refusals]), [
    "node 1 refuses its vote to node 2 in term 3, although node 2's log ends with entry 2 of term 2 and its own ends with entry 3 of term 1. The newer last term wins, and the length counts only if the last terms are equal",
  ]);
  assert.deepEqual(sentences([...led, ...refusals, vote(2, 1, 5, [2, 2])]), []);
});

test("a log that is too long after a request with the placeholder is blamed on nextIndex", () => {
  const entries = [{ kind: "command", term: 1, command: "1.1" }] as const;
  const positions = {
    prevLogIndex: 0,
    prevLogTerm: 0,
    leaderCommit: 0,
    hasPlaceholder: true,
  } as const;
  const sent = [
    vote(0, 1, 1, [0, 0]),
    call(0, 1, { kind: "AppendEntries", term: 1, entries, ...positions }, {}),
  ];
  const longer = vote(1, 2, 2, [2, 1]);
  assert.match(
    sentences([...sent, longer]).join(),
    /^node 1 gets the placeholder at index 0 from node 0, .* nextIndex/,
  );
  const harmless: Facts = [{ kind: "applied", node: 1, index: 1, command: "1.1" }];
  assert.match(sentences([...sent, harmless, longer]).join(), /^node 1 .* with LastLogIndex 2/);
});

test("a heartbeat is not blamed for an entry that is applied after a restart, or is of a newer term", () => {
  const applied = (node: number, command: string): Facts => [
    { kind: "applied", node, index: 1, command },
  ];
  const blamed = (...steps: readonly Facts[]) => {
    return findingsIn(steps.flat(), "").some(
      ({ rule }) => rule === "follower-commits-what-matches",
    );
  };
  const stale = [
    vote(1, 2, 1, [0, 0]),
    append([1, 2], 1, [0, 0], [1], refused),
    vote(0, 2, 2, [0, 0]),
    append([0, 2], 2, [0, 0], [2]),
    applied(0, "1.2"),
    append([0, 1], 2, [0, 0], [], { leaderCommit: 1 }),
  ];
  assert.equal(blamed(...stale, applied(1, "1.1")), true);
  assert.equal(blamed(...stale, [{ kind: "crashed", node: 1 }], applied(1, "1.1")), false);
  assert.equal(blamed(...stale, append([2, 1], 3, [0, 0], [3]), applied(1, "1.3")), false);
});

test("an applied entry that a restart has lost is named, even if the replies cannot be read", () => {
  const taken = [vote(0, 1, 1, [0, 0]), append([0, 1], 1, [0, 0], [1], { isGranted: undefined })];
  const applied: Facts = [{ kind: "applied", node: 1, index: 1, command: "1.1" }];
  const crashed: Facts = [
    { kind: "saved", node: 1, state: { numbers: [1, 0] } },
    { kind: "crashed", node: 1 },
  ];
  const stands = vote(1, 2, 2, [0, 0], refused);
  assert.match(
    sentences([...taken, applied, crashed, stands]).join(),
    /^node 1 had applied entry 1 .* does not save its log/,
  );
  assert.deepEqual(sentences([...taken, crashed, stands]), []);
});

test("a request is quoted as it was sent, with the entry that it means if the program counts from 0", () => {
  const entries = [{ kind: "command", term: 1, command: "3.1" }] as const;
  const positions = { prevLogIndex: 2, prevLogTerm: 0, leaderCommit: 0 };
  const sent = { prevLogIndex: 1, prevLogTerm: -1 };
  const wrong = call(
    0,
    1,
    { kind: "AppendEntries", term: 1, entries, ...positions, sent },
    refused,
  );
  assert.deepEqual(sentences([...begin, wrong]), [
    "node 0 sends AppendEntries in term 1 with PrevLogIndex 1 (entry 2) and PrevLogTerm -1, but that entry is of term 1",
  ]);
});
