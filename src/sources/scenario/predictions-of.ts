import type { Prediction } from "../../run/index.ts";
import type { StepStart } from "./run-scenario.ts";
import type { ScenarioOutcome } from "./run.ts";

/**
 * The question of a scenario, if it has one and its run is kept between the moments `from` and `to`. A
 * scenario that fails asks nothing: its answer may be wrong.
 */
export function predictionsOf(
  starts: readonly StepStart[],
  { failures, findings }: ScenarioOutcome,
  kept: { readonly from: number; readonly to: number },
): readonly Prediction[] {
  const steps = starts.map(({ step }) => step);
  const ask = steps.find((step) => step.kind === "ask");
  const answer = steps.find((step) => step.kind === "answer");
  if (ask === undefined || answer === undefined || failures.length + findings.length > 0) return [];
  const momentOf = (step: typeof ask | typeof answer) => starts[steps.indexOf(step)]?.seq ?? 0;
  const [seq, shownAt] = [momentOf(ask), momentOf(answer)];
  if (seq < kept.from || shownAt > kept.to) return [];
  const { question, choices } = ask;
  const right = choices.findIndex(({ text }) => text === answer.right.text);
  return [{ seq, shownAt, until: null, question, choices, right, why: answer.why }];
}
