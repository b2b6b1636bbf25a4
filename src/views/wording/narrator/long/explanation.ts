import {
  majorityOf,
  isJoint,
  leaderOf,
  type Configuration,
  type LogIndex,
  type Message,
  type Millis,
  type NodeId,
  type RaftState,
  type RuleId,
  type Term,
} from "../../../../raft/index.ts";
import type { NodeStep } from "../../../../trace/index.ts";
import { sectionOfRule } from "../section-of-rule.ts";
import { formatEntryIndexRange } from "../phrases.ts";

// The types and the phrases that all files of this folder use.

/** A rule that decided something in a step of a node, and why it did. */
export interface Explanation {
  /** The section of the paper or of the dissertation; empty if neither has the rule. */
  readonly section: string;
  /** The id of the rule in `rules`; null if it is not in that list. */
  readonly rule: RuleId | null;
  /** One or two sentences. They name nodes by their ids. */
  readonly text: string;
  /** It is about something that the node did not do. */
  readonly isAside?: true;
}

export function ruleExplanation(id: RuleId, text: string): Explanation {
  return { section: sectionOfRule(id), rule: id, text };
}

/** An explanation without a rule from `rules`, the list of rules that a simulation can ignore. */
export function sectionExplanation(section: string, text: string): Explanation {
  return { section, rule: null, text };
}

/** Explains a message that came too late: the node is in a newer term already. */
export function explainStaleMessage(
  { before }: NodeStep,
  { kind, from, term }: Message,
): Explanation {
  const { id, currentTerm } = before;
  const text = `${id} ignores the ${kind} from ${from}: it is from term ${term}, and ${id} is in term ${currentTerm}.`;
  return sectionExplanation("§5.1", text);
}

/** For a node that does not lead: tells which node does, if it knows. */
export function knownLeaderText(state: RaftState): string {
  const leader = leaderOf(state);
  return leader === null ? "it is not the leader and knows of none" : `${leader} is the leader`;
}

/** For example `ends with entry 7 of term 3`. */
export function logEndPhrase(index: LogIndex, term: Term): string {
  return index === 0 ? "is empty" : `ends with entry ${index} of term ${term}`;
}

export function indexesText(first: LogIndex, last: LogIndex): string {
  return formatEntryIndexRange(first, last);
}

export function millisText(millis: Millis): string {
  return `${Math.round(millis)} ms`;
}

/**
 * For example `3 of 5 nodes`. During a change of the members (§6), it counts the old and the new members
 * apart.
 */
export function voterCountText(
  configuration: Configuration,
  isCounted: (node: NodeId) => boolean,
): string {
  const { voters, outgoing, learners } = configuration;
  const count = (nodes: readonly NodeId[]) => nodes.filter(isCounted).length;
  if (isJoint(configuration)) {
    const old = `${count(outgoing)} of ${outgoing.length} old members`;
    return `${count(voters)} of ${voters.length} new members and ${old}`;
  }
  const what = learners.length === 0 ? "node" : "voter";
  return `${count(voters)} of ${voters.length} ${what}${voters.length === 1 ? "" : "s"}`;
}

/**
 * How many nodes make a majority, for example `3`. During a change of the members (§6), both the old and
 * the new members need a majority.
 */
export function majorityText(configuration: Configuration): string {
  if (isJoint(configuration)) return "a majority of each";
  return String(majorityOf(configuration.voters.length));
}
