import assert from "node:assert/strict";
import { test } from "node:test";
import type { CauseParts } from "../../../../src/rules/index.ts";
import { formatCauseParts } from "../../../../src/features/message-checks/observed/index.ts";
import { parseDiagnosis } from "../../../../src/trace/index.ts";
import { diagnosisHeadline, diagnosisTexts } from "../../../../src/views/wording/index.ts";
import { diagnosis } from "../../../support/diagnoses.ts";

/** The lines of a saved diagnosis. Earlier releases have saved no `parts`. */
function partsOf(text: string, fact?: string, parts?: CauseParts): readonly string[] {
  const cause = { ...diagnosis.cause, text, fact, parts, repeats: 0 };
  const read = parseDiagnosis(JSON.stringify({ ...diagnosis, cause })) ?? assert.fail();
  return diagnosisTexts(read);
}

test("each part of a cause has its line, whatever punctuation is in it", () => {
  const fact = `it applies a; b. Then ${"c".repeat(140)}`;
  const { text, parts } = formatCauseParts({
    fact,
    details: ["its log is empty"],
    cause: "it reads x. y",
    possibleCauses: ["it is late", "it is early"].map((each) => ({ text: each, clues: [] })),
    advice: "Wait. Then apply",
    remarks: ["commitIndex was 2"],
  });
  assert.deepEqual(partsOf(text, fact, parts), [
    `${fact}.`,
    "Its log is empty.",
    "The cause: it reads x. y.",
    "Perhaps it is late, or it is early.",
    "Wait. Then apply.",
    "commitIndex was 2.",
  ]);
});

test("the first line of an old diagnosis is its fact, and the reasons have all the rest", () => {
  assert.deepEqual(partsOf("it votes: it forgets. Save it", "it votes"), [
    "it votes.",
    "The cause: it forgets.",
    "Save it.",
  ]);
  assert.deepEqual(partsOf("it votes. Perhaps twice", "it votes"), ["it votes.", "Perhaps twice."]);
});

test("an old text whose fact is not known stays whole", () => {
  assert.deepEqual(partsOf("it panics: index 3"), ["it panics: index 3."]);
  assert.deepEqual(partsOf("it votes for 12", "it votes for 1"), ["it votes for 12."]);
});

test("an old guess has a line of its own, with all its sentences", () => {
  const guess = "A guess from the source: vote (raft.go:2) compares lengths. Terms come first.";
  const values = "Just before that, on node 1, commitIndex was 2";
  assert.deepEqual(partsOf(`it votes. Compare the logs. ${guess} ${values}`, "it votes"), [
    "it votes.",
    "Compare the logs.",
    guess,
    `${values}.`,
  ]);
});

test("an old guess without a fact is not shown as a fact", () => {
  const text =
    "the recording does not show the cause, so this is a guess from the source: vote is empty";
  assert.deepEqual(partsOf(text), [
    "The test ended with: expected one leader",
    "A guess from the source: vote is empty.",
  ]);
});

test("in an old diagnosis, only a long fact loses its details, and never a part of a quote or its But", () => {
  const [panic, long] = ['it panics with "no; never. Why"', "x".repeat(140)];
  const cases: readonly (readonly [string, readonly string[]])[] = [
    ["it hangs; it holds the lock", ["it hangs; it holds the lock."]],
    [`it hangs; it waits; the lock is ${long}`, ["it hangs; it waits.", `The lock is ${long}.`]],
    [`${panic} in ${long}; tick waits`, [`${panic} in ${long}.`, "tick waits."]],
    [`it returns, so ${long} waits`, ["it returns.", `So ${long} waits.`]],
    [`it lags. But ${long} is not sent`, [`it lags. But ${long} is not sent.`]],
  ];
  for (const [fact, lines] of cases) assert.deepEqual(partsOf(fact, fact), lines);
});

test("without a cause, the first line is the tester's complaint", () => {
  const complaint = "The test ended with: expected one leader";
  assert.equal(diagnosisHeadline({ ...diagnosis, cause: null }), complaint);
});
