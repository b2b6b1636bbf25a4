import type { ExtensionContext } from "vscode";
import type { ReaderGuess } from "../../../views/panel/index.ts";

const key = "raftLab.hasTakenTour";
const guessesKey = "raftLab.tourGuesses";

/** Whether the user has ever followed the guided tour to its end, in any window. */
export function hasTakenTour({ globalState }: ExtensionContext): boolean {
  return globalState.get(key) === true;
}

/** The user's guesses in the last tour in which they made any. */
export function guessesOfTour({ globalState }: ExtensionContext): readonly ReaderGuess[] {
  const stored = globalState.get(guessesKey);
  return Array.isArray(stored) ? stored.filter(isGuess) : [];
}

export function rememberTour(
  { globalState }: ExtensionContext,
  guesses: readonly ReaderGuess[],
): void {
  void globalState.update(key, true);
  if (guesses.length > 0) void globalState.update(guessesKey, guesses);
}

function isGuess(stored: unknown): stored is ReaderGuess {
  return ["question", "chosen", "answer"].every(
    (name) => typeof Reflect.get(Object(stored), name) === "string",
  );
}
