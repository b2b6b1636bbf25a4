import assert from "node:assert/strict";
import { describe, test } from "node:test";
import type { Entry } from "../../../../../../src/raft/index.ts";
import type { Finding } from "../../../../../../src/rules/index.ts";
import {
  firstCause,
  ObservedChecker,
  type Panic,
  type Request,
  type UntimedFact,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { answeredCall, vote } from "../facts.ts";
import { append, applied, install, restored, snapshotted } from "../timeline.ts";

interface Values {
  readonly role?: "follower" | "candidate" | "leader";
  readonly currentTerm?: number;
  readonly votedFor?: string;
  readonly commitIndex?: number;
  readonly lastApplied?: number;
  readonly nextIndex?: readonly number[];
  readonly matchIndex?: readonly number[];
  readonly indexShift?: number | undefined;
}

/** A node changes these variables, and keeps the others. */
type Step =
  | UntimedFact
  | readonly UntimedFact[]
  | { readonly set: number; readonly values: Values };

const set = (node: number, values: Values): Step => ({ set: node, values });

const fresh = {
  role: "follower",
  currentTerm: 0,
  votedFor: "-1",
  commitIndex: 0,
  lastApplied: 0,
  nextIndex: [1, 1, 1],
  matchIndex: [0, 0, 0],
  indexShift: 0,
} as const;

interface Ending {
  /** The values with which each node begins. */
  readonly first?: Values;
  readonly waitsInVain?: true;
  readonly panic?: string;
}

/** The findings in a test with three nodes. A fact takes a millisecond, and the test ends two seconds later. */
function findingsIn(steps: readonly Step[], { first, waitsInVain, panic }: Ending = {}) {
  const findings: Finding[] = [];
  const logs = new Map<number, readonly Entry[]>();
  const rules = new ObservedChecker(
    (finding) => findings.push(finding),
    (node) => {
      const log = logs.get(node);
      return log && { lastIndex: log.length, entryAt: (index) => log[index - 1] };
    },
  );
  const nodes = new Map<number, Values>();
  let seq = 0;
  const take = (fact: UntimedFact, time = seq) => {
    if (fact.kind === "saved") logs.set(fact.node, fact.state.placed?.entries ?? []);
    rules.take({ time, ...fact }, { seq: seq++, time, node: null, kind: "testBegan", name: "" });
  };
  const read = (node: number, values: Values) => {
    nodes.set(node, { ...fresh, ...first, ...nodes.get(node), ...values });
    const { indexShift, ...own } = nodes.get(node) ?? {};
    const named = Object.entries(own).map(([name, value]) => [name, { name, value }]);
    take({ kind: "variablesRead", node, variables: { ...Object.fromEntries(named), indexShift } });
  };
  take({ kind: "testBegan", name: "Test" });
  for (const node of [0, 1, 2]) {
    take({ kind: "appeared", node, members: 3 });
    read(node, {});
  }
  for (const step of steps) {
    if ("set" in step) read(step.set, step.values);
    else for (const fact of [step].flat()) take(fact);
  }
  const complaints = waitsInVain ? ([{ kind: "noAgreement", command: null }] as const) : [];
  const faults = panic === undefined ? [] : [panicWith(panic)];
  const hasFailed = complaints.length + faults.length > 0;
  take({ kind: "testEnded", name: "Test", hasFailed, text: "", complaints, faults }, seq + 2000);
  return findings;
}

function panicWith(message: string): Panic {
  const at = { file: "raft.go", line: 1, name: "send" };
  const log = { snapshot: 0, isBeforeLog: false, missed: undefined };
  return { kind: "panic", node: 0, message, at, callers: [], ...log };
}

type Case = readonly [name: string, steps: readonly Step[], said: RegExp | null, ending?: Ending];

function testRule(rule: Finding["rule"], certainty: Finding["certainty"], cases: readonly Case[]) {
  describe(`${rule}`, () => {
    for (const [name, steps, said, ending] of cases) {
      test(name, () => {
        const found = findingsIn(steps, ending).filter((each) => each.rule === rule);
        assert.match(found.map(({ text }) => text).join("\n"), said ?? /^$/);
        assert.deepEqual(
          found.map((each) => [each.certainty, (each.parts?.fact.length ?? Infinity) <= 140]),
          said === null ? [] : [[certainty, true]],
        );
      });
    }
  });
}

/** The node saves a log whose entries have these terms. */
function saved(node: number, ...terms: readonly number[]): UntimedFact {
  const entries = terms.map((term, at): Entry => ({
    kind: "command",
    term,
    command: `${101 + at}`,
  }));
  const placed = { start: 0, startTerm: 0, entries };
  return { kind: "saved", node, state: { numbers: [1, 0], placed } };
}

const send = (to: number, request: Request, isGranted = true) =>
  answeredCall(0, to, request, isGranted);
const restart = (node: number): Step => [
  { kind: "crashed", node },
  { kind: "appeared", node, members: 3 },
];

function asks(term: number, isGranted = true): readonly Step[] {
  return [set(0, { role: "candidate", currentTerm: term }), vote(0, 1, term, isGranted)];
}

/** Node 0 wins the term, and both others hear from it. */
function leads(term: number): readonly Step[] {
  const followers = [1, 2].flatMap((node) => {
    return [send(node, append(term)), set(node, { currentTerm: term })];
  });
  return [...asks(term), set(0, { role: "leader" }), ...followers];
}

testRule("term-never-falls", "proved", [
  [
    "a node that goes on in a lower term is wrong",
    [...asks(3), set(0, { currentTerm: 2 }), vote(1, 0, 2)],
    /^node 0 lowers its currentTerm from 3 to 2\./,
  ],
  ["Kill may reset the term", [...asks(3), set(0, { currentTerm: 0 })], null],
  [
    "a node may take back a term that it has not named",
    [...asks(3), set(0, { currentTerm: 4 }), set(0, { currentTerm: 3 }), vote(1, 0, 3)],
    null,
  ],
  [
    "a restart is the subject of another rule",
    [...asks(3), restart(0), set(0, { currentTerm: 0 }), vote(1, 0, 2)],
    null,
  ],
  [
    "a variable that no request has carried is not the term",
    [set(0, { currentTerm: 2 }), vote(0, 1, 3), set(0, { currentTerm: 1 }), vote(0, 1, 4)],
    null,
  ],
]);

testRule("leader-elected-by-quorum", "proved", [
  [
    "a candidate that takes the lead without votes is wrong, even if it sends nothing",
    [...asks(1, false), set(0, { role: "leader" })],
    /^node 0 leads term 1 with 1 vote, its own included/,
  ],
  [
    "it is reported once if its request shows it, too",
    [...asks(1, false), set(0, { role: "leader" }), send(1, append(1))],
    /^node 0 leads term 1 with 1 vote/,
  ],
  [
    "a leader may take over a newer term a moment before it steps down",
    [...leads(1), set(0, { currentTerm: 2 }), set(0, { role: "follower" })],
    null,
  ],
]);

const ofElection = (finding: Finding) => finding.rule === "leader-elected-by-quorum";

test("a leader that keeps its role in a newer term is a hint if the test fails, and wrong once it sends", () => {
  const stays = [...leads(1), set(0, { currentTerm: 2 })];
  const hint = findingsIn(stays, { waitsInVain: true }).find(ofElection);
  assert.match(hint?.text ?? "", /^node 0 adopts term 2 and stays leader/);
  const error = findingsIn([...stays, send(1, append(2))]).find(ofElection);
  assert.deepEqual(
    [hint, error].map((each) => `${each?.certainty} ${each?.clues?.[0]?.kind}`),
    ["likely write", "proved write"],
  );
  assert(!findingsIn(stays).some(ofElection));
  assert(
    !findingsIn([...stays, set(0, { role: "follower" })], { waitsInVain: true }).some(ofElection),
  );
});

testRule("vote-is-kept", "likely", [
  [
    "a vote that is cleared within its term is a hint",
    [...leads(1), set(1, { votedFor: "0" }), set(1, { votedFor: "-1" })],
    /^node 1 sets votedFor from 0 back to -1, although it stays in term 1\./,
  ],
  [
    "a newer term clears the vote",
    [...leads(1), set(1, { votedFor: "0" }), set(1, { votedFor: "-1", currentTerm: 2 })],
    null,
  ],
  [
    "a node may keep its leader in votedFor",
    [...leads(1), set(1, { votedFor: "2" }), set(1, { votedFor: "0" })],
    null,
  ],
]);

const matches = (index: number) => set(0, { matchIndex: [9, index, 0] });
const copies = (index: number) => [send(1, append(1, index - 1, 1)), matches(index)];

testRule("match-index-is-acknowledged", "proved", [
  [
    "a value beyond the follower's success is wrong",
    [...leads(1), send(1, append(1, 0, 1)), matches(3)],
    /^node 0 leads term 1 with matchIndex 3 for node 1, which has acknowledged only up to entry 1 /,
  ],
  [
    "one too many is wrong in a program that otherwise names the entry itself",
    [...leads(1), ...[1, 2, 3, 4].flatMap(copies), send(1, append(1, 4, 0)), matches(5)],
    /matchIndex 5 for node 1, which has acknowledged only up to entry 4 /,
  ],
  [
    "a success of an earlier term is named as the cause",
    [...leads(1), ...leads(2), send(1, append(1, 0, 3)), matches(3)],
    /: it acts on the reply to its AppendEntries of term 1\./,
  ],
  [
    "a value that stays from an earlier term is wrong",
    [...leads(1), ...[1, 2, 3].flatMap(copies), ...leads(2), set(0, { lastApplied: 0 })],
    /^node 0 leads term 2 with matchIndex 3 for node 1, which has acknowledged no entry/,
  ],
  [
    "a leader may reset the value as late as its first request",
    [
      ...leads(1),
      ...[1, 2, 3].flatMap(copies),
      ...asks(2),
      set(0, { role: "leader" }),
      send(1, append(2)),
      matches(0),
    ],
    null,
  ],
  [
    "a program may keep the entry after the acknowledged one",
    [
      ...leads(1),
      ...[1, 2, 3, 4].flatMap((each) => [send(1, append(1, each - 1, 1)), matches(each + 1)]),
    ],
    null,
  ],
  ["a snapshot is acknowledged, too", [...leads(1), send(1, install(1, 9)), matches(9)], null],
  [
    "a refusal may show that two logs match",
    [saved(0, 1, 1, 1), saved(1, 1, 1, 1), ...leads(2), send(1, append(2, 5), false), matches(3)],
    null,
  ],
  [
    "nothing is checked while it is open how the program counts",
    [...leads(1), matches(3)],
    null,
    { first: { indexShift: undefined } },
  ],
]);

testRule("quorum-holds-committed", "proved", [
  [
    "a leader that commits alone is wrong, even if it never says so",
    [...leads(1), set(0, { commitIndex: 1 })],
    /^node 0 leads term 1 and raises commitIndex to 1, but only 1 node of 3 is known to hold/,
  ],
  [
    "it is reported once if its request shows it, too",
    [...leads(1), set(0, { commitIndex: 1 }), send(1, append(1, 0, 1, 1))],
    /^node 0 says that entry 1 is committed/,
  ],
  ["one success of two is enough", [...leads(1), ...copies(1), set(0, { commitIndex: 1 })], null],
  [
    "a commitIndex that begins at 1 names the next entry",
    [...leads(1), ...copies(1), set(0, { commitIndex: 2 })],
    null,
    { first: { commitIndex: 1 } },
  ],
  [
    "a program may count from 0",
    [...leads(1), send(1, append(1, 0, 1)), set(0, { commitIndex: 0 })],
    null,
    { first: { commitIndex: -1, indexShift: 1 } },
  ],
]);

const oldEntry = { ...append(1, 0, 1), term: 2 };
const withOldEntry = [saved(0, 1, 2), ...leads(2), send(1, oldEntry)];

testRule("leader-commits-own-term", "proved", [
  [
    "a leader that counts the copies of an old entry is wrong",
    [...withOldEntry, set(0, { commitIndex: 1 })],
    /^node 0 leads term 2 and raises commitIndex to 1, but that entry is of term 1\./,
  ],
  [
    "it may go step by step to an entry of its own term",
    [...withOldEntry, send(1, append(2, 1, 1)), set(0, { commitIndex: 1 })],
    null,
  ],
  [
    "it may commit an entry that all nodes hold",
    [...withOldEntry, send(2, oldEntry), set(0, { commitIndex: 1 })],
    null,
  ],
]);

const committed = [...leads(1), send(1, append(1, 0, 2)), set(0, { commitIndex: 2 })];

testRule("follower-commits-what-is-told", "proved", [
  [
    "a follower that commits more than any leader is wrong",
    [...committed, send(1, append(1, 2, 1, 2)), set(1, { commitIndex: 3 })],
    /^node 1 is a follower and raises commitIndex to 3, but no leader has committed more than entry 2\./,
  ],
  ["it may learn of a commit in any way", [...committed, set(1, { commitIndex: 2 })], null],
  [
    "a former leader may still count the replies of its term",
    [
      ...leads(1),
      ...copies(1),
      answeredCall(2, 0, append(2), true),
      set(0, { currentTerm: 2, commitIndex: 1 }),
    ],
    null,
  ],
]);

const fallen = [...committed, set(0, { commitIndex: 1 })];

testRule("commit-never-goes-back", "likely", [
  [
    "a fall that lasts explains an entry that is not applied",
    fallen,
    /^node 0 commits entry 2, then lowers commitIndex to 1, /,
    { waitsInVain: true },
  ],
  ["a fall is not named in a test that passes", fallen, null],
  [
    "a fall that is made up for explains nothing",
    [...fallen, set(0, { commitIndex: 2 })],
    null,
    { waitsInVain: true },
  ],
  [
    "nor does one after all nodes have applied the entry",
    [...fallen, ...[0, 1, 2].flatMap((node) => [applied(node, 1), applied(node, 2)])],
    null,
    { waitsInVain: true },
  ],
]);

const farAhead = [saved(0, 1, 1), set(0, { nextIndex: [1, 6, 1] })];
const panic = "index out of range [5] with length 3";

testRule("index-is-in-log", "likely", [
  [
    "a nextIndex beyond the log explains a panic at that index",
    farAhead,
    /^node 0 sets nextIndex for node 1 to 6, but its log ends with entry 2$/,
    { panic },
  ],
  ["it explains no panic at another index", farAhead, null, { panic: "index out of range [-1]" }],
  ["it is not named without a panic", farAhead, null, { waitsInVain: true }],
  [
    "the write is innocent if the log was cut after it",
    [saved(0, 1, 1, 1, 1, 1), set(0, { nextIndex: [1, 6, 1] }), saved(0, 1, 1)],
    null,
    { panic },
  ],
]);

const others = snapshotted(0, 9);

testRule("applied-in-order", "proved", [
  [
    "an entry that is skipped after a snapshot is wrong, even if the test passes",
    [others, restored(1, 5), applied(1, 7)],
    /^node 1 applies entry 7 right after the snapshot up to entry 5\. Perhaps/,
  ],
  [
    "the write of lastApplied that has skipped it is the cause",
    [others, set(1, { lastApplied: 6 }), restored(1, 5), set(1, { lastApplied: 7 }), applied(1, 7)],
    /: it has set lastApplied to 6\./,
  ],
  [
    "a batch after the snapshot is not that write",
    [others, set(1, { lastApplied: 5 }), restored(1, 5), set(1, { lastApplied: 7 }), applied(1, 8)],
    /Perhaps/,
  ],
  [
    "an entry that is skipped after a restart is wrong",
    [others, snapshotted(1, 5), applied(1, 6), restart(1), applied(1, 7)],
    /^node 1 restarts from a snapshot up to entry 5, but applies entry 7 first/,
  ],
  ["a node may leave out an empty entry", [restored(1, 5), applied(1, 7)], null],
  [
    "a node may go on where it was after a restart without a snapshot",
    [others, applied(1, 1), restart(1), applied(1, 2)],
    null,
  ],
  [
    "a snapshot that we do not see may fill the gap",
    [others, send(1, install(1, 6)), applied(1, 7)],
    null,
  ],
]);

test("a matchIndex that is too high is the cause of the commit that follows it", () => {
  const steps = [...leads(1), matches(3), set(0, { commitIndex: 3 }), send(2, append(1, 0, 0, 3))];
  assert.equal(firstCause(findingsIn(steps), new Map())?.rule, "match-index-is-acknowledged");
});

test("votedFor is said to stay unset only if it has named nobody in the whole term", () => {
  const causeAfter = (first: string, ...values: readonly string[]) => {
    const terms = [0, 1, 2].map((node) => set(node, { currentTerm: 1 }));
    const writes = values.map((votedFor) => set(1, { votedFor }));
    const steps = [...terms, ...writes, vote(0, 1, 1, true), vote(2, 1, 1, true)];
    const findings = findingsIn(steps, { first: { votedFor: first } });
    return (findings.find(({ rule }) => rule === "one-vote-per-term") ?? assert.fail()).parts
      ?.cause;
  };
  assert.equal(causeAfter("-1"), "it grants the first vote, and its votedFor stays -1");
  assert.equal(causeAfter("-1", "0", "-1"), undefined);
  assert.equal(causeAfter("0"), undefined);
});
