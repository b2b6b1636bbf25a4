import assert from "node:assert/strict";
import { test } from "node:test";
import { checkClientHistory, ClientHistory, runSeed } from "../../../tools/fuzz/index.ts";
import { logOf, paperTiming } from "../../../src/raft/index.ts";
import { longTest } from "../../support/long-test.ts";
import { n1, n2, trace, type Line } from "../rules/checks/traces.ts";

function historyOf(...lines: readonly Line[]): ClientHistory {
  const history = new ClientHistory();
  for (const event of trace(...lines)) history.take(event);
  return history;
}

/**
 * The operations, each as its client, its key, the value that was put or read, and the events at
 * its call and its return.
 */
function told(...lines: readonly Line[]): readonly string[] {
  return historyOf(...lines)
    .operations()
    .map(({ client, op, key, value, call, ret, result }) => {
      const text = op === "put" ? value : result;
      return `${client} ${op} ${key} ${text} ${call}-${ret ?? "?"}`;
    });
}

function reads(action: string, name: string | null): Line {
  const happening = { kind: "readRequested", reads: [{ id: action, name }] } as const;
  return { node: "n1", happening };
}

function readsAs(action: string, value: string | null): Line {
  const answer = { kind: "read", index: 1, value } as const;
  return { node: "n1", happening: { kind: "answered", action, answer } };
}

function isUnanswered(action: string): Line {
  return { node: "n1", happening: { kind: "unanswered", action } };
}

const configuration = { voters: ["n1", "n2"], outgoing: [], learners: [] };

/** Starts a node with a log that sets x to these values, one after another. */
function starts(node: string, ...values: readonly number[]): Line {
  const log = logOf(values.map((value) => ({ kind: "command", term: 1, command: sets(value) })));
  const saved = { currentTerm: 1, votedFor: null, log };
  const { voters: members } = configuration;
  return {
    node,
    happening: { kind: "started", members, timing: paperTiming, seed: 1, saved, action: null },
  };
}

const sets = (value: number): string => `{"x": ${value}}`;

test("a command that is committed is a put from its request to its response", () => {
  const lines = [n1.starts(), n1.isAsked("a", sets(1)), n1.answersCommitted("a", 1, 1)];
  assert.deepEqual(told(...lines), ["a put x 1 1-2"]);
});

test("a command without a response may have taken effect, and one that is still to be answered", () => {
  const lines = [n1.isAsked("a", sets(1)), isUnanswered("a"), n1.isAsked("b", sets(2))];
  assert.deepEqual(told(...lines), ["a put x 1 0-?", "b put x 2 2-?"]);
});

test("a command that was superseded or came to a follower never takes effect", () => {
  const lines = [
    n1.isAsked("a", sets(1)),
    n2.isAsked("b", sets(2)),
    n2.answersNotLeader("b"),
    n1.answersSuperseded("a", 1),
  ];
  assert.deepEqual(told(...lines), []);
});

test("what one session asks for several times is one put, and a refusal takes back one attempt", () => {
  const asks = (id: string): Line => {
    const session = { client: "c", sequence: 3, time: id.length };
    const requests = [{ id, command: sets(1), session }];
    return { node: "n1", happening: { kind: "requested", requests } };
  };
  const [first, second] = [asks("a"), asks("bb")];
  const [lost, refused] = [isUnanswered("a"), n1.answersNotLeader("bb")];
  assert.deepEqual(told(first, second, lost, refused), ["c 3 put x 1 0-?"]);
  assert.deepEqual(told(first, n1.answersNotLeader("a")), []);
  assert.deepEqual(told(first, lost, second, n1.answersCommitted("bb", 1, 1)), ["c 3 put x 1 0-3"]);
});

test("a command that sets several names is a put for each", () => {
  const lines = [n1.isAsked("a", '{"x": 1, "y": [2, 3]}'), n1.answersCommitted("a", 1, 1)];
  assert.deepEqual(told(...lines), ["a put x 1 0-1", "a put y [2, 3] 0-1"]);
});

test("what is no command changes nothing", () => {
  assert.deepEqual(told(n1.isAsked("a", "x"), n1.answersCommitted("a", 1, 1)), []);
});

test("a read is a get, and tells nothing if it has no response", () => {
  const lines = [
    reads("r", "x"),
    reads("s", "x"),
    reads("t", "x"),
    readsAs("r", null),
    isUnanswered("s"),
  ];
  assert.deepEqual(told(...lines), ["r get x null 0-3"]);
});

test("a read of all names is a get of each that was ever set, and of each that it tells", () => {
  const lines = [
    n1.isAsked("a", '{"x": 1, "y": 2}'),
    reads("r", null),
    readsAs("r", '{"y": 2, "z": {"x": 5}}'),
  ];
  assert.deepEqual(told(...lines).slice(2), [
    "r get x null 1-2",
    "r get y 2 1-2",
    'r get z {"x": 5} 1-2',
  ]);
});

test("what nodes have from before the trace may be committed, and is there once", () => {
  const lines = [starts("n1", 1, 2), starts("n2", 1, 2, 3)];
  const all = [
    "an earlier run put x 1 0-?",
    "an earlier run put x 2 0-?",
    "an earlier run put x 3 1-?",
  ];
  assert.deepEqual(told(...lines), all);
  assert.deepEqual(
    told(...lines, n1.crashes(), starts("n1", 9)),
    all,
    "n1 had that from the trace",
  );
  const history = historyOf(...lines, reads("r", "x"), readsAs("r", "2"));
  assert.equal(checkClientHistory(history).kind, "linearizable");
});

test("what a snapshot from before the trace tells may be there", () => {
  const { happening } = starts("n1", 1);
  assert(happening.kind === "started");
  const snapshot = { index: 4, term: 1, configuration, data: '{"x": 5, "y": 6}' };
  const line = { node: "n1", happening: { ...happening, saved: { ...happening.saved, snapshot } } };
  assert.deepEqual(told(line).slice(0, 2), [
    "an earlier run put x 5 0-?",
    "an earlier run put y 6 0-?",
  ]);
});

test("a stale read is told with who wrote what", () => {
  const history = historyOf(
    n1.isAsked("a", sets(1)),
    n1.answersCommitted("a", 1, 1),
    n1.isAsked("b", sets(2)),
    n1.answersCommitted("b", 2, 1),
    reads("r", "x"),
    readsAs("r", "1"),
  );
  const verdict = checkClientHistory(history);
  assert(verdict.kind === "violation");
  assert.equal(
    verdict.text,
    "No order explains the replies to clients about x: a put 1, then b put 2, then r read 1.",
  );
});

longTest("the storms of seeds have reads enough to check, and what they tell is checked", () => {
  const history = new ClientHistory();
  const { failures } = runSeed(7, (event) => history.take(event));
  assert.deepEqual(failures, []);
  const gets = history.operations().filter(({ op }) => op === "get").length;
  assert(gets > 10, `only ${gets} reads`);
});
