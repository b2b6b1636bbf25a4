import assert from "node:assert/strict";
import {
  parseScenario,
  runScenario,
  type ScenarioOutcome,
} from "../../../../src/sources/scenario/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";

/** The number of lines before the steps of `text`. */
export const headingLines = 3;

/** A scenario with these steps. The first step is on line 4. */
export function text(steps: string, nodes = 3): string {
  return ["title  A test", "shows  It works.", `nodes  ${nodes}`, steps].join("\n");
}

/** The mistakes in a text, each as `line:column text`. */
export function problemsIn(whole: string): readonly string[] {
  const parsed = parseScenario(whole);
  if (parsed.kind === "scenario") return [];
  return parsed.problems.map(({ line, column, text: what }) => `${line}:${column} ${what}`);
}

/** Runs the steps with a cluster of three. */
export function outcomeOf(steps: string, listener?: (event: TraceEvent) => void): ScenarioOutcome {
  const parsed = parseScenario(text(steps));
  assert(parsed.kind === "scenario", problemsIn(text(steps)).join("\n"));
  return runScenario(parsed.scenario, listener);
}

/** The failures, each as `line text`. Findings of the checks come last. */
export function failuresOf(steps: string): readonly string[] {
  const { failures, findings } = outcomeOf(steps);
  return [
    ...failures.map(({ line, text: what }) => `${line} ${what}`),
    ...findings.map(({ code, text: what }) => `${code}: ${what}`),
  ];
}
