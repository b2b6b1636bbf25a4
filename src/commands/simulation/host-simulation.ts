import type { Action } from "../../cluster/index.ts";
import { untilAborted, type RunOptions } from "../../run/index.ts";
import { simulationSource, type ReplayRecipe } from "../../sources/simulator/index.ts";
import type { CommandContext } from "../lab/command.ts";
import { runningCluster, type RunningCluster } from "../lab/running-cluster.ts";

export interface HostSimulationOptions extends Pick<RunOptions, "continues"> {
  readonly recipe: ReplayRecipe;
  /** These actions are carried out before anything else happens. */
  readonly first: readonly Action[];
  /** What the user should try in this simulation. */
  readonly advice?: string;
  /** Ends the simulation before it is ready. The promise then rejects. */
  readonly signal?: AbortSignal;
}

/**
 * Runs a simulated cluster as one of the lab's clusters. Resolves when it has reached the end of its
 * recipe.
 */
export async function hostSimulation(
  {
    recipe,
    first,
    advice,
    signal = new AbortController().signal,
    ...options
  }: HostSimulationOptions,
  { lab }: Pick<CommandContext, "host" | "lab">,
): Promise<RunningCluster> {
  signal.throwIfAborted();
  const source = simulationSource(recipe, first, advice, options.continues?.seq ?? 0);
  const running = runningCluster(source, null, options);
  lab.follow(running);
  await Promise.race([source.begun, untilAborted(signal)]);
  if (signal.aborted) await running.stop();
  signal.throwIfAborted();
  return running;
}
