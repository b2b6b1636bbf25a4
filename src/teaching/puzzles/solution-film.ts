import { Game } from "../../sources/scenario/index.ts";
import type { Film } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { boardFrameOf, winOf } from "../board/index.ts";
import type { Level } from "./level.ts";

/** Plays the solution in the puzzle's file. Null if there is none, or if it does not win. */
export function* solutionFilm(level: Level, say: Say): Generator<void, Film | null> {
  const game = new Game(level, { isQuick: true });
  const frames = [boardFrameOf(game, say)];
  for (const { move } of level.puzzle.solution) {
    yield;
    if (game.make(move) !== undefined) return null;
    frames.push(boardFrameOf(game, say));
  }
  const conclusion = winOf(game, say);
  return conclusion && { title: say("The shortest solution that we know"), frames, conclusion };
}
