import { invariant } from "../../../raft/index.ts";
import type { Game, GameTurn } from "../../../sources/scenario/index.ts";
import type { BoardFrame, BoardSpot } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { createBoard, type BoardOptions } from "./create-board.ts";
import { lastMoveRemarks, selectMainRemarks } from "./move-remarks.ts";
import { changedSpots, lastMoveText } from "./board-frame.ts";
import type { Remark } from "./remarks/remark.ts";

/**
 * The lines of one frame. A line is a move, or a step such as `elect n1 by n2`, `talk n1 n2` or
 * `lose all to all`. A single move needs no caption.
 */
export type FrameScript =
  | string
  | {
      readonly lines: readonly string[];
      readonly caption: string;
      /** If missing, the most important things that the lines have caused. */
      readonly effects?: readonly CitedSentence[];
      /** If missing, the nodes that have acted, and their new entries. */
      readonly marked?: readonly BoardSpot[];
    };

/** Plays one frame in the game. Its lines must be our own and possible: a player's belong to `Game.play`. */
export function playFrame(game: Game, frame: FrameScript, options: BoardOptions = {}): BoardFrame {
  const turns: GameTurn[] = [];
  const remarks: Remark[] = [];
  for (const line of typeof frame === "string" ? [frame] : frame.lines) {
    const obstacle = game.play(line) && game.direct(line);
    invariant(
      obstacle === undefined && game.last !== null,
      `a film can play ${line}: ${obstacle?.text}`,
    );
    turns.push(game.last);
    remarks.push(...lastMoveRemarks(game));
  }
  const board = createBoard(game, options);
  const played = { board, effects: selectMainRemarks(remarks), marked: changedSpots(turns, board) };
  if (typeof frame === "string") return { ...played, move: lastMoveText(game) };
  const { caption, effects = played.effects, marked = played.marked } = frame;
  return { board, move: caption, effects, marked };
}
