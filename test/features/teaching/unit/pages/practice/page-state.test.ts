import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  PuzzleScreen,
  PracticeScreen,
} from "../../../../../../src/features/teaching/pages/practice/index.ts";
import {
  initialPageState,
  pageStateAfter,
  type PageState,
} from "../../../../../../src/features/teaching/pages/practice/page-state.ts";
import {
  sampleBoard,
  samplePuzzle,
  sampleQuestion,
  sampleScreen,
} from "../../../support/sample-practice.ts";

function stateAfter(...screens: readonly PracticeScreen[]): PageState {
  return screens.reduce(
    (state, screen, at) => pageStateAfter(state, screens[at - 1], screen),
    initialPageState,
  );
}

/** A puzzle after some moves, with these of six messages waiting. */
function waiting(moves: number, keys: string, change: Partial<PuzzleScreen> = {}): PracticeScreen {
  const board = sampleBoard(3, 6);
  const messages = board.messages.filter(({ key }) => keys.includes(key));
  const made = Array.from({ length: moves }, () => "a move");
  return sampleScreen(samplePuzzle({ ...board, messages }, { made, ...change }));
}

function numbersAfter(...screens: readonly PracticeScreen[]): string {
  const { numbers } = stateAfter(...screens);
  return [...numbers]
    .map(([key, { number, isNew }]) => `${key}=${number}${isNew ? " new" : ""}`)
    .join(", ");
}

test("a message keeps its number, and a new one gets a number that no message had before", () => {
  assert.equal(numbersAfter(waiting(0, "m0 m1 m2")), "m0=1, m1=2, m2=3");
  assert.equal(
    numbersAfter(waiting(0, "m0 m1 m2"), waiting(1, "m0 m2 m3 m4")),
    "m0=1, m1=2, m2=3, m3=4 new, m4=5 new",
  );
  assert.equal(numbersAfter(waiting(0, "m0"), waiting(1, ""), waiting(2, "m1")), "m0=1, m1=2 new");
});

test("Undo brings back the numbers as they were, and frees those of the move that is undone", () => {
  const undone = [waiting(0, "m0"), waiting(1, "m0 m1"), waiting(2, "m0 m2"), waiting(1, "m0 m1")];
  assert.equal(numbersAfter(...undone), "m0=1, m1=2 new");
  assert.equal(numbersAfter(...undone, waiting(2, "m1 m3")), "m0=1, m1=2, m3=3 new");
});

test("after a hint the same messages are new, and after starting over none is", () => {
  const moved = [waiting(0, "m0 m1"), waiting(1, "m1 m2")];
  assert.equal(
    numbersAfter(...moved, waiting(1, "m1 m2", { hints: ["a hint"] })),
    "m0=1, m1=2, m2=3 new",
  );
  assert.equal(numbersAfter(...moved, waiting(0, "m0 m1")), "m0=1, m1=2");
});

test("a new hint is shown, and another puzzle begins with its story", () => {
  const hinted = [waiting(0, ""), waiting(0, "", { hints: ["one", "two"] })];
  assert.equal(stateAfter(...hinted).hint, 2);
  assert.equal(stateAfter(...hinted, waiting(0, "", { title: "Another" })).hint, 0);
});

test("an answered part stays, and a page that is loaded again shows the open part", () => {
  const [open, answered] = [sampleQuestion(), sampleQuestion({ picked: ["n1"], right: ["n1"] })];
  assert.equal(stateAfter(sampleScreen(open), sampleScreen(answered)).part, 0);
  assert.equal(stateAfter(sampleScreen(answered)).part, 1);
});
