import type { ExtensionContext } from "vscode";
import type { PracticePlace } from "../../../teaching/practice/index.ts";
import { exerciseNamed } from "./practise-argument.ts";

/** Holds the id of the exercise, and then the moves. */
const key = "raftLab.practice.place";

/** What the page showed before the window was reloaded; undefined if that cannot be shown again. */
export function lastPlace({ workspaceState }: ExtensionContext): PracticePlace | undefined {
  const kept: unknown = workspaceState.get(key);
  const [id, ...moves] = Array.isArray(kept) ? kept.map(String) : [];
  return id === undefined ? undefined : { exercise: exerciseNamed(id), moves };
}

export function rememberPlace(
  { workspaceState }: ExtensionContext,
  place: PracticePlace | null,
): void {
  void workspaceState.update(key, place === null ? undefined : [place.exercise.id, ...place.moves]);
}
