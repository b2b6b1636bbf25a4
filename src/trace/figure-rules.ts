import {
  firstDifference,
  ignores,
  lastIndex,
  progressOf,
  termAt,
  type Message,
} from "../raft/index.ts";
import type { NodeStep } from "./node-step.ts";

/** The rules of Figure 2, in the same order. The panel has their texts. */
export const figureRules = [
  "refuse-old-candidate",
  "vote-once-and-up-to-date",
  "refuse-old-leader",
  "previous-entry-matches",
  "remove-conflicts",
  "append-missing",
  "follow-commit",
  "apply-committed",
  "adopt-newer-term",
  "answer-requests",
  "stand-on-timeout",
  "begin-election",
  "win-by-majority",
  "give-way-to-leader",
  "stand-again",
  "send-heartbeats",
  "take-commands",
  "send-from-next-index",
  "note-agreement",
  "go-back-on-refusal",
  "commit-own-term",
] as const;

export type FigureRule = (typeof figureRules)[number];

/**
 * The rules of Figure 2 that a node followed in a step. They are computed from the two
 * states, because the algorithm itself reports nothing.
 */
export function rulesOfStep(step: NodeStep): readonly FigureRule[] {
  const { input } = step;
  const ofMessage = input.kind === "receive" ? rulesOfReceipt(step, input.message) : [];
  return [...ofMessage, ...rulesOfElection(step), ...rulesOfLeader(step)];
}

/** The rules that a node follows when it sends a message. */
export function rulesOfSending(message: Message): readonly FigureRule[] {
  switch (message.kind) {
    case "AppendEntries":
      return [message.entries.length === 0 ? "send-heartbeats" : "send-from-next-index"];
    case "AppendEntriesReply":
    case "RequestVoteReply":
      return ["answer-requests"];
    case "RequestVote":
      return ["begin-election"];
    default:
      return [];
  }
}

function rulesOfReceipt(step: NodeStep, message: Message): readonly FigureRule[] {
  const { before, after } = step;
  const isNewer = message.term > before.currentTerm && after.currentTerm >= message.term;
  const adopted: readonly FigureRule[] = isNewer ? ["adopt-newer-term"] : [];
  switch (message.kind) {
    case "RequestVote":
      return [...adopted, ...rulesOfVote(step, message)];
    case "AppendEntries":
      return [...adopted, ...rulesOfEntries(step, message)];
    case "AppendEntriesReply":
      return [...adopted, ...rulesOfAnswer(step, message.from)];
    default:
      return adopted;
  }
}

function rulesOfVote({ before, after }: NodeStep, { term }: Message): readonly FigureRule[] {
  if (term < before.currentTerm) return ["refuse-old-candidate"];
  // A node that hears a leader may ignore the request (end of §6).
  return after.currentTerm === term ? ["vote-once-and-up-to-date"] : [];
}

function rulesOfEntries(
  { before, after }: NodeStep,
  message: Extract<Message, { readonly kind: "AppendEntries" }>,
): readonly FigureRule[] {
  const { term, prevLogIndex, prevLogTerm } = message;
  if (term < before.currentTerm && !ignores(before, "old-terms-are-refused")) {
    return ["refuse-old-leader"];
  }
  const rules: FigureRule[] = [];
  if (before.role.kind === "candidate" && after.role.kind === "follower") {
    rules.push("give-way-to-leader");
  }
  const { log } = before;
  const isKnown = prevLogIndex < log.start || termAt(log, prevLogIndex) === prevLogTerm;
  if (!isKnown && after.log === log) rules.push("previous-entry-matches");
  if (after.log !== log) {
    const first = firstDifference(log, after.log);
    if (first <= lastIndex(log)) rules.push("remove-conflicts");
    if (first <= lastIndex(after.log)) rules.push("append-missing");
  }
  if (after.commitIndex > before.commitIndex) rules.push("follow-commit");
  return rules;
}

function rulesOfAnswer({ before, after }: NodeStep, from: string): readonly FigureRule[] {
  if (before.role.kind !== "leader" || after.role.kind !== "leader") return [];
  const [was, is] = [progressOf(before.role, from), progressOf(after.role, from)];
  if (was === undefined || is === undefined) return [];
  if (is.matchIndex > was.matchIndex) return ["note-agreement"];
  return is.nextIndex < was.nextIndex ? ["go-back-on-refusal"] : [];
}

function rulesOfElection({ before, after }: NodeStep): readonly FigureRule[] {
  const hasStood = after.currentTerm > before.currentTerm && after.votedFor === after.id;
  const hasWon = before.role.kind !== "leader" && after.role.kind === "leader";
  const stood: readonly FigureRule[] = hasStood
    ? [before.role.kind === "candidate" ? "stand-again" : "stand-on-timeout", "begin-election"]
    : [];
  return hasWon ? [...stood, "win-by-majority"] : stood;
}

function rulesOfLeader({ before, input, after }: NodeStep): readonly FigureRule[] {
  if (before.role.kind !== "leader" || after.role.kind !== "leader") return [];
  const hasTaken = input.kind === "propose" && after.log !== before.log;
  const taken: readonly FigureRule[] = hasTaken ? ["take-commands"] : [];
  return after.commitIndex > before.commitIndex ? [...taken, "commit-own-term"] : taken;
}
