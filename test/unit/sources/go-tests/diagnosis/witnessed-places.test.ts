import assert from "node:assert/strict";
import { test } from "node:test";
import { cite } from "../../../../../src/rules/index.ts";
import { LinesThatRan } from "../../../../../src/sources/go-tests/diagnosis/lines-that-ran.ts";
import { witnessedPlaces } from "../../../../../src/sources/go-tests/diagnosis/witnessed-places.ts";
import { StudentCode } from "../../../../../src/sources/go-tests/lab/student-code.ts";
import type { NodeHappening, TraceEvent } from "../../../../../src/trace/index.ts";
import { parsedFiles } from "../../../../support/parsed-go.ts";

const sent = { kind: "sent", arrival: null, original: { method: "Push", fields: [] } } as const;
const envelope = { from: "n1", to: "n0", term: 1 };

const happenings = {
  request: { ...sent, id: 1, message: { kind: "TimeoutNow", ...envelope } },
  arrival: { kind: "received", id: 1 },
  reply: { ...sent, id: 2, message: { kind: "RequestVoteReply", ...envelope, voteGranted: true } },
  entry: { kind: "applied", first: 1, entries: [] },
} satisfies Record<string, NodeHappening>;

/** The functions that are named for an entry which a node applies after these steps. */
function sendersAfter(
  steps: readonly (keyof typeof happenings)[],
  { firstRuns = [0, 1], inHandler = "applyCh <- message" } = {},
): readonly string[] {
  const source = `package raft
func (n *Node) Push(in *Batch, out *Ack) {
	${inHandler}
}
func (n *Node) count() { applyCh <- message }`;
  const sendAt = (code: string, name: string) => {
    const line = source.split("\n").findIndex((text) => text.includes(code)) + 1;
    return {
      file: "raft.go",
      line,
      lastLine: line,
      function: name,
      kind: "apply",
      guard: undefined,
    } as const;
  };
  const lines = new LinesThatRan([sendAt("applyCh", "Push"), sendAt("count", "count")]);
  lines.takeRecord({ kind: "position", statement: 1, step: 1, firstRuns });
  let seq = 0;
  const take = (happening: NodeHappening): TraceEvent => {
    const event = { ...happening, seq: seq++, time: 0, node: "n0" };
    lines.take(event);
    return event;
  };
  take({ kind: "appeared", members: [] });
  for (const step of steps) take(happenings[step]);
  const seen = {
    text: "",
    at: take(happenings.entry),
    because: [],
    clues: [{ kind: "apply" }],
  } as const;
  const finding = {
    ...cite("observed", "applied-in-order"),
    ...seen,
    certainty: "proved",
  } as const;
  const code = new StudentCode(parsedFiles([["raft.go", source]]));
  return witnessedPlaces(finding, lines, code).map((place) => place.function);
}

test("a send on applyCh that has never run has applied nothing", () => {
  assert.deepEqual(sendersAfter(["request", "arrival"], { firstRuns: [0] }), ["Push"]);
});

test("a handler has not applied an entry if it has not run since the entry before", () => {
  assert.deepEqual(sendersAfter(["request", "arrival", "reply", "entry"]), ["count"]);
});

test("no send is named while two are possible", () => {
  assert.deepEqual(sendersAfter(["request", "arrival", "entry"]), []);
  assert.deepEqual(sendersAfter(["request", "arrival", "reply"]), []);
  for (const inHandler of [
    "go func() {\napplyCh <- message\n}()",
    "go func() { applyCh <- message }()",
  ]) {
    assert.deepEqual(sendersAfter(["request"], { inHandler }), [], inHandler);
  }
});
