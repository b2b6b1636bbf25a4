import { gameLimits, type Game, type GameTurn } from "../../../sources/scenario/index.ts";
import type { Board, BoardFrame, BoardSpot } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { createBoard, type BoardOptions } from "./create-board.ts";
import { lastMoveRemarks, selectMainRemarks } from "./move-remarks.ts";
import { formatMessageMove, formatNodeMove, isClientRetry } from "./move-offers.ts";
import { findGoalEntries, goalEntrySpots } from "./goal-entries.ts";

/** The board, with the game's last move and what it has caused. After a win it marks the entry that the goal is about. */
export function createBoardFrame(game: Game, options: BoardOptions = {}): BoardFrame {
  const board = createBoard(game, options);
  const [goalEntry] = findGoalEntries(game);
  const acted = game.last === null ? [] : changedSpots([game.last], board);
  return {
    board,
    move: lastMoveText(game),
    effects: [...selectMainRemarks(lastMoveRemarks(game)), ...limitSentences(game)],
    marked: goalEntry === undefined ? acted : goalEntrySpots(goalEntry, game),
  };
}

/** The last move in the words of its offer. Empty before the first move, and after a step. */
export function lastMoveText({ last, requests }: Game): string {
  if (last === null || last.move === null) return "";
  const { move, envelope, inputs } = last;
  if ("to" in move)
    return envelope === undefined ? "" : formatMessageMove(move.kind, envelope).description;
  const isLeader = inputs[0]?.before.role.kind === "leader";
  const isRetry = isClientRetry(move, requests.slice(0, -1));
  return formatNodeMove(move, { isLeader, isRetry }).description;
}

/** Says why the player has fewer moves than before. */
function limitSentences(game: Game): readonly CitedSentence[] {
  if (game.isWon || game.scenario.puzzle === undefined) return [];
  if (game.made.length >= gameLimits.moves) {
    const text = `You have made ${gameLimits.moves} moves, which is the limit. Undo some, or start over.`;
    return [{ text, section: "" }];
  }
  if (!game.isCrowded) return [];
  const text = `The network is full: timers and clients wait until fewer than ${gameLimits.waiting} messages are on their way.`;
  return [{ text, section: "" }];
}

/** The nodes that have acted in these turns, and the entries that they have written or, as leaders, committed. */
export function changedSpots(turns: readonly GameTurn[], board: Board): readonly BoardSpot[] {
  const events = turns.flatMap((turn) => turn.events);
  return board.nodes.flatMap(({ id: node, log, role }): readonly BoardSpot[] => {
    const own = events.filter((event) => event.node === node);
    if (own.length === 0) return [];
    const indexes = own.flatMap((event) => {
      if (event.kind === "appended") return event.entries.map((_, at) => event.first + at);
      return event.kind === "committed" && role === "leader" ? [event.index] : [];
    });
    const entries = [...new Set(indexes)].filter((index) => index <= log.length);
    return [
      { kind: "node", node },
      ...entries.map((index): BoardSpot => ({ kind: "entry", node, index })),
    ];
  });
}
