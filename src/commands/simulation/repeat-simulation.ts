import { TimeSlicer } from "../../platform/index.ts";
import type { Run } from "../../run/index.ts";
import {
  recipeOfScript,
  simulationSource,
  type Script,
  type ScriptLimits,
  type SimulatorOptions,
} from "../../sources/simulator/index.ts";
import type { SimulationArgument } from "../host/arguments.ts";
import type { CommandContext } from "../lab/command.ts";
import type { ShownRun } from "../lab/open-runs.ts";
import { runningCluster, type RunningCluster } from "../lab/running-cluster.ts";
import { addOriginalRun, nextBranchName, recipeAt } from "./branch-run.ts";
import { hostSimulation } from "./host-simulation.ts";
import { resolveSimulationOptions } from "./simulation-choices.ts";
import { experimentAdvice } from "./start-simulation.ts";

export interface RepeatSimulationOptions {
  /** A new simulation, or a branch of a run that is no simulation. */
  readonly start:
    | ({ readonly kind: "new" } & SimulationArgument)
    | {
        readonly kind: "branch";
        readonly of: Run;
        readonly seq: number;
        readonly seed: number;
        readonly isExact: boolean;
      };
  readonly script: Script;
  readonly limits: ScriptLimits;
  /** If true, the simulation is paused at the end of its script. */
  readonly pauses: boolean;
  /** An open run that is closed. The repetition gets its name, its origin and its earlier bookmarks. */
  readonly replaces: ShownRun | undefined;
  readonly signal: AbortSignal;
  /** Takes the share of the work that is done, from 0 to 1. */
  readonly progress: (share: number) => void;
}

/** The run without a panel, which finds the recipe, takes about this share of the time. */
const firstShare = 0.25;
/** The progress is told after this many events. */
const eventsAtOnce = 2000;

/**
 * Repeats a simulation with its whole past, and shows it. Returns why it cannot; rejects if it is aborted.
 * In both cases the open runs stay as they were.
 */
export async function repeatSimulation(
  repetition: RepeatSimulationOptions,
  { host, lab, panel }: CommandContext,
): Promise<"badStart" | "tooLarge" | undefined> {
  const { start, pauses, replaces, signal, progress } = repetition;
  const options = await optionsFor(start, host);
  if (options === undefined) return "badStart";
  const found = await recipeFor(options, repetition);
  if (found === undefined) return "tooLarge";
  const { recipe, isPaused } = found;
  const listening = lab.onDidHappen(({ what: { seq }, running }) => {
    if (seq % eventsAtOnce !== 0 || running === lab.front) return;
    progress(firstShare + ((1 - firstShare) * seq) / recipe.events);
  });
  const first = pauses && !isPaused ? [{ kind: "pause" } as const] : [];
  const more =
    start.kind === "new"
      ? experimentAdvice(options)
      : { continues: { run: start.of, seq: start.seq } };
  const running = await hostSimulation({ recipe, first, signal, ...more }, { host, lab }).finally(
    () => listening.dispose(),
  );
  const { runs } = lab;
  const own =
    start.kind === "new"
      ? { name: `Simulation ${options.seed}`, origin: null }
      : {
          name: nextBranchName(runs),
          origin: {
            of: runs.of(start.of) ?? addOriginalRun(start.of, { host, lab, panel }),
            seq: start.seq,
          },
        };
  const { name, origin } = replaces ?? own;
  const bookmarks = panel.run === replaces?.run ? (panel.session?.bookmarks.items ?? []) : [];
  void replaces?.running?.stop();
  runs.remove(replaces);
  runs.add({ name, run: running.run, running, origin });
  lab.bringToFront(running);
  if (panel.run === running.run) {
    for (const each of bookmarks) if (each.seq <= recipe.events) panel.session?.bookmarks.set(each);
  }
  panel.show();
  return undefined;
}

async function optionsFor(
  start: RepeatSimulationOptions["start"],
  host: CommandContext["host"],
): Promise<SimulatorOptions | undefined> {
  if (start.kind === "new") {
    const choice = await resolveSimulationOptions(start, host);
    return typeof choice === "object" ? choice.options : undefined;
  }
  const { of: run, seq, seed, isExact } = start;
  const { history } = run;
  if (history.isObserved || seq < history.start.seq || seq > history.count) return undefined;
  return (await recipeAt({ run, running: null, origin: null }, seq, seed, isExact)).options;
}

type Repetition = Pick<RepeatSimulationOptions, "script" | "limits" | "signal" | "progress">;

/**
 * Repeats a new simulation as the user's own cluster, for a host that has no real ones. Undefined if it is too large.
 * Rejects if it is aborted.
 */
export async function startOwnSimulation(
  repetition: Repetition & { readonly start: SimulationArgument },
  { host, lab }: Pick<CommandContext, "host" | "lab">,
): Promise<RunningCluster | undefined> {
  const { start, signal } = repetition;
  const options = await optionsFor({ kind: "new", ...start }, host);
  const found = options && (await recipeFor(options, repetition));
  if (found === undefined) return undefined;
  const source = simulationSource(found.recipe, [], undefined, 0);
  const open = () => Promise.resolve(runningCluster(source, null));
  const running = await lab.start({ open, signal });
  await source.begun;
  return running;
}

async function recipeFor(options: SimulatorOptions, repetition: Repetition) {
  const { script, limits, signal, progress } = repetition;
  const end = script.actions.at(-1)?.time ?? 0;
  const slicer = new TimeSlicer(() => signal.throwIfAborted());
  const work = recipeOfScript(options, script, limits);
  for (let step = work.next(); ; step = work.next()) {
    if (step.done === true) return step.value;
    if (!slicer.isOver) continue;
    if (step.value < end) progress((firstShare * step.value) / end);
    await slicer.rest();
  }
}
