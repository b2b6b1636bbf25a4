import * as v from "valibot";
import { storedText, storeText } from "../../../hosts/web/ui/storage.ts";

const movesSchema = v.array(v.string());

/** The moves of each puzzle in `localStorage`. Each puzzle has its own key, so tabs with different puzzles never conflict. */
export class SavedMoves {
  readonly #keyOf: (puzzleId: string) => string;
  /** The moves that this tab has last loaded or saved, by the id of the puzzle. */
  readonly #known = new Map<string, readonly string[]>();

  constructor(keyOf: (puzzleId: string) => string) {
    this.#keyOf = keyOf;
  }

  /** Undefined if this tab already has the puzzle's moves. They may be newer than those in a full storage. */
  load(puzzleId: string): readonly string[] | undefined {
    if (this.#known.has(puzzleId)) return undefined;
    const moves = readMoves(storedText(this.#keyOf(puzzleId)) ?? "[]");
    this.#known.set(puzzleId, moves);
    return moves;
  }

  /** Writes only a change. Otherwise a tab that merely shows the puzzle would undo the work of another tab. */
  save(puzzleId: string, moves: readonly string[]): void {
    const text = JSON.stringify(moves);
    if (text === JSON.stringify(this.#known.get(puzzleId) ?? [])) return;
    this.#known.set(puzzleId, moves);
    storeText(this.#keyOf(puzzleId), moves.length === 0 ? undefined : text);
  }

  /** Call this when the keys have been removed. */
  forget(): void {
    this.#known.clear();
  }
}

function readMoves(text: string): readonly string[] {
  try {
    return v.parse(movesSchema, JSON.parse(text));
  } catch {
    return [];
  }
}
