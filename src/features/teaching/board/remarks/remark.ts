import type { Effect, Log, RuleId } from "../../../../raft/index.ts";
import type { CitedSentence } from "../../../../views/wording/index.ts";
import type { NodeStep } from "../../../../trace/index.ts";
import { sectionOfRule } from "../../../../views/wording/narrator/index.ts";

/** One step of a node in a game, and what came of it. */
export interface BoardStep extends NodeStep {
  readonly effects: readonly Effect[];
  /** The logs of all nodes, as the board shows them after the move. */
  readonly logs: readonly Log[];
}

/** A sentence about a move. If there are too many, those with the lowest weight are left out. */
export interface Remark extends CitedSentence {
  readonly weight: number;
  /** The rule that a node has broken, because it leaves that rule out. */
  readonly broken?: RuleId;
}

/** Something that a reader can see on the board, or can do without. */
export function minorRemark(text: string, section: string): Remark {
  return { text, section, weight: 0 };
}

export function remark(text: string, section: string): Remark {
  return { text, section, weight: 1 };
}

/** A change of leader, a commit, a deletion or a response: a summary of many moves must have it. */
export function keyRemark(text: string, section: string): Remark {
  return { text, section, weight: 2 };
}

/** Something that happened only because the nodes leave out this rule. */
export function ignoredRuleRemark(text: string, rule: RuleId): Remark {
  return {
    text: `${text} Raft forbids this, but the rule is left out.`,
    section: sectionOfRule(rule),
    weight: 3,
    broken: rule,
  };
}
