import assert from "node:assert/strict";
import {
  PuzzleAttempt,
  readLevel,
  type Level,
} from "../../../../../src/features/teaching/puzzles/index.ts";
import type { BoardSpot, Film } from "../../../../../src/features/teaching/pages/practice/index.ts";
import { linesOf, puzzleText } from "../../../../unit/sources/scenario/puzzles.ts";

/** A teacher's puzzle with these lines, which are separated by semicolons. */
export function parseLevel(lines: string): Level {
  const read = readLevel(puzzleText(lines));
  assert(read.kind === "level", JSON.stringify(read));
  return read.level;
}

export function solutionOf({ puzzle }: Level): readonly string[] {
  return puzzle.solution.map(({ text }) => text);
}

/** All of the moves must be possible. */
export function attemptAfter(level: Level, moves: string | readonly string[] = []): PuzzleAttempt {
  const attempt = new PuzzleAttempt(level);
  for (const line of typeof moves === "string" ? linesOf(moves) : moves) {
    assert(attempt.move(line), line);
  }
  return attempt;
}

/** Where a film stops first: after how many moves, what it marks there, and what it says there and at its end. */
export function firstFilmStop(film: Film | null): {
  moves: number;
  marked: string;
  said: string[];
} {
  assert(film !== null);
  const moves = film.stop?.at ?? film.frames.length - 1;
  return {
    moves,
    marked: spotsText(film.frames[moves]?.marked ?? []),
    said: [...(film.stop?.why ?? []), ...film.conclusion].map(({ text }) => text),
  };
}

export function spotsText(spots: readonly BoardSpot[]): string {
  return spots.map((spot) => Object.values(spot).join(" ")).join(", ");
}
