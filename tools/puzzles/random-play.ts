import { Game, serializeMove } from "../../src/sources/scenario/index.ts";
import { RandomGenerator } from "../../src/sources/simulator/index.ts";
import {
  explainDeadEnd,
  PuzzleAttempt,
  type Level,
} from "../../src/features/teaching/puzzles/index.ts";

const maxMoves = 60;

export interface RandomPlay {
  /** How many games were won as the puzzle is. */
  readonly wins: number;
  /** What must not happen, each with the moves that led to it. */
  readonly faults: readonly string[];
}

/**
 * Plays each seed as the puzzle is, and with every rule. No offered move may be refused, throw or stop a node.
 * No game may be won after it was called a dead end. With every rule, no check may find anything, and a
 * puzzle that leaves out a rule cannot be won.
 */
export async function playAtRandom(level: Level, seeds: number): Promise<RandomPlay> {
  const faults: string[] = [];
  let wins = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    for (const ignoring of level.ignoring.length === 0 ? [[]] : [level.ignoring, []]) {
      const game = new Game(level, { ignoring });
      const lines: string[] = [];
      try {
        playOut(game, level, new RandomGenerator(seed), lines);
        const [finding] = game.findings;
        if (ignoring.length === 0 && finding !== undefined) throw new Error(finding.text);
        if (!game.isWon) continue;
        if (ignoring.length < level.ignoring.length) throw new Error("won with the rule back in");
        wins++;
        await showWin(level, lines);
      } catch (error) {
        faults.push(`seed ${seed}: ${String(error)}: ${lines.join("; ")}`);
      }
    }
  }
  return { wins, faults };
}

/** Random play alone seldom gets near the goal of a long puzzle. So a game begins with a part of the solution. */
function playOut(game: Game, { puzzle }: Level, random: RandomGenerator, lines: string[]): void {
  for (const { text } of puzzle.solution.slice(0, random.below(puzzle.solution.length))) {
    if (game.play(text) === undefined) lines.push(text);
  }
  let deadEnd: string | null = null;
  while (lines.length < maxMoves) {
    deadEnd ??= explainDeadEnd(game);
    const moves = game.moves();
    const newest = moves.filter(({ kind }) => kind === "deliver").slice(-4);
    const move = random.pick(newest.length > 0 && random.happens(0.6) ? newest : moves);
    if (move === undefined) return;
    const line = serializeMove(move);
    lines.push(line);
    const obstacle = game.play(line);
    if (obstacle !== undefined) throw new Error(`an offered move is refused: ${obstacle.text}`);
    if (game.last?.events.some(({ kind }) => kind === "failed")) throw new Error("a node stopped");
    if (game.isWon && deadEnd !== null) throw new Error(`won after "${deadEnd}"`);
  }
}

/** Makes the screen and the film of a win that nobody has planned. */
async function showWin(level: Level, lines: readonly string[]): Promise<void> {
  const attempt = new PuzzleAttempt(level);
  for (const line of lines) attempt.move(line);
  if (attempt.screen.win === null) throw new Error("the screen shows no win");
  if (level.ignoring.length === 0) return;
  const film = await attempt.ruleRestoredFilm();
  if (film?.frames.at(film.stop?.at ?? -1)?.marked.length === 0)
    throw new Error("the film marks nothing");
}
