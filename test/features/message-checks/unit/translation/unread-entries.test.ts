import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finding } from "../../../../../src/rules/index.ts";
import {
  Conventions,
  noCorrections,
  ObservedChecker,
  type Call,
  type UntimedFact,
} from "../../../../../src/features/message-checks/index.ts";
import { ObservedCluster } from "../../../../../src/features/message-checks/observed/model/observed-cluster.ts";
import type { Fields } from "../../../../../src/features/message-checks/translation/field-lookup.ts";

type Exchange = readonly [method: string, request: Fields, reply?: Fields, from?: number];

/** Node 0 wins term 1. Then come these calls to node 1, and the test fails. */
function checked(...exchanges: readonly Exchange[]) {
  const conventions = new Conventions(noCorrections);
  const findings: Finding[] = [];
  const checker = new ObservedChecker(
    (finding) => findings.push(finding),
    () => undefined,
  );
  const facts: UntimedFact[] = [
    { kind: "testBegan", name: "TestAgree" },
    ...[0, 1, 2].map((node) => ({ kind: "appeared", node, members: 3 }) as const),
  ];
  const all: readonly Exchange[] = [vote(0, 1), ...exchanges];
  for (const [method, values, reply = { Term: 1, Success: true }, from = 0] of all) {
    const route = { from, to: 1, method };
    const read = conventions.request(route, values, method) ?? assert.fail(method);
    const call: Call = { ...route, request: read.request, returned: { time: 0, isOk: true } };
    call.reply = conventions.reply(call, read, reply);
    facts.push(...conventions.takeUpdates());
    for (const kind of ["called", "arrived", "answered", "returned"] as const)
      facts.push({ kind, call });
  }
  facts.push({ kind: "testEnded", name: "TestAgree", hasFailed: true, text: "", complaints: [] });
  for (const [time, fact] of facts.entries()) {
    checker.take({ time, ...fact }, { seq: time, time, node: null, kind: "testBegan", name: "" });
  }
  const { unjudged } = checker.coverage;
  return {
    rules: findings.map(({ rule }) => rule),
    whyUnchecked: unjudged.find(({ rules }) => rules.includes("quorum-holds-committed"))?.text,
    missing: conventions.missing,
  };
}

function vote(from: number, Term: number): Exchange {
  const request = { Term, LastLogIndex: 0, LastLogTerm: 0 };
  return ["RequestVote", request, { Term, VoteGranted: true }, from];
}

/** The leader has committed all entries up to `last`, and sends what follows them. */
function append(last: number, fields: Fields, method = "AppendEntries"): Exchange {
  const position = { PrevLogIndex: last, PrevLogTerm: Math.min(last, 1), LeaderCommit: last };
  return [method, { Term: 1, ...position, ...fields }];
}

const entry = { Term: 1, Command: 7 };
const commitsUnsent = append(2, { Entries: [] });

function snapshot(fields: Fields): readonly Exchange[] {
  const request = { Term: 1, LastIncludedIndex: 1, LastIncludedTerm: 1, Data: "9 bytes" };
  return [
    append(0, { Entries: [entry] }),
    ["InstallSnapshot", { ...request, ...fields }, { Term: 1 }],
    commitsUnsent,
  ];
}

const packed: Readonly<Record<string, readonly [empty: Fields, full: Fields, method?: string]>> = {
  bytes: [{ Entries: "0 bytes" }, { Entries: "40 bytes" }],
  "bytes under another name": [{ Payload: "12 bytes" }, { Payload: "40 bytes" }],
  "bytes in a heartbeat": [{ Batch: "0 bytes" }, { Batch: "40 bytes" }, "Heartbeat"],
  "bytes beside an empty list": [
    { Entries: [], Zipped: "0 bytes" },
    { Entries: [], Zipped: "40 bytes" },
  ],
  "a text": [{ Json: "" }, { Json: JSON.stringify([entry]) }],
};

for (const [form, [empty, full, method]] of Object.entries(packed)) {
  test(`a leader may commit entries that have travelled as ${form}`, () => {
    const { rules, whyUnchecked, missing } = checked(
      append(0, empty, method),
      append(0, full, method),
      append(1, empty, method),
    );
    assert.deepEqual([rules, missing], [[], []]);
    const field = Object.keys(full).at(-1);
    assert.equal(
      whyUnchecked,
      `The field ${field} of ${method ?? "AppendEntries"} may carry entries, and Raft Lab cannot read them there.`,
    );
  });
}

test("a leader may commit the entries that it has sent with a snapshot", () => {
  for (const Tail of [[entry], "40 bytes"]) {
    const { rules, whyUnchecked } = checked(...snapshot({ Tail }));
    assert.deepEqual(rules, []);
    assert.match(whyUnchecked ?? "", /^The field Tail of InstallSnapshot may carry entries/);
  }
  assert.deepEqual(checked(...snapshot({ Log: { Start: 1, List: [entry] } })).rules, []);
});

test("an early commit is still found if no field can have hidden an entry", () => {
  for (const exchanges of [
    snapshot({}),
    snapshot({ Tail: [] }),
    [append(0, { Entries: [entry], Trace: "a1", Matches: [0, 0, 0] }), commitsUnsent],
    [append(0, { Entries: [entry], Zipped: "0 bytes" }), commitsUnsent],
  ]) {
    const { rules, whyUnchecked } = checked(...exchanges);
    assert(rules.includes("quorum-holds-committed"), JSON.stringify(exchanges));
    assert.equal(whyUnchecked, undefined);
  }
});

test("the rules about votes are checked although the entries are not read", () => {
  const { rules } = checked(append(0, { Entries: "40 bytes" }), vote(0, 2), vote(2, 2));
  assert.deepEqual(rules, ["one-vote-per-term"]);
});

test("a snapshot whose index is unknown does not count as an empty one", () => {
  const { rules, whyUnchecked } = checked(
    append(0, { Entries: [entry] }),
    ["InstallSnapshot", { Term: 1, Data: "9 bytes" }, { Term: 1 }],
    commitsUnsent,
  );
  assert(!rules.includes("quorum-holds-committed"), rules.join());
  assert.match(whyUnchecked ?? "", /at which index some snapshots of InstallSnapshot end/);
});

test("after unread entries, a log is unknown until its node saves it", () => {
  const log = { lastIndex: 0, entryAt: () => undefined };
  const cluster = new ObservedCluster(() => log);
  assert.equal(cluster.logOf(1), log);
  const unread = { lastIncludedIndex: 1, lastIncludedTerm: 1, unreadField: "Tail" };
  const request = { kind: "InstallSnapshot", term: 1, ...unread } as const;
  cluster.note({ kind: "called", time: 0, call: { from: 0, to: 1, method: "Install", request } });
  assert.equal(cluster.logOf(1), undefined);
  const placed = { start: 0, startTerm: 0, entries: [] };
  cluster.note({ kind: "saved", time: 1, node: 1, state: { numbers: [], placed } });
  assert.equal(cluster.logOf(1), log);
});
