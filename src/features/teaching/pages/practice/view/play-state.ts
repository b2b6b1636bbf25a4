import type { BoardMessage, BoardFrame } from "../board.ts";
import type { MessageNumbers } from "../message-numbers.ts";
import type { MoveOffer } from "../protocol.ts";
import { hasSpot } from "../spots.ts";

/** A moment of a puzzle or of a film. A film offers no moves. */
export interface PlayState {
  readonly frame: BoardFrame;
  readonly numbers: MessageNumbers;
  readonly offers: readonly MoveOffer[];
  /** How many moves have led to this frame. */
  readonly moves: number;
  readonly isFilm: boolean;
  /** See `PuzzleScreen`. */
  readonly hasWideMoves?: boolean;
  /** A win marks the entries that the goal is about, and not those that the last move has changed. */
  readonly isWon?: boolean;
}

/** The first move of a puzzle, if the player has no choice. The page then asks for that click. */
export function forcedFirstMove({ moves, offers }: PlayState): MoveOffer | undefined {
  return moves === 0 && offers.length === 1 ? offers[0] : undefined;
}

/** The classes that a message has both in the picture and in the list. */
export function messageClasses(
  { key, isDelivered }: BoardMessage,
  { frame, numbers }: PlayState,
): string {
  const isMarked = hasSpot(frame.marked, { kind: "message", key });
  return [numbers.get(key)?.isNew && "is-new", isDelivered && "is-copy", isMarked && "is-marked"]
    .filter(Boolean)
    .join(" ");
}
