import type { Action } from "../../../cluster/index.ts";
import type { SimulationPicture, Source } from "../../../views/panel/index.ts";
import { rules } from "../../../raft/index.ts";
import { SimulatedCluster, type RealTime, type Recipe } from "../../../sources/simulator/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { ClusterBundle } from "../window/cluster-bundle.ts";
import type { Lab } from "../window/lab.ts";
import type { RunningCluster, RunningOptions } from "../window/running-cluster.ts";

export interface SimulationToHost extends Pick<RunningOptions, "before"> {
  readonly recipe: Recipe;
  readonly bundle: ClusterBundle;
  /** These actions are carried out before anything else happens. */
  readonly first: readonly Action[];
  /** Ends the simulation before it is ready. The promise then rejects. */
  readonly signal?: AbortSignal;
}

/**
 * Runs a simulated cluster as one of the lab's clusters. Resolves when it has reached the end of its
 * recipe.
 */
export async function hostSimulation(
  { recipe, bundle, before, first, signal }: SimulationToHost,
  lab: Lab,
): Promise<RunningCluster> {
  signal?.throwIfAborted();
  const { seed, ignoring = [] } = recipe.options;
  const simulation: SimulationPicture = {
    seed,
    without: rules
      .filter(({ id }) => ignoring.includes(id))
      .map(({ says, section }) => ({ text: says, section })),
  };
  const cluster = new SimulatedCluster({
    recipe,
    realTime,
    listener: (event: TraceEvent) => lab.take(running, event),
  });
  const running = lab.host({
    cluster,
    files: null,
    bundle,
    source: (one) => sourceOf(one, simulation),
    ...(before && { before }),
  });
  first.forEach((action, at) => cluster.act(`first ${at}`, action));
  await new Promise<void>((begun, failed) => {
    const giveUp = (): void => {
      cluster.close();
      failed(signal?.reason);
    };
    signal?.addEventListener("abort", giveUp, { once: true });
    cluster.start(() => {
      signal?.removeEventListener("abort", giveUp);
      begun();
    });
  });
  return running;
}

function sourceOf({ watch }: RunningCluster, simulation: SimulationPicture): Source {
  return watch.isEnded
    ? { kind: "stopped", simulation }
    : { kind: "live", paused: watch.view.paused, simulation };
}

const realTime: RealTime = {
  now: () => performance.now(),
  after: (millis, act) => {
    const timer = setTimeout(act, millis);
    return () => clearTimeout(timer);
  },
};
