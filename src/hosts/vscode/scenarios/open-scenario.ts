import type { ThreadSpec } from "../../../platform/node/index.ts";
import { Run } from "../../../run/index.ts";
import { createThreadedSource } from "../../../run/node/index.ts";
import type { PlayedScenario, ScenarioTask } from "../../../sources/scenario/index.ts";

export interface ScenarioOptions extends ScenarioTask {
  readonly thread: ThreadSpec;
  readonly signal: AbortSignal;
}

/** Runs a scenario in a thread of its own. Rejects if it is aborted. */
export async function openScenario(
  options: ScenarioOptions,
): Promise<PlayedScenario & { readonly run: Run }> {
  const { thread, text, keep, signal } = options;
  const source = createThreadedSource<never, PlayedScenario>(thread, {
    text,
    keep,
  } satisfies ScenarioTask);
  const run = new Run(source, { retention: { keep } });
  return { ...(await run.start(signal)), run };
}
