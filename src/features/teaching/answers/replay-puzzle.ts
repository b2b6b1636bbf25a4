import { visible } from "../../../cluster/index.ts";
import { invariant } from "../../../raft/index.ts";
import { Game } from "../../../sources/scenario/index.ts";
import { lastMoveText } from "../board/index.ts";
import { builtInLevel, isPuzzleId, readLevel, type Level } from "../puzzles/index.ts";
import type { AssignedPuzzle } from "./practice-task.ts";

export interface PuzzleReplayResult {
  readonly title: string;
  readonly goal: string;
  /** The moves that could be made, in words. */
  readonly made: readonly string[];
  readonly isWon: boolean;
  /** A sentence that says what the moves reach. */
  readonly result: string;
}

/**
 * Plays a student's moves on our puzzle, or on the teacher's text. The moves may be any texts. Those after a win
 * do not matter, and the limits of a game bound the work.
 */
export function replayPuzzle(puzzle: AssignedPuzzle, moves: readonly string[]): PuzzleReplayResult {
  const level = assignedLevel(puzzle);
  const game = new Game(level, { isQuick: true });
  const made: string[] = [];
  const played = { title: level.title, goal: level.puzzle.goal, made, isWon: false };
  for (const move of moves) {
    const obstacle = game.play(move);
    if (obstacle !== undefined) {
      const shown = visible(
        move.length > maxShownChars ? `${move.slice(0, maxShownChars)}…` : move,
      );
      const [number, why] = [made.length + 1, visible(obstacle.text)];
      return { ...played, result: `Move ${number}, “${shown}”, cannot be made: ${why}.` };
    }
    made.push(lastMoveText(game));
    if (!game.isWon) continue;
    const result =
      made.length === 1 ? "The move reaches the goal." : `The ${made.length} moves reach the goal.`;
    return { ...played, isWon: true, result };
  }
  return { ...played, result: "The moves do not reach the goal." };
}

const maxShownChars = 60;

function assignedLevel({ id, text }: AssignedPuzzle): Level {
  if (isPuzzleId(id)) return builtInLevel(id);
  const read = text === undefined ? undefined : readLevel(text);
  invariant(read?.kind === "level", `the puzzle ${id} was read with its task`);
  return read.level;
}
