import assert from "node:assert/strict";
import {
  Game,
  parseScenario,
  type GameOptions,
  type Scenario,
} from "../../../../src/sources/scenario/index.ts";
import { problemsIn } from "./texts.ts";

/** A puzzle with these lines, which are separated by semicolons. The first of them is on line 4. */
export function puzzleText(lines: string, nodes = 3): string {
  return ["title A test", "goal Win.", `nodes ${nodes}`, ...linesOf(lines)].join("\n");
}

export function linesOf(lines: string): readonly string[] {
  return lines === "" ? [] : lines.split(/; ?/);
}

export function scenarioIn(whole: string): Scenario {
  const parsed = parseScenario(whole);
  assert(parsed.kind === "scenario", problemsIn(whole).join("\n"));
  return parsed.scenario;
}

/** The game of a puzzle after these moves, all of which must be possible. */
export function gameAfter(puzzle: string, moves = "", options: GameOptions = {}): Game {
  const game = new Game(scenarioIn(puzzleText(puzzle)), options);
  assert.deepEqual(game.setupFailures, []);
  for (const move of linesOf(moves)) assert.equal(game.play(move), undefined, move);
  return game;
}

/** n1 leads term 1, all nodes have its no-op, and no message waits. */
export const stableLeaderSteps = "elect n1 by n2; talk all";

/** A condition that the tests never meet. */
export const unreachableWinCondition = "win when log 99 on n1";

/** For each winning condition: a puzzle, and moves of which the last one wins. */
export const winningGames = {
  oneTerm: [
    "without one-vote-per-term; allow wake deliver; win when two leaders in one term",
    "wake n1; wake n3; deliver n1 to n2; deliver n3 to n2; deliver n2 to n1; deliver n2 to n3",
  ],
  check: [
    "without one-vote-per-term; allow wake deliver; win when one-vote-per-term breaks",
    "wake n1; wake n3; deliver n1 to n2; deliver n3 to n2",
  ],
  differentTerms: [
    `allow wake deliver; ${stableLeaderSteps}; win when two leaders in different terms`,
    "wake n2; deliver n2 to n3; deliver n3 to n2",
  ],
  lost: [
    `without majority-commits; allow wake deliver submit "x=1"; ${stableLeaderSteps}; win when confirmed command lost`,
    'submit "x=1" to n1; wake n2; deliver n2 to n3; deliver n3 to n2',
  ],
  overwritten: [
    `without majority-commits; allow deliver; ${stableLeaderSteps}; submit "x=1"; lose all to all; elect n2 by n3; win when confirmed command overwritten`,
    "deliver n2 to n1 number 4",
  ],
  majority: [
    "node n1 log 1 2 term 3; node n2 log 1 2 term 3; node n3 log 1 3; allow wake deliver; win when majority entry overwritten",
    "wake n3; deliver n3 to n2; deliver n2 to n3; deliver n3 to n2; deliver n2 to n3; deliver n3 to n2",
  ],
  stale: [
    `without reads-confirm-the-leader; allow read x; ${stableLeaderSteps}; submit "x=1"; talk all; elect n2 by n3; submit "x=2" to n2; talk n2 n3; win when stale read`,
    "read x from n1",
  ],
  twice: [
    `without repeated-once; allow deliver submit "x=1" as alice 1; ${stableLeaderSteps}; submit "x=1" as alice 1; talk all; win when command applied twice`,
    'submit "x=1" to n1 as alice 1; deliver n1 to n2; deliver n2 to n1',
  ],
  vote: ["allow wake deliver; win when n2 voted n1", "wake n1; deliver n1 to n2"],
  several: [
    "allow wake deliver; win when role leader on n1; win when log 1 on n1 n2",
    "wake n1; deliver n1 to n2; deliver n2 to n1; deliver n1 to n2",
  ],
} as const;
