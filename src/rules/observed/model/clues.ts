import type { Clue, PossibleCause } from "../../finding.ts";
import type { Call } from "./facts.ts";

/** A cause that the evidence leaves open, and where to look for it. */
export function maybe(text: string, ...clues: readonly Clue[]): PossibleCause {
  return { text, clues };
}

/** Points at the handler of the call, at a line with one of these words. */
export function handlerClue({ method }: Pick<Call, "method">, mentions: readonly string[]): Clue {
  return { kind: "handler", method, mentions };
}

/** Points at the code that makes the call, at a line with one of these words. */
export function callerClue({ method }: Pick<Call, "method">, mentions: readonly string[]): Clue {
  return { kind: "caller", method, mentions };
}

/** Where a node that has lost state at a restart may be wrong, if we do not see what it saves. */
export const restartClues: readonly Clue[] = [{ kind: "restart" }, { kind: "save" }];

export const mustSave =
  "A node must save its term, its vote and its log, and read them when it starts";
