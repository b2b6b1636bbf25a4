import type { Caption } from "../../run/index.ts";
import type { StepStart } from "./run-scenario.ts";
import type { ScenarioOutcome } from "./run.ts";

/**
 * The captions among the steps that a run has reached. An answer and the end of the run each end a caption,
 * because the panel then says what the scenario shows.
 */
export function captionsOf(
  starts: readonly StepStart[],
  { events, millis }: ScenarioOutcome,
): readonly Caption[] {
  if (starts.every(({ step }) => step.kind !== "caption")) return [];
  const captions = starts.flatMap(({ step, seq, time }): readonly Caption[] => {
    if (step.kind === "answer") return [{ seq, time, text: null }];
    return step.kind === "caption" ? [{ seq, time, text: step.text }] : [];
  });
  if (captions.at(-1)?.seq === events) return captions;
  return [...captions, { seq: events, time: millis, text: null }];
}
