import type { Message, NodeId } from "../raft/index.ts";
import { findNewAcknowledgement, loweredNextIndex } from "./reasons/commits.ts";
import { appendReasonOf, logRewriteOf, senderReasonOf } from "./reasons/entries.ts";
import { termReasonOf, type MessageOfKind, type NodeStep } from "./reasons/node-step.ts";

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

/** The rules of Figure 2 that a node followed in a step. */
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
  const isNewer = termReasonOf(step, message) === "adopted";
  const adopted: readonly FigureRule[] = isNewer ? ["adopt-newer-term"] : [];
  switch (message.kind) {
    case "RequestVote":
      return [...adopted, ...rulesOfVote(step, message)];
    case "AppendEntries":
      return [...adopted, ...rulesOfEntries(step, message)];
    case "AppendEntriesReply":
      return [...adopted, ...rulesOfReply(step, message.from)];
    default:
      return adopted;
  }
}

function rulesOfVote(step: NodeStep, request: Message): readonly FigureRule[] {
  const term = termReasonOf(step, request);
  if (term === "notAdopted") return [];
  return [term === "older" ? "refuse-old-candidate" : "vote-once-and-up-to-date"];
}

function rulesOfEntries(
  step: NodeStep,
  request: MessageOfKind<"AppendEntries">,
): readonly FigureRule[] {
  const sender = senderReasonOf(step, request);
  if (sender.kind !== "followed")
    return sender.kind === "refusedAsOld" ? ["refuse-old-leader"] : [];
  const { before, after } = step;
  const rewrite = logRewriteOf(step);
  const rules: FigureRule[] = [];
  if (before.role.kind === "candidate") rules.push("give-way-to-leader");
  if (appendReasonOf(step, request).kind !== "accepted") rules.push("previous-entry-matches");
  if (rewrite?.hasDeleted) rules.push("remove-conflicts");
  if (rewrite?.hasAppended) rules.push("append-missing");
  if (after.commitIndex > before.commitIndex) rules.push("follow-commit");
  return rules;
}

function rulesOfReply(step: NodeStep, from: NodeId): readonly FigureRule[] {
  if (step.after.role.kind !== "leader") return [];
  if (findNewAcknowledgement(step) !== undefined) return ["note-agreement"];
  return loweredNextIndex(step, from) === undefined ? [] : ["go-back-on-refusal"];
}

function rulesOfElection({ before, after }: NodeStep): readonly FigureRule[] {
  const hasStartedElection = after.currentTerm > before.currentTerm && after.votedFor === after.id;
  const hasWon = before.role.kind !== "leader" && after.role.kind === "leader";
  const candidateRules: readonly FigureRule[] = hasStartedElection
    ? [before.role.kind === "candidate" ? "stand-again" : "stand-on-timeout", "begin-election"]
    : [];
  return hasWon ? [...candidateRules, "win-by-majority"] : candidateRules;
}

function rulesOfLeader({ before, input, after }: NodeStep): readonly FigureRule[] {
  if (before.role.kind !== "leader" || after.role.kind !== "leader") return [];
  const hasAppendedProposal = input.kind === "propose" && after.log !== before.log;
  const proposalRules: readonly FigureRule[] = hasAppendedProposal ? ["take-commands"] : [];
  return after.commitIndex > before.commitIndex
    ? [...proposalRules, "commit-own-term"]
    : proposalRules;
}
