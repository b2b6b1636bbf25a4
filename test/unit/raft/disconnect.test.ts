import assert from "node:assert/strict";
import { test } from "node:test";
import { paperTiming } from "../../../src/raft/index.ts";
import { inputTexts } from "../views/wording/narrator/long/step-and-explain.ts";
import { follower, followerWithLeader, leader, messagesIn, now, receive, step } from "./cases.ts";

// When the process of a leader has ended, its followers wait only for the random part of their
// election timeouts.

const disconnect = { kind: "disconnect", from: "B" } as const;
const { min, max } = paperTiming.electionTimeoutMillis;

test("who has lost its leader waits for the random part of its timeout, and then stands", () => {
  const node = followerWithLeader();
  const random = node.state.electionDeadline - now - min;
  assert(random > 0 && random < max - min);
  const later = now + 20;
  assert.deepEqual(step(node, disconnect, later), []);
  assert.equal(node.state.electionDeadline, later + random);
  assert.deepEqual(node.state.role, { kind: "follower", leaderId: null });
  step(node, { kind: "wake" }, later + random);
  assert.equal(node.state.role.kind, "candidate");
});

test("it never waits longer than it would have waited without the news", () => {
  const node = followerWithLeader();
  const { electionDeadline } = node.state;
  step(node, disconnect, electionDeadline - 1);
  assert.equal(node.state.electionDeadline, electionDeadline);
});

test("it would vote for another node at once", () => {
  const node = followerWithLeader({ extensions: { preVote: true, checkQuorum: true } });
  const lastLog = { lastLogIndex: 2, lastLogTerm: 2 };
  const request = { kind: "PreVote", from: "C", to: "A", term: 2, ...lastLog } as const;
  const wouldVote = () =>
    messagesIn(receive(node, request)).map(
      (reply) => reply.kind === "PreVoteReply" && reply.voteGranted,
    );
  assert.deepEqual(wouldVote(), [false]);
  step(node, disconnect);
  assert.deepEqual(wouldVote(), [true]);
});

test("the end of another node changes nothing", () => {
  for (const node of [followerWithLeader(), leader("1 2", 3), follower("1 2", 2)]) {
    const before = node.state;
    assert.deepEqual(step(node, { kind: "disconnect", from: "C" }), []);
    assert.equal(node.state, before);
  }
});

test("a leader that has a lease keeps it: the node has promised to vote for nobody else", () => {
  const extensions = { preVote: false, checkQuorum: true, lease: { clockDrift: 0.1 } };
  const node = followerWithLeader({ extensions });
  const before = node.state;
  step(node, disconnect);
  assert.equal(node.state, before);
});

test("it is told why the timeout is short", () => {
  const node = followerWithLeader();
  const random = node.state.electionDeadline - now - min;
  assert.deepEqual(inputTexts(node, disconnect), [
    `§5.2 A knows that B is down, so it waits only for the random part of its election timeout: ${random} ms. That makes a split vote unlikely.`,
  ]);
  assert.deepEqual(inputTexts(node, disconnect), []);
});
