import assert from "node:assert/strict";
import { test } from "node:test";
import { citeRule, type Finding, type RuleFoundIn } from "../../../../../src/rules/index.ts";
import {
  selectFailureCauses,
  type TesterComplaint,
} from "../../../../../src/features/message-checks/observed/index.ts";

function found(rule: RuleFoundIn<"observed">, time: number, more: Partial<Finding> = {}): Finding {
  const at = { seq: time, time, node: null, kind: "testBegan", name: "" } as const;
  return { ...citeRule("observed", rule), certainty: "proved", text: "", at, because: [], ...more };
}

const noAgreement = { kind: "noAgreement", command: null } as const;

function rulesOf(findings: readonly Finding[], complaint: TesterComplaint = noAgreement) {
  const { cause, earlier } = selectFailureCauses(findings, new Map(), [complaint]);
  return [cause?.rule, earlier?.rule];
}

const stall = found("next-index-finds-match", 9000, { certainty: "likely", method: "Append" });

test("a stall is what has stopped a test that waits in vain, and a slip before it is the second cause", () => {
  const slip = found("request-describes-own-log", 1000, { method: "RequestVote" });
  assert.deepEqual(rulesOf([slip, stall]), [stall.rule, slip.rule]);
});

test("a stall is not the cause if the tester complains about something else", () => {
  const kept = found("conflict-is-removed", 1000);
  const complaint = { kind: "otherCommand", node: 1, index: 2 } as const;
  assert.deepEqual(rulesOf([kept, stall], complaint), [kept.rule, undefined]);
});

test("wrong requests and their refusals are one cause", () => {
  const request = found("request-describes-own-log", 1000, { method: "Append" });
  assert.deepEqual(rulesOf([request, stall]), [request.rule, undefined]);
  const hidden = found("fields-are-exported", 10);
  assert.deepEqual(rulesOf([hidden, stall]), [hidden.rule, undefined]);
});

test("a panic has stopped the test, and the mistake that may have led to it is the second cause", () => {
  const clues = [{ kind: "line", file: "raft.go", line: 1 }] as const;
  const panic = found("no-panic", 5000, { node: 1, clues, panic: "index out of range [2]" });
  const vote = found("one-vote-per-term", 100);
  const kept = found("conflict-is-removed", 4900, { node: 1 });
  assert.deepEqual(rulesOf([vote, kept, panic]), [panic.rule, kept.rule]);
  assert.deepEqual(rulesOf([vote, panic]), [panic.rule, vote.rule]);
});

test("a mistake that cannot have stopped the test is still named", () => {
  const unsaved = found("vote-is-saved", 1000, { node: 1 });
  assert.deepEqual(rulesOf([unsaved]), [undefined, unsaved.rule]);
  assert.deepEqual(rulesOf([unsaved, stall]), [stall.rule, unsaved.rule]);
});

test("neither a repeat nor a later finding is an earlier mistake", () => {
  const votes = [found("one-vote-per-term", 100), found("one-vote-per-term", 900)];
  const later = [found("election-safety", 950), found("conflict-is-removed", 2000)];
  assert.deepEqual(rulesOf([...votes, ...later]), ["one-vote-per-term", undefined]);
});

test("a mistake after the stall is not called earlier", () => {
  const late = found("conflict-is-removed", stall.at.time + 100);
  assert.deepEqual(rulesOf([stall, late]), [stall.rule, undefined]);
});
