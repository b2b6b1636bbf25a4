import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkPartAnswer,
  isRightAnswer,
  type PartWithAnswer,
  type Question,
} from "../../../../../src/features/teaching/questions/index.ts";

const part: PartWithAnswer = {
  prompt: "Who?",
  picks: "many",
  options: ["n1", "n2", "n3"].map((id) => ({ id, at: null, label: id })),
  marked: [],
  right: ["n1", "n2"],
  why: [{ text: "The rule.", section: "§5.4.1" }],
  mistakes: [{ picked: ["n3"], text: "The mistake." }],
};

const question: Question = {
  situation: "",
  board: { nodes: [], messages: [], requests: [] },
  parts: [part, { ...part, right: ["n3"] }],
  proof: () => assert.fail("marking needs no proof"),
};

const textsAfter = (...picked: string[]) =>
  checkPartAnswer(part, picked).why.map(({ text }) => text);

test("exactly the right options are right, in any order", () => {
  assert(checkPartAnswer(part, ["n2", "n1"]).isRight);
  for (const picked of [[], ["n1"], ["n1", "n1"], ["n1", "n2", "n3"], ["n1", "n2", "n2"]]) {
    assert(!checkPartAnswer(part, picked).isRight, picked.join());
  }
});

test("a known mistake is named before the rule, and any other answer gets the rule alone", () => {
  assert.deepEqual(textsAfter("n3"), ["The mistake.", "The rule."]);
  assert.deepEqual(textsAfter("n1"), ["The rule."]);
  assert.deepEqual(textsAfter("n1", "n2"), ["The rule."]);
});

test("an answer is right only with one right pick for each part", () => {
  assert(isRightAnswer(question, [["n1", "n2"], ["n3"]]));
  assert(!isRightAnswer(question, [["n1", "n2"]]));
  assert(!isRightAnswer(question, [["n1", "n2"], ["n1"]]));
  assert(!isRightAnswer(question, [["n1", "n2"], ["n3"], ["n3"]]));
});
