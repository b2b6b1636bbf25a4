import type { Input, Message, RaftNode } from "../../../../../../src/raft/index.ts";
import { explainStep } from "../../../../../../src/views/wording/narrator/long/explain-step.ts";
import type { Explanation } from "../../../../../../src/views/wording/narrator/long/explanation.ts";
import { now, step } from "../../../../raft/cases.ts";

// Steps are written as in the tests of the algorithm: see test/unit/raft/cases.ts.

/** Gives the node an input, and returns the explanations of that step. */
export function stepAndExplain(node: RaftNode, input: Input, at = now): readonly Explanation[] {
  const before = node.state;
  step(node, input, at);
  return explainStep({ before, input, after: node.state, now: at });
}

/** The explanations as text, each after its section of the paper. */
export function inputTexts(node: RaftNode, input: Input, at = now): readonly string[] {
  return stepAndExplain(node, input, at).map(({ section, text }) => `${section} ${text}`.trim());
}

export function messageTexts(node: RaftNode, message: Message, at = now): readonly string[] {
  return inputTexts(node, { kind: "receive", message }, at);
}
