import type { Action } from "../../cluster/index.ts";
import { newRecipe, type SimulatorOptions } from "../../sources/simulator/index.ts";
import type { Refused, Simulated } from "../host/command-results.ts";
import { simulationArgument } from "../host/arguments.ts";
import type { CommandContext } from "../lab/command.ts";
import { omittedRuleExperiments } from "./experiments.ts";
import { hostSimulation } from "./host-simulation.ts";
import { resolveSimulationOptions } from "./simulation-choices.ts";

/** Starts a simulated cluster, on which the user can act. It stands in front of the lab's other clusters. */
export async function startSimulation(
  raw: unknown,
  context: CommandContext,
): Promise<Simulated | Refused | undefined> {
  const { host, lab, panel } = context;
  const choice = await resolveSimulationOptions(simulationArgument(raw), host);
  if (choice === undefined) return undefined;
  if (typeof choice === "string") return host.refuse(choice);
  const { options, speed } = choice;
  const first: readonly Action[] = speed === 1 ? [] : [{ kind: "setSpeed", speed }];
  const advice = experimentAdvice(options);
  const running = await hostSimulation({ recipe: newRecipe(options), first, ...advice }, context);
  const { seed } = options;
  const name = `Simulation ${seed}`;
  lab.runs.add({ name, run: running.run, running, origin: null });
  lab.bringToFront(running);
  panel.show();
  return { seed, members: running.cluster.members };
}

/** The moves of an experiment are made for five nodes that leave out this rule alone. */
export function experimentAdvice({ size, ignoring = [] }: SimulatorOptions): {
  readonly advice?: string;
} {
  const [rule, ...others] = ignoring;
  if (rule === undefined || others.length > 0 || size !== 5) return {};
  const { moves } = omittedRuleExperiments()[rule];
  return moves === undefined ? {} : { advice: moves };
}
