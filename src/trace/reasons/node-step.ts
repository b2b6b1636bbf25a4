import type { Input, Message, Millis, RaftState } from "../../raft/index.ts";

// The algorithm reports nothing about its decisions. The files of this folder work them out from a step, as
// data, for the narrator and for the rules of Figure 2.

/** One step of a node, as it is seen from outside. */
export interface NodeStep {
  readonly before: RaftState;
  readonly input: Input;
  readonly after: RaftState;
  readonly now: Millis;
}

export type MessageOfKind<Kind extends Message["kind"]> = Extract<Message, { readonly kind: Kind }>;

/**
 * What the node made of the term of a message (§5.1). A newer term is `notAdopted` if the node turns a
 * request for its vote away (end of §6), or leaves the rule out. The node then does nothing with the message.
 */
export function termReasonOf(
  { before, after }: NodeStep,
  { term }: Message,
): "older" | "same" | "adopted" | "notAdopted" {
  if (term < before.currentTerm) return "older";
  if (term === before.currentTerm) return "same";
  return after.currentTerm >= term ? "adopted" : "notAdopted";
}

/** The state in which the node handled the content of a message: a newer term first makes it a follower. */
export function stateAfterTermUpdate(step: NodeStep, message: Message): RaftState {
  if (termReasonOf(step, message) !== "adopted") return step.before;
  const role = { kind: "follower", leaderId: null } as const;
  return { ...step.before, currentTerm: message.term, votedFor: null, role };
}
