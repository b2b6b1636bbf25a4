import assert from "node:assert/strict";
import { test } from "node:test";
import {
  isAnsweredRight,
  noAnswers,
  withStudentName,
} from "../../../../../src/features/teaching/answers/index.ts";
import {
  areFromDifferentStudents,
  mergeLoadedAnswers,
} from "../../../../../src/features/teaching/practice/index.ts";
import { answersOf } from "../../support/practice-class.ts";

test("of two answers to one question the right one stays, whichever side has it", () => {
  const [one, other] = [
    answersOf("Anna", { results: "+-" }),
    answersOf("Anna", { results: "-+-" }),
  ];
  for (const merged of [
    mergeLoadedAnswers(one, other, () => true),
    mergeLoadedAnswers(other, one, () => true),
  ]) {
    const verdicts = merged.questions
      .get("election")
      ?.map((each) => isAnsweredRight("election", each));
    assert.deepEqual(verdicts, [true, true, false]);
  }
});

test("stored moves stay if they win, and otherwise those of the file take their place", () => {
  const stored = answersOf("Anna", { ours: ["stored"], own: ["stored"], results: "" });
  const loaded = answersOf("Anna", { ours: ["loaded"], own: ["loaded"], results: "" });
  const { puzzles } = mergeLoadedAnswers(stored, loaded, (id) => id === "two-leaders");
  assert.deepEqual([...puzzles.values()], [["stored"], ["loaded"]]);
});

test("answers are another student's only if both have names, and none in common", () => {
  const anna = answersOf("Ana Berg", { results: "+" });
  const others = [
    answersOf("Ben Ode"),
    noAnswers,
    withStudentName(noAnswers, "berg, ana"),
    withStudentName(anna, "Anna Berg"),
  ];
  assert.deepEqual(
    others.map((other) => areFromDifferentStudents(anna, other)),
    [true, false, false, false],
  );
});
