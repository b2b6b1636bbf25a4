import { runInTimeSlices } from "../../../platform/index.ts";
import { Game, serializeMove } from "../../../sources/scenario/index.ts";
import type { Film, PuzzleScreen } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { createBoardFrame, describeWin, lastMoveText, listMoveOffers } from "../board/index.ts";
import { explainDeadEnd } from "./dead-end.ts";
import { describeIgnoredRules } from "./ignored-rules.ts";
import type { Level } from "./level.ts";
import { ruleRestoredFilm } from "./rule-restored-film.ts";

/** A player at work on one puzzle. What plays many moves does so in slices: await it before the next call. */
export class PuzzleAttempt {
  readonly #level: Level;
  #game: Game;
  /** The moves so far, in words. */
  #made: readonly string[] = [];
  #hints = 0;

  constructor(level: Level) {
    this.#level = level;
    this.#game = new Game(level, { isQuick: true });
  }

  /** The moves so far, as `isWonBy` and `replay` take them. */
  get lines(): readonly string[] {
    return this.#game.made.map(serializeMove);
  }

  get isWon(): boolean {
    return this.#game.isWon;
  }

  get screen(): PuzzleScreen {
    const [game] = [this.#game];
    const { title, shows, ignoring, puzzle } = this.#level;
    const win = describeWin(game);
    // A file without a line `shows` has its goal in that place.
    const lesson: readonly CitedSentence[] =
      shows === puzzle.goal ? [] : [{ text: shows, section: "" }];
    return {
      kind: "puzzle",
      title,
      story: puzzle.story,
      goal: puzzle.goal,
      without: ignoring.length === 0 ? null : describeIgnoredRules(ignoring),
      frame: createBoardFrame(game),
      made: this.#made,
      offers: listMoveOffers(game),
      hasWideMoves: puzzle.allowed.some(({ kind }) => ["submit", "read", "sync"].includes(kind)),
      hints: puzzle.hints.slice(0, this.#hints),
      hintsLeft: puzzle.hints.length - this.#hints,
      shortest: puzzle.solution.length,
      win: win && [...win, ...lesson],
      deadEnd: explainDeadEnd(game),
    };
  }

  /** False if the line is no possible move. Nothing changes then. */
  move(line: string): boolean {
    if (this.#game.play(line) !== undefined) return false;
    this.#made = [...this.#made, lastMoveText(this.#game)];
    return true;
  }

  undo(): Promise<void> {
    return this.replay(this.lines.slice(0, -1));
  }

  /** The hints stay. */
  startOver(): void {
    this.#game = new Game(this.#level, { isQuick: true });
    this.#made = [];
  }

  /** Starts over and plays these lines, up to the first one that is no possible move. */
  replay(lines: readonly string[]): Promise<void> {
    return runInTimeSlices(this.#replaying(lines));
  }

  /** Shows one more hint, if there is one. */
  hint(): void {
    this.#hints = Math.min(this.#hints + 1, this.#level.puzzle.hints.length);
  }

  /** The player's moves with the rule back in. Null before a win, and if the puzzle keeps every rule. */
  async ruleRestoredFilm(): Promise<Film | null> {
    if (!this.isWon || this.#level.ignoring.length === 0) return null;
    return await runInTimeSlices(ruleRestoredFilm(this.#level, this.lines));
  }

  /** Null if the file has no solution, or one that does not win. */
  solutionFilm(): Promise<Film | null> {
    return runInTimeSlices(solutionFilm(this.#level));
  }

  /** The attempt changes only in the last step, so its screen is never one from the middle. */
  *#replaying(lines: readonly string[]): Generator<void, void> {
    const game = new Game(this.#level, { isQuick: true });
    const made: string[] = [];
    for (const line of lines) {
      yield;
      if (game.play(line) !== undefined) break;
      made.push(lastMoveText(game));
    }
    this.#game = game;
    this.#made = made;
  }
}

/** Plays the solution in the puzzle's file. Null if there is none, or if it does not win. */
function* solutionFilm(level: Level): Generator<void, Film | null> {
  const game = new Game(level, { isQuick: true });
  const frames = [createBoardFrame(game)];
  for (const { move } of level.puzzle.solution) {
    yield;
    if (game.make(move) !== undefined) return null;
    frames.push(createBoardFrame(game));
  }
  const conclusion = describeWin(game);
  return conclusion && { title: "The shortest solution that we know", frames, conclusion };
}
