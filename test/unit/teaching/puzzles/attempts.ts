import assert from "node:assert/strict";
import { Attempt, readLevel, type Level } from "../../../../src/teaching/puzzles/index.ts";
import type { Film } from "../../../../src/views/practice/index.ts";
import { sayIn } from "../../../../src/views/wording/index.ts";
import { linesOf, puzzleText } from "../../sources/scenario/puzzles.ts";

/** A teacher's puzzle with these lines, which are separated by semicolons. */
export function levelIn(lines: string): Level {
  const read = readLevel(puzzleText(lines));
  assert(read.kind === "level", JSON.stringify(read));
  return read.level;
}

export function solutionOf({ puzzle }: Level): readonly string[] {
  return puzzle.solution.map(({ text }) => text);
}

/** All of the moves must be possible. */
export function attemptAfter(level: Level, moves: string | readonly string[] = []): Attempt {
  const attempt = new Attempt(level, sayIn({}));
  for (const line of typeof moves === "string" ? linesOf(moves) : moves) {
    assert(attempt.move(line), line);
  }
  return attempt;
}

/** Where a film stops: after how many moves, what it marks there, and its conclusion. */
export function endOf(film: Film | null): { moves: number; marked: string; said: string[] } {
  assert(film !== null);
  const spots = film.frames.at(-1)?.marked ?? [];
  return {
    moves: film.frames.length - 1,
    marked: spots.map((spot) => Object.values(spot).join(" ")).join(", "),
    said: film.conclusion.map(({ text }) => text),
  };
}
