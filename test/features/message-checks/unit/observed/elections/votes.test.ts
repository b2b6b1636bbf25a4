import assert from "node:assert/strict";
import { test } from "node:test";
import type { Entry } from "../../../../../../src/raft/index.ts";
import type { UntimedFact } from "../../../../../../src/features/message-checks/observed/index.ts";
import { answeredCall, findingsIn, heartbeat, vote } from "../facts.ts";

function found(...facts: readonly (readonly UntimedFact[])[]): readonly string[] {
  return findingsIn(facts.flat(), "").map(
    ({ certainty, code, text }) => `${certainty} ${code}: ${text}`,
  );
}

test("a node that votes twice in a term makes two leaders, and both are reported", () => {
  assert.deepEqual(
    found(vote(0, 1, 3, true), vote(2, 1, 3, true), heartbeat(0, 1, 3), heartbeat(2, 1, 3)),
    [
      "proved one-vote-per-term: node 1 votes for node 0 and for node 2 in term 3",
      "proved one-leader-per-term: nodes 0 and 2 both lead term 3: both send AppendEntries",
    ],
  );
});

test("a node may repeat its vote and its heartbeat, and another node may lead the next term", () => {
  const first = [vote(0, 1, 3, true), vote(0, 1, 3, true), heartbeat(0, 1, 3), heartbeat(0, 2, 3)];
  assert.deepEqual(found(...first, vote(2, 1, 4, true), heartbeat(2, 1, 4)), []);
});

test("a vote counts for the term of the request, even if the reply names an older term", () => {
  assert.deepEqual(found(vote(0, 1, 3, true), vote(2, 1, 4, true, 3)), []);
});

test("a node that asks for votes in the term in which it voted gets only a hint", () => {
  assert.deepEqual(found(vote(0, 1, 3, true), vote(1, 2, 3)), [
    "likely candidate-votes-for-itself: node 1 asks for votes in term 3, and votes for node 0 in the same term",
  ]);
});

test("a candidate that calls itself votes for no rival, and has only one vote of its own", () => {
  assert.deepEqual(found(vote(0, 0, 3, true)), []);
  assert.match(found(vote(0, 0, 3, true), heartbeat(0, 1, 3)).join(), /leads term 3 with 1 vote,/);
});

/** Node 0 saves these numbers in the election of term 3. After a restart, it votes for node 2 in `term`. */
function afterOwnElection(numbers: readonly number[], hasWon: boolean, term = 3): string {
  const saved = (node: number, ...all: readonly number[]): readonly UntimedFact[] => {
    return [{ kind: "saved", node, state: { numbers: all } }];
  };
  const election = [
    saved(0, ...numbers),
    saved(1, 3, 0, 0),
    vote(0, 1, 3, true),
    hasWon ? heartbeat(0, 1, 3) : [],
  ];
  const restart = [
    { kind: "crashed", node: 0 },
    { kind: "appeared", node: 0, members: 3 },
  ] as const;
  return found(...election, restart, saved(0, term, 2, 0), vote(2, 0, term, true)).join("\n");
}

test("a winner that votes again after a restart has not saved its vote, unless its state shows it", () => {
  assert.match(afterOwnElection([3, -1, 0], true), /^proved one-vote.* not in its saved state/);
  assert.match(afterOwnElection([3, 0, 0], true), /^proved one-vote.* Perhaps it does not read/);
});

test("a restarted candidate may vote for another node if it has not won, or in the next term", () => {
  assert.equal(afterOwnElection([3, -1, 0], false), "");
  assert.equal(afterOwnElection([3, -1, 0], true, 4), "");
});

test("a saved log that has only its placeholder counts against no voter, unless a snapshot was seen", () => {
  const asked = { kind: "RequestVote", term: 2, lastLogIndex: 0, lastLogTerm: 0 } as const;
  const isReported = (start: number, entries: readonly Entry[]) => {
    const state = { numbers: [], placed: { start, startTerm: 1, entries } };
    const facts = [{ kind: "saved", node: 1, state } as const, ...answeredCall(2, 1, asked, true)];
    return findingsIn(facts).some(({ rule }) => rule === "vote-for-up-to-date-log");
  };
  assert.deepEqual([isReported(12, []), isReported(0, [{ kind: "noOp", term: 1 }])], [false, true]);
});
