import * as v from "valibot";
import type { SavedPracticeState } from "../practice/index.ts";

/** In `sessionStorage`, so each tab has its own. A phone reloads a tab by itself. */
const key = `raftLab.practice.moves ${location.pathname}${location.search}`;

const savedSchema = v.object({ id: v.string(), moves: v.array(v.string()) });

/** Keeps the moves of the puzzle that is shown, for a reload. Null forgets them. */
export function savePuzzleMoves(state: SavedPracticeState | null): void {
  try {
    if (state?.exercise.kind !== "puzzle") sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify({ id: state.exercise.id, moves: state.moves }));
  } catch {
    // The page already warns that the browser stores nothing.
  }
}

export function loadPuzzleMoves(): SavedPracticeState | undefined {
  try {
    const { id, moves } = v.parse(savedSchema, JSON.parse(sessionStorage.getItem(key) ?? ""));
    return { exercise: { kind: "puzzle", id }, moves };
  } catch {
    return undefined;
  }
}
