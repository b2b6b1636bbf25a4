import assert from "node:assert/strict";
import { test } from "node:test";
import { rules } from "../../../../../src/raft/index.ts";
import { builtInLevel } from "../../../../../src/features/teaching/puzzles/index.ts";
import { winningGames } from "../../../../unit/sources/scenario/puzzles.ts";
import { attemptAfter, firstFilmStop, parseLevel, solutionOf, spotsText } from "./attempts.ts";

const first = builtInLevel("second-vote");

test("the first puzzle begins with one button, and names the rule that it leaves out", () => {
  const { offers, without, made, shortest } = attemptAfter(first).screen;
  assert.deepEqual(
    [offers.map(({ line }) => line), without?.section, made, shortest],
    [["wake n3"], "§5.2", [], 3],
  );
  assert.equal(attemptAfter(builtInLevel("two-leaders")).screen.without, null);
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

test("the win of a puzzle without a line shows does not repeat the goal", () => {
  const [puzzle, moves] = winningGames.oneTerm;
  assert.deepEqual(
    attemptAfter(parseLevel(puzzle), moves).screen.win?.map(({ text }) => text),
    ["node1 and node3 are both leaders of term 1."],
  );
});

test("a win names the node that has committed the command of the goal", () => {
  const level = builtInLevel("wrong-history");
  assert.equal(
    attemptAfter(level, solutionOf(level)).screen.win?.[0]?.text,
    "node1 has committed and applied entry 2 of term 1 (alice=100). But entry 2 of term 2 is committed, too, at the same index.",
  );
});

test("the film of the solution has a frame for each move, and leaves the attempt as it is", async () => {
  const attempt = attemptAfter(first, "wake n3");
  const { screen } = attempt;
  const { moves, said } = firstFilmStop(await attempt.solutionFilm());
  assert.deepEqual([moves, said], [3, ["node1 and node3 are both leaders of term 1."]]);
  assert.deepEqual(attempt.screen, screen);
});

test("there is no film of a solution that is missing or does not win", async () => {
  const [puzzle] = winningGames.oneTerm;
  for (const solution of ["", "; solution; wake n1", "; solution; deliver n1 to n2"]) {
    assert.equal(await attemptAfter(parseLevel(puzzle + solution)).solutionFilm(), null);
  }
});

test("for every rule, the screen says what the nodes do here instead", () => {
  const texts = rules.map(({ id }) => {
    return attemptAfter(parseLevel(`without ${id}; allow wake; win when log 9 on n1`)).screen
      .without?.text;
  });
  assert(texts.every((text) => text?.startsWith("Here ")));
  assert.equal(new Set(texts).size, rules.length);
});

test("the win of Figure 8 names and marks the payment that the new leader lacks", () => {
  const level = builtInLevel("figure-8");
  const { win, frame } = attemptAfter(level, solutionOf(level)).screen;
  assert.deepEqual(
    [win?.[0]?.text, spotsText(frame.marked)],
    [
      "node5 has been elected without entry 2 of term 2 (alice=100), although that entry was committed.",
      "node n5, entry n1 2, entry n2 2, entry n3 2",
    ],
  );
});

test("the sentences explain a picture in which one index has two committed entries", () => {
  const saidAfter = (id: "seat-sold-twice" | "old-leader", count: number) =>
    attemptAfter(builtInLevel(id), solutionOf(builtInLevel(id)).slice(0, count))
      .screen.frame.effects.map(({ text }) => text)
      .join(" ");
  assert.match(saidAfter("seat-sold-twice", 2), /our implementation, not a rule of Raft/);
  assert.match(
    saidAfter("seat-sold-twice", 4),
    /^node2 keeps seat="alice" as entry 2, and does not store seat="bob"/,
  );
  assert.match(saidAfter("seat-sold-twice", 5), /counted 2 of 3 nodes, but the entry is on only 1/);
  assert.match(saidAfter("old-leader", 5), /treats entry 2 of term 1 \(price=10\) as committed/);
});
