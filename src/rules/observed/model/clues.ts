import type { Clue } from "../../finding.ts";
import type { Call } from "./facts.ts";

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
  "Raft works only if a node saves its term, its vote and its log, and reads them when it starts";
