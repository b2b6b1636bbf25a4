import {
  InvariantViolation,
  RaftNode,
  rules,
  type RaftState,
  type RuleId,
} from "../../../../raft/index.ts";
import { ruleExplanation, type Explanation } from "./explanation.ts";
import { observeStateChanges, type NodeStep } from "../../../../trace/index.ts";

/**
 * In a simulation, a node can ignore rules of Raft. This finds the ignored rules that would have changed
 * the step.
 */
export function explainIgnoredRules(step: NodeStep): readonly Explanation[] {
  const { id, ignoring } = step.before;
  if (ignoring.length === 0) return [];
  const done = outcomeOf(step, ignoring);
  return rules.flatMap((rule) => {
    if (!ignoring.includes(rule.id)) return [];
    const others = ignoring.filter((each) => each !== rule.id);
    if (outcomeOf(step, others) === done) return [];
    return [
      ruleExplanation(
        rule.id,
        `This step differs from Raft, because ${id} leaves out a rule: ${rule.says}`,
      ),
    ];
  });
}

/** Everything that a step changes and requests, as text that can be compared. */
function outcomeOf({ before, input, now }: NodeStep, ignoring: readonly RuleId[]): string {
  const state: RaftState = { ...before, ignoring };
  const node = RaftNode.at(state);
  try {
    const effects = node.step(input, now);
    return JSON.stringify([observeStateChanges(state, node.state), effects]);
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
    return error.message;
  }
}
