import assert from "node:assert/strict";
import { test } from "node:test";
import {
  ObservedChecker,
  type ClusterFact,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { lostCallsAreNotAwaited } from "../../../../../../src/features/message-checks/observed/program/awaited-calls.ts";
import {
  append,
  at,
  cutOff,
  every,
  exchange,
  no,
  requestVote,
  yes,
  type Timeline,
} from "../timeline.ts";

/** Node 2 is cut off, and at the end a loop of node 0 waits for its calls. */
function said(...timelines: readonly Timeline[]): string {
  const texts: string[] = [];
  const rules = [lostCallsAreNotAwaited];
  const checker = new ObservedChecker(
    ({ text }) => texts.push(text),
    () => undefined,
    rules,
  );
  const line = { name: "round", file: "raft.go", line: 7 };
  const faults = [{ kind: "callWait", node: 0, at: line, wait: { kind: "goroutines" } }] as const;
  const verdict = { hasFailed: true, text: "", complaints: [{ kind: "noLeader" }] } as const;
  const facts: ClusterFact[] = [
    ...[0, 1, 2].flatMap((node) => at(0, { kind: "appeared", node, members: 3 })),
    ...cutOff(10, 2),
    ...timelines.flat(),
    ...at(4000, { kind: "testEnded", name: "TestA", ...verdict, faults }),
  ];
  for (const fact of facts.toSorted((one, other) => one.time - other.time)) {
    checker.take(fact, { seq: 0, time: fact.time, node: null, kind: "testBegan", name: "" });
  }
  return texts.join("\n");
}

/** Node 1 calls node 0 until the end. */
function again(request: Parameters<typeof exchange>[2], reply: typeof yes): Timeline {
  return every(300, 300, 4000, (time) => exchange(time, [1, 0], request, reply));
}

const lost = exchange(100, [0, 2], append(1), null);
const asking = exchange(100, [0, 2], requestVote(1), null);

test("a leader or a candidate that falls silent behind a lost call is named with the line of its wait", () => {
  assert.match(
    said(lost),
    /^node 0 sends no request for 3\.9 s; as the leader of term 1, the node has called node 2, .* round \(raft\.go:7\) waits for a WaitGroup\. A leader must/,
  );
  assert.match(said(asking), /as a candidate in term 1, /);
  // Its loop cannot start an election either, after the node has lost its term.
  assert.match(said(lost, again(requestVote(2), no)), /^node 0 sends no request for 3\.9 s/);
});

test("a wait for calls is no mistake if the node sends on, has no lost call, or follows another node", () => {
  assert.equal(
    said(
      lost,
      every(100, 100, 4000, (time) => exchange(time, [0, 1], append(1), yes)),
    ),
    "",
  );
  assert.equal(said(exchange(100, [0, 1], append(1), yes)), "");
  assert.equal(said(lost, again(requestVote(2), yes)), "");
  assert.equal(said(asking, again(append(1), yes)), "");
});
