import assert from "node:assert/strict";
import { test } from "node:test";
import {
  messageDetectors,
  observedDetectors,
  type UntimedFact,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { answeredCall, findingsIn, heartbeat, vote } from "../facts.ts";

const [forgotten, accepted] = ["terms-never-go-back", "old-terms-are-refused"] as const;

const saved = [{ kind: "saved", node: 1, state: { numbers: [] } }] as const;
const restart = [
  { kind: "crashed", node: 1 },
  { kind: "appeared", node: 1, members: 3 },
] as const;
const preVote = { kind: "PreVote", term: 3, lastLogIndex: 0, lastLogTerm: 0 } as const;

/** The rules about terms that are broken if node 1 has reached term 5 before these facts. */
function brokenBy(facts: readonly UntimedFact[], detectors = observedDetectors) {
  return findingsIn([...heartbeat(0, 1, 5), ...facts], "", undefined, detectors)
    .map(({ rule }) => rule)
    .filter((rule) => rule === forgotten || rule === accepted);
}

const afterRestart = [
  ["that asks for votes in its old term has forgotten it", vote(1, 2, 5), forgotten],
  ["may ask for votes in the next term", vote(1, 2, 6), null],
  ["may ask for a PreVote in any term", answeredCall(1, 2, preVote, false), null],
  [
    "that accepts an older term and answers in it has forgotten its own",
    vote(2, 1, 4, true),
    forgotten,
  ],
  [
    "that accepts an older term but names its own has not forgotten it",
    vote(2, 1, 4, true, 5),
    accepted,
  ],
  ["may accept a request of its own term", vote(2, 1, 5, true, 0), null],
  ["may refuse an older term", vote(2, 1, 4, false), null],
  ["may grant a PreVote of an older term", answeredCall(2, 1, preVote, true), null],
] as const;

for (const [name, facts, rule] of afterRestart) {
  test(`a restarted node ${name}`, () => {
    assert.deepEqual(brokenBy([...saved, ...restart, ...facts]), rule === null ? [] : [rule]);
    const byMessages = brokenBy([...restart, ...facts], messageDetectors);
    assert.equal(byMessages.includes(forgotten), rule === forgotten);
  });
}

test("a program that saves nothing yet need not keep its term", () => {
  assert.deepEqual(brokenBy([...restart, ...vote(1, 2, 1)]), []);
});

test("a node that has never named a term may ask for votes in term 0", () => {
  assert.deepEqual(brokenBy(vote(2, 0, 0), messageDetectors), []);
});

test("a running node must refuse an older term", () => {
  assert.deepEqual(brokenBy(heartbeat(2, 1, 4)), [accepted]);
});

test("a node that saves nothing yet cannot know after a restart that a request is old", () => {
  assert.deepEqual(brokenBy([...restart, ...heartbeat(2, 1, 4)]), []);
  assert.deepEqual(brokenBy([...restart, ...heartbeat(2, 1, 4), ...heartbeat(0, 1, 3)]), [
    accepted,
  ]);
});

test("a node that has named its term since its restart has not forgotten it", () => {
  const facts = [...saved, ...restart, ...heartbeat(0, 1, 5), ...heartbeat(2, 1, 4)];
  assert.deepEqual(brokenBy(facts), [accepted]);
});

/** What is said if node 1 has saved these numbers in term 5, and does this after a restart. */
function saidAfter(numbers: readonly number[], facts: readonly UntimedFact[]): string {
  const state = { kind: "saved", node: 1, state: { numbers } } as const;
  const findings = findingsIn([...heartbeat(0, 1, 5), state, ...restart, ...facts], "");
  return findings.find(({ rule }) => rule === forgotten)?.text ?? "";
}

test("a node that accepts its own heartbeat is not said to ask for votes", () => {
  assert.match(
    saidAfter([5, 0], heartbeat(1, 1, 4)),
    /after its restart it accepts AppendEntries of term 4/,
  );
});

test("the save is named as the cause only if the saved numbers lack the term", () => {
  assert.match(saidAfter([4, 0], vote(1, 2, 5)), /term 5: it had not saved that term$/);
  assert.match(
    saidAfter([5, 0], vote(1, 2, 5)),
    /term 5\. Perhaps it does not read its term back, or/,
  );
});
