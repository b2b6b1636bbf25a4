import assert from "node:assert/strict";
import { test } from "node:test";
import {
  builtInLevel,
  type Level,
  type PuzzleId,
} from "../../../../../src/features/teaching/puzzles/index.ts";
import {
  linesOf,
  stableLeaderSteps,
  unreachableWinCondition,
} from "../../../../unit/sources/scenario/puzzles.ts";
import { attemptAfter, parseLevel } from "./attempts.ts";

/** What is said after the last move. Before it, nothing may be said. */
function deadEndAfter(level: Level | PuzzleId, moves: string): string | null {
  const attempt = attemptAfter(typeof level === "string" ? builtInLevel(level) : level);
  for (const line of linesOf(moves)) {
    assert.equal(attempt.screen.deadEnd, null, line);
    assert(attempt.move(line), line);
  }
  return attempt.screen.deadEnd;
}

const advice = "Undo some moves, or start over.";
const noTerm = `From here, no two nodes can win the same term. ${advice}`;
const gone = `The goal needs alice=100, but it is in no log and in no message, and it cannot be submitted any more. ${advice}`;

test("a player who has no move left is told so", () => {
  const level = parseLevel(`allow submit "x=1"; ${stableLeaderSteps}; ${unreachableWinCondition}`);
  assert.equal(deadEndAfter(level, 'submit "x=1" to n1'), `No move is left. ${advice}`);
});

test("the only node that can time out has left the term of the leader", () => {
  assert.equal(deadEndAfter("second-vote", "wake n3; wake n3"), noTerm);
});

test("a candidate has been refused the only vote that it could get", () => {
  assert.equal(deadEndAfter("forgotten-vote", "deliver n1 to n2; deliver n3 to n2"), noTerm);
});

test("a vote binds a node only when it is on the disk", () => {
  assert.equal(deadEndAfter("forgotten-vote", "deliver n1 to n2; sync n2"), noTerm);
});

test("two nodes that can both time out can always meet in a later term", () => {
  const level = parseLevel(
    "without one-vote-per-term; allow wake n1 n3; win when two leaders in one term",
  );
  assert.equal(deadEndAfter(level, "wake n1; wake n1; wake n3"), null);
});

test("the command that must be applied has been deleted from the last log", () => {
  assert.equal(deadEndAfter("wrong-history", "wake n2; deliver n2 to n1"), gone);
});

test("a command that must be confirmed is gone only when no message carries it any more", () => {
  const overwritten =
    'submit "alice=100" to n1; wake n2; deliver n2 to n3; deliver n3 to n2; deliver n2 to n1 number 4';
  const refused = "deliver n1 to n2 number 3; deliver n1 to n3";
  assert.equal(deadEndAfter("empty-handed-leader", `${overwritten}; ${refused}`), gone);
});
