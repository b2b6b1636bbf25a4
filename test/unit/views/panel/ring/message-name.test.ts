import assert from "node:assert/strict";
import { test } from "node:test";
import type { FlightPicture } from "../../../../../src/views/panel/protocol/protocol.ts";
import { messageName } from "../../../../../src/views/panel/ring/message-name.ts";
import { flight, node } from "../pictures.ts";

const nodes = [
  node("n1", { role: "leader", currentTerm: 2, peers: { n2: { nextIndex: 4, matchIndex: 3 } } }),
  node("n2"),
];

function nameOf(more: Partial<FlightPicture>): string {
  return messageName(flight(1, more), { nodes });
}

test("a message that matters has a name, and a heartbeat has none", () => {
  assert.equal(nameOf({}), "");
  assert.equal(nameOf({ entries: 1, entry: { text: "x=1", term: 1, isCommitted: false } }), "x=1");
  assert.equal(nameOf({ kind: "RequestVote" }), "vote?");
  assert.equal(nameOf({ kind: "RequestVoteReply", success: true }), "yes");
  assert.equal(nameOf({ kind: "RequestVoteReply", success: false }), "no");
});

test("a reply says ok only if it confirms an entry that the leader does not know of yet", () => {
  const reply = { kind: "AppendEntriesReply", from: "n2", to: "n1", success: true } as const;
  assert.deepEqual(
    [3, 4].map((matchIndex) => nameOf({ ...reply, matchIndex })),
    ["", "ok"],
  );
});

test("a refusal names its term to a stale leader", () => {
  const reply = { kind: "AppendEntriesReply", from: "n2", to: "n1", success: false } as const;
  assert.deepEqual(
    [2, 3].map((term) => nameOf({ ...reply, term })),
    ["no match", "no: term 3"],
  );
});
