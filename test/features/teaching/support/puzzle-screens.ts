import assert from "node:assert/strict";
import {
  builtInLevel,
  PuzzleAttempt,
  type PuzzleId,
} from "../../../../src/features/teaching/puzzles/index.ts";
import type { PuzzleScreen } from "../../../../src/features/teaching/pages/practice/index.ts";

/** One of our puzzles at its start, and after each move of its solution. */
export function screensOfSolution(id: PuzzleId): readonly PuzzleScreen[] {
  const level = builtInLevel(id);
  const attempt = new PuzzleAttempt(level);
  const screens = [attempt.screen];
  for (const { text } of level.puzzle.solution) {
    assert(attempt.move(text), text);
    screens.push(attempt.screen);
  }
  return screens;
}
