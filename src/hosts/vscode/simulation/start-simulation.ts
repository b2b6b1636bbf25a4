import { l10n } from "vscode";
import type { Action } from "../../../cluster/index.ts";
import { newRecipe, type SimulatorOptions } from "../../../sources/simulator/index.ts";
import type { Simulated } from "../ui/api.ts";
import { simulationArgument } from "../ui/arguments.ts";
import { experiments } from "./experiments.ts";
import { hostSimulation } from "./host-simulation.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import type { Parts } from "../window/parts.ts";
import { chosenSimulation } from "./simulation-choices.ts";

/** Starts a simulated cluster, on which the user can act. It stands in front of the lab's other clusters. */
export async function startSimulation(
  raw: unknown,
  { lab, panel }: Pick<Parts, "lab"> & { readonly panel: Pick<ClusterPanel, "show"> },
): Promise<Simulated | Refused | undefined> {
  const choice = await chosenSimulation(simulationArgument(raw));
  if (choice === undefined) return undefined;
  if (typeof choice === "string") return refuse(choice);
  const { options, speed } = choice;
  const first: readonly Action[] = speed === 1 ? [] : [{ kind: "setSpeed", speed }];
  const advice = adviceFor(options);
  const running = await hostSimulation({ recipe: newRecipe(options), first, ...advice }, lab);
  const { seed } = options;
  const name = l10n.t("Simulation {0}", seed);
  lab.runs.add({ name, run: running.run, running, origin: null });
  lab.toFront(running);
  panel.show();
  return { seed, members: running.cluster.members };
}

/** The moves of an experiment are made for five nodes that leave out this rule alone. */
function adviceFor({ size, ignoring = [] }: SimulatorOptions): { readonly advice?: string } {
  const [rule, ...others] = ignoring;
  if (rule === undefined || others.length > 0 || size !== 5) return {};
  const { moves } = experiments()[rule];
  return moves === undefined ? {} : { advice: moves };
}
