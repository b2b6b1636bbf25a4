import assert from "node:assert/strict";
import { test } from "node:test";
import { builtInLevel, type Level } from "../../../../../src/features/teaching/puzzles/index.ts";
import { stableLeaderSteps, winningGames } from "../../../../unit/sources/scenario/puzzles.ts";
import { attemptAfter, firstFilmStop, parseLevel, solutionOf } from "./attempts.ts";

async function endAfter(level: Level | string, moves: string) {
  const attempt = attemptAfter(typeof level === "string" ? parseLevel(level) : level, moves);
  assert(attempt.isWon);
  return firstFilmStop(await attempt.ruleRestoredFilm());
}

const missed = "With this rule, your moves do not reach the goal.";

test("there is no film before the win", async () => {
  assert.equal(await attemptAfter(builtInLevel("second-vote"), "wake n3").ruleRestoredFilm(), null);
});

test("the film plays the player's own moves, with their detours and their choice of nodes", async () => {
  const { moves, marked, said } = await endAfter(
    builtInLevel("empty-handed-leader"),
    'wake n2; submit "alice=100" to n1; deliver n1 to n3; wake n2; deliver n3 to n1; deliver n2 to n3 number 2; deliver n3 to n2',
  );
  assert.deepEqual([moves, marked], [6, "node n3, message n3 n2 1"]);
  assert.match(said[1] ?? "", /^node3 does not vote for node2\./);
});

test("the last frame shows the board with the rule, not the one that the player saw", async () => {
  const level = builtInLevel("second-vote");
  const film = await attemptAfter(level, solutionOf(level)).ruleRestoredFilm();
  assert.equal(film?.frames.at(-1)?.board.nodes[1]?.votedFor, "n1");
});

test("a rule that the driver keeps is found, too", async () => {
  const { moves, said } = await endAfter(...winningGames.twice);
  assert.equal(moves, 1);
  assert.equal(said[1], "node1 does not append entry 3. The client is told: committed as entry 2.");
});

test("a leader that ignored a newer term now adopts it", async () => {
  const puzzle =
    "without newer-terms-are-adopted; node n2 term 1; allow wake deliver; elect n1 by n2; lose all to all; win when role leader on n1; win when role candidate on n2 n3";
  const { moves, said } = await endAfter(puzzle, "wake n2; deliver n2 to n1; wake n3");
  assert.equal(moves, 2);
  assert.match(said[1] ?? "", /^node1 moves on to term 2\. node1 replies to node2/);
});

test("of several rules that are left out, the film quotes the one that acts", async () => {
  const [puzzle, moves] = winningGames.oneTerm;
  const several = puzzle.replace("one-vote-per-term", "majority-commits one-vote-per-term");
  assert.deepEqual((await endAfter(several, moves)).said.slice(2), [
    "The rule: A node votes for at most one candidate per term, first come, first served.",
    "node1 still wins term 1. node3 does not win term 1. No term has two leaders.",
    missed,
  ]);
});

test("moves that reach the goal even with the rule are played to the end, and the film says so", async () => {
  const puzzle = `without majority-commits; allow deliver submit "x=1"; ${stableLeaderSteps}; win when log 1 1 on n2`;
  const { moves, said } = await endAfter(puzzle, 'submit "x=1" to n1; deliver n1 to n2');
  assert.deepEqual([moves, said.at(-1)], [2, "Your moves reach the goal even with the rule."]);
});

test("if a move becomes impossible and the others still win, the film counts those", async () => {
  const { moves, said } = await endAfter(
    "without save-before-answering; allow wake deliver sync n2; win when role candidate on n1 n3",
    "wake n3; wake n3; deliver n3 to n2 number 1; deliver n2 to n3; wake n1",
  );
  assert.equal(moves, 5);
  assert.equal(said.at(-1), "The goal is reached even with the rule, by 4 of your moves.");
});

test("a scene that differs with the rule is shown before any move is played", async () => {
  const { moves, marked, said } = await endAfter(
    `without majority-commits; allow wake deliver; ${stableLeaderSteps}; submit "x=1"; lose all to all; win when confirmed command lost`,
    "wake n2; deliver n2 to n3; deliver n3 to n2",
  );
  assert.deepEqual([moves, marked, said.at(-1)], [0, "entry n1 2", missed]);
  assert.match(said[1] ?? "", /^The rule acts before your first move/);
});

test("if the scene cannot be set with the rule, the film says so", async () => {
  const { moves, said } = await endAfter(
    "without up-to-date-log; node n2 log 1; node n3 log 1; allow wake; elect n1 by n2; win when role candidate on n3",
    "wake n3",
  );
  assert.equal(moves, 0);
  assert.match(said[0] ?? "", /never get to where this puzzle begins/);
});

test("if only a check sees the difference, the film names no node", async () => {
  const puzzle = "without save-before-answering; allow wake; win when promise-after-save breaks";
  const { said } = await endAfter(puzzle, "wake n1");
  assert.deepEqual(
    [said[0], said.at(-1)],
    ["The rule changes nothing that the picture shows.", missed],
  );
});

test("the film plays on after its stop, and names the moves that are no longer possible", async () => {
  const level = builtInLevel("seat-sold-twice");
  const film = await attemptAfter(level, solutionOf(level)).ruleRestoredFilm();
  assert.deepEqual(
    film?.frames.slice(2).map(({ move, effects }) => [move.split(":")[0], effects[0]?.text]),
    [
      ["Not possible", "With the rule, node3 is not a leader."],
      ["Not possible", "With the rule, node3 is not a leader."],
      ["Not possible", "With the rule, this message from node3 is not in the network."],
      ["Not possible", "With the rule, this message from node2 is not in the network."],
    ],
  );
});

test("the film does not stop where a leader commits another entry too early", async () => {
  const { moves, said } = await endAfter(
    builtInLevel("hasty-leader"),
    'wake n2; deliver n2 to n3; deliver n3 to n2; submit "alice=100" to n2; wake n3; deliver n3 to n1; deliver n1 to n3; deliver n3 to n2 number 3',
  );
  assert.equal(moves, 4);
  assert.match(said[1] ?? "", /^node2 does not commit entry 3 yet/);
});

test("the film does not stop where the rule is broken without a safety violation", async () => {
  const { moves, said } = await endAfter(
    'without reads-confirm-the-leader; allow wake deliver read x submit "x=2"; elect n1 by n2; talk all; submit "x=1"; talk all; elect n2 by n3; talk n2 n3; lose n2 to n1; win when stale read',
    'read x from n2; submit "x=2" to n2; deliver n2 to n3; deliver n3 to n2; read x from n1',
  );
  assert.equal(moves, 5);
  assert.match(said[1] ?? "", /^node1 sends a request/);
});

test("a move means the same message, although the rule has changed the numbers", async () => {
  const attempt = attemptAfter(
    parseLevel(
      `without reads-confirm-the-leader; allow deliver read x submit "x=1"; ${stableLeaderSteps}; win when log 1 1 on n2`,
    ),
    'read x from n1; submit "x=1" to n1; deliver n1 to n2 number 3',
  );
  const { said } = firstFilmStop(await attempt.ruleRestoredFilm());
  assert.equal(said.at(-1), "Your moves reach the goal even with the rule.");
});
