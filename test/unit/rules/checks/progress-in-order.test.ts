import assert from "node:assert/strict";
import { test } from "node:test";
import { progressInOrder } from "../../../../src/rules/checks/progress-in-order.ts";
import { findingsOf, n1, n2, n3, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(progressInOrder, ...lines);
}

const leading = [n1.starts({ term: 2, log: "1 2 2" }), n1.leads(2)];
const goesBack = n1.replicates("n2", 2, { prevLogIndex: 1 });

test("an acknowledgement of what the leader does not have is found", () => {
  assert.deepEqual(findings(...leading, n2.acknowledges("n1", 2, 4)), [
    { text: "n2 acknowledged entry 4 to n1, whose log ends at 3.", at: 2, because: [0] },
  ]);
});

test("an acknowledgement is held against the log of who leads its term, and nobody else's", () => {
  assert.deepEqual(findings(...leading, n2.acknowledges("n1", 1, 4)), []);
  assert.deepEqual(findings(...leading, n1.follows(2), n2.acknowledges("n1", 2, 4)), []);
  assert.deepEqual(findings(...leading, n2.acknowledges("n1", 2, 3)), []);
});

test("a leader that goes back behind what it knows to be there is found", () => {
  const told = [n2.acknowledges("n1", 2, 2, 7), n1.receives(7)];
  assert.deepEqual(findings(...leading, ...told, goesBack), [
    {
      text: "n1 sent n2 the entries after index 1, although n2 had already acknowledged entry 2.",
      at: 4,
      because: [2],
    },
  ]);
  assert.deepEqual(findings(...leading, ...told, n1.replicates("n2", 2, { prevLogIndex: 2 })), []);
});

test("a leader knows what has arrived, and of this follower alone", () => {
  const sent = n2.acknowledges("n1", 2, 2, 7);
  assert.deepEqual(findings(...leading, sent, goesBack), []);
  assert.deepEqual(
    findings(...leading, n3.acknowledges("n1", 2, 2, 8), n1.receives(8), goesBack),
    [],
  );
});

test("the newest that a leader knows counts, whatever arrives after that", () => {
  const told = [n2.acknowledges("n1", 2, 3, 7), n2.acknowledges("n1", 2, 1, 8)];
  const arrived = [n1.receives(7), n1.receives(8)];
  for (const inOneOrder of [arrived, arrived.toReversed()]) {
    assert.deepEqual(
      findings(...leading, ...told, ...inOneOrder, goesBack).map(({ because }) => because),
      [[2]],
    );
  }
});

test("who leads a later term begins anew with each follower", () => {
  const told = [n2.acknowledges("n1", 2, 3, 7), n1.receives(7), n1.entersTerm(3), n1.leads(3)];
  const again = n1.replicates("n2", 3, { prevLogIndex: 0 });
  assert.deepEqual(findings(...leading, ...told, again), []);
  // The late reply is from the term before, so it tells nothing about the new term.
  const late = [n2.acknowledges("n1", 2, 3, 8), n1.receives(8)];
  assert.deepEqual(findings(...leading, ...told, ...late, again), []);
});

test("of a node that left and came back a leader knows nothing", () => {
  const told = [n2.acknowledges("n1", 2, 3, 7), n1.receives(7)];
  const without = n1.uses({ voters: ["n1", "n3"], outgoing: [], learners: [] });
  const withAgain = n1.uses({ voters: ["n1", "n3"], outgoing: [], learners: ["n2"] });
  assert.deepEqual(findings(...leading, ...told, without, withAgain, goesBack), []);
  assert.equal(findings(...leading, ...told, withAgain, goesBack).length, 1);
});
