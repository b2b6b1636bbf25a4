import type { Clue, IndexVariable, PossibleCause } from "../../../../rules/index.ts";
import type { Call } from "./facts.ts";

type Variables = readonly IndexVariable[];

/** A cause that the evidence leaves open, and where to look for it. */
export function possibleCause(text: string, ...clues: readonly Clue[]): PossibleCause {
  return { text, clues };
}

/** The cause that a restarted node has not read a part of its saved state. */
export function unreadStateCause(text: string): PossibleCause {
  return { text, reason: "state-not-read", clues: [{ kind: "restart" }] };
}

/** Points at the code that handles the call. */
export function handlerClue({ method }: Pick<Call, "method">, variables: Variables = []): Clue {
  return { kind: "handler", method, variables };
}

/** Points at the code that makes the call. */
export function callerClue({ method }: Pick<Call, "method">, variables: Variables = []): Clue {
  return { kind: "caller", method, variables };
}

/** Points at the code that gets the reply to the call. */
export function replyClue({ method }: Pick<Call, "method">, variables: Variables = []): Clue {
  return { kind: "reply", method, variables };
}

/** Points at the statement behind a message of the call, if the trace has that message. */
export function messageClues(kind: "grant" | "call" | "ownVote", call: Call): readonly Clue[] {
  const sent = kind === "grant" ? call.replyEvent : call.requestEvent;
  return sent === undefined ? [] : [{ kind, sent }];
}

/** Where a node that has lost state at a restart may be wrong, if we do not see what it saves. */
export const restartClues: readonly Clue[] = [{ kind: "restart" }, { kind: "save" }];

export const persistenceAdvice =
  "A node must save its term, its vote and its log, and read them when it starts";
