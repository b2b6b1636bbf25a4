import type { Action, Listener } from "../../cluster/index.ts";
import { untilAborted, type RunSource } from "../../run/index.ts";
import type { ReplayRecipe } from "./recipe.ts";
import { SimulatedCluster, type RealTime } from "./simulated-cluster.ts";

export interface SimulationSource extends RunSource {
  readonly control: SimulatedCluster;
  /** Resolves when the run has reached the end of its recipe. Never, if it is stopped before. */
  readonly begun: Promise<void>;
}

/**
 * A simulated cluster in real time. The actions `first` are carried out before anything else happens. The run
 * has the events before `firstEvent` already.
 */
export function simulationSource(
  recipe: ReplayRecipe,
  first: readonly Action[],
  advice?: string,
  firstEvent = recipe.events,
): SimulationSource {
  const { seed, ignoring = [] } = recipe.options;
  let listener: Listener | undefined;
  const cluster = new SimulatedCluster({
    recipe,
    realTime,
    firstEvent,
    listener: (event) => listener?.(event),
  });
  const begun = Promise.withResolvers<void>();
  return {
    description: {
      about: { kind: "simulation", recipe: { seed } },
      recorded: "everything",
      date: Date.now(),
      ignoring,
      ...(advice !== undefined && { advice }),
    },
    members: cluster.members,
    control: cluster,
    begun: begun.promise,
    async feed(into, signal) {
      listener = (event) => into.take(event);
      first.forEach((action, at) => cluster.act(`first ${at}`, action));
      cluster.start(begun.resolve);
      await untilAborted(signal);
      cluster.close();
    },
  };
}

const realTime: RealTime = {
  now: () => performance.now(),
  after: (millis, act) => {
    const timer = setTimeout(act, millis);
    return () => clearTimeout(timer);
  },
};
