import assert from "node:assert/strict";
import { test } from "node:test";
import { levelOf } from "../../../../src/teaching/puzzles/index.ts";
import { calm, never, wins } from "../../sources/scenario/puzzles.ts";
import { attemptAfter, endOf, levelIn, solutionOf } from "./attempts.ts";

const first = levelOf("second-vote");

test("the first puzzle begins with one button, and names the rule that it leaves out", () => {
  const { offers, without, made, shortest } = attemptAfter(first).screen;
  assert.deepEqual(
    [offers.map(({ line }) => line), without?.section, made, shortest],
    [["wake n3"], "§5.2", [], 3],
  );
  assert.equal(attemptAfter(levelOf("two-leaders")).screen.without, null);
});

test("a line that is no possible move changes nothing", () => {
  const attempt = attemptAfter(first, "wake n3");
  const { screen } = attempt;
  for (const line of ["crash n1", "deliver n2 to n3", "elect n3 by n2", ""]) {
    assert(!attempt.move(line), line);
  }
  assert.deepEqual(attempt.screen, screen);
});

test("undo leads back to each earlier screen, also from a win, and ends at the first", async () => {
  const attempt = attemptAfter(first);
  const screens = solutionOf(first).map((line) => {
    const { screen } = attempt;
    attempt.move(line);
    return screen;
  });
  assert.deepEqual([attempt.screen.made.length, attempt.screen.offers], [3, []]);
  for (const screen of [...screens.toReversed(), screens[0]]) {
    await attempt.undo();
    assert.deepEqual(attempt.screen, screen);
  }
});

test("hints come one by one, and stay when the player starts over", () => {
  const attempt = attemptAfter(first, "wake n3");
  const { hints } = first.puzzle;
  for (const shown of [1, 2, 3, 3]) {
    attempt.hint();
    const { screen } = attempt;
    assert.deepEqual([screen.hints, screen.hintsLeft], [hints.slice(0, shown), 3 - shown]);
  }
  attempt.startOver();
  assert.deepEqual(attempt.screen, { ...attemptAfter(first).screen, hints, hintsLeft: 0 });
});

test("stored moves are played up to the first one that is impossible", async () => {
  const attempt = attemptAfter(first, "wake n3; wake n3");
  await attempt.replay(["wake n3", "crash n2", "deliver n3 to n2"]);
  assert.deepEqual(attempt.screen, attemptAfter(first, "wake n3").screen);
});

test("a player who has no move left is told so", () => {
  const level = levelIn(`allow submit "x=1"; ${calm}; ${never}`);
  const { effects } = attemptAfter(level, 'submit "x=1" to n1').screen.frame;
  assert.equal(effects.at(-1)?.text, "No move is left. Undo some moves, or start over.");
});

test("the win of a puzzle without a line shows does not repeat the goal", () => {
  const [puzzle, moves] = wins.oneTerm;
  assert.deepEqual(
    attemptAfter(levelIn(puzzle), moves).screen.win?.map(({ text }) => text),
    ["node1 and node3 are both leaders of term 1."],
  );
});

test("a win names the node that has committed the command of the goal", () => {
  const level = levelOf("wrong-history");
  assert.equal(
    attemptAfter(level, solutionOf(level)).screen.win?.[0]?.text,
    "node1 has committed and applied alice=100, and no other command.",
  );
});

test("the film of the solution has a frame for each move, and leaves the attempt as it is", async () => {
  const attempt = attemptAfter(first, "wake n3");
  const { screen } = attempt;
  const { moves, said } = endOf(await attempt.solutionFilm());
  assert.deepEqual([moves, said], [3, ["node1 and node3 are both leaders of term 1."]]);
  assert.deepEqual(attempt.screen, screen);
});

test("there is no film of a solution that is missing or does not win", async () => {
  const [puzzle] = wins.oneTerm;
  for (const solution of ["", "; solution; wake n1", "; solution; deliver n1 to n2"]) {
    assert.equal(await attemptAfter(levelIn(puzzle + solution)).solutionFilm(), null);
  }
});
