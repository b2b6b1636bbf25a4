import type { Action } from "../../cluster/index.ts";
import type { Millis } from "../../raft/index.ts";
import type { PositionedAction, ReplayRecipe } from "./recipe.ts";
import { Simulator, type RunPosition, type SimulatorOptions } from "./simulator.ts";

/** An action at a time. This position keeps its meaning if a release needs other steps for the same run. */
export interface TimedAction extends Pick<RunPosition, "time" | "stepsAtTime"> {
  readonly action: Action;
}

/** What was done in a simulation. Unlike a recipe, it may come from outside: any script gives a proper run. */
export interface Script {
  readonly actions: readonly TimedAction[];
  /** After the last action, the run goes on until it has this many events, unless it is paused. */
  readonly events: number;
}

export interface ScriptLimits {
  readonly events: number;
  readonly millis: Millis;
  /** The most messages that may be under way at once. */
  readonly flights: number;
}

/** This many steps take about a millisecond. */
const stepsAtOnce = 100;

/**
 * Runs a script to learn its recipe, and whether the run is paused at its end. Returns undefined if the run
 * exceeds a limit. Yields the simulated time between short pieces of work.
 */
export function* recipeOfScript(
  options: SimulatorOptions,
  script: Script,
  limits: ScriptLimits,
): Generator<Millis, { readonly recipe: ReplayRecipe; readonly isPaused: boolean } | undefined> {
  const simulator = new Simulator(options);
  simulator.takeOver();
  const isTooLarge = () =>
    simulator.eventCount > limits.events || simulator.flightCount > limits.flights;

  function* runUntil(time: Millis, isThere: () => boolean): Generator<Millis, void> {
    for (let last = simulator.steps; last === simulator.steps && !isTooLarge();) {
      last += stepsAtOnce;
      simulator.runUntil(time, () => simulator.steps === last || isThere());
      yield simulator.now;
    }
  }

  const actions: PositionedAction[] = [];
  for (const { time, stepsAtTime, action } of script.actions) {
    if (time > limits.millis) return undefined;
    yield* runUntil(time, () => {
      const position = simulator.positionAt(time);
      return position.time >= time && position.stepsAtTime >= stepsAtTime;
    });
    if (isTooLarge()) return undefined;
    const placed = { id: `script ${actions.length}`, action, ...simulator.positionAt(time) };
    actions.push(placed);
    simulator.actAt(placed.time, placed.id, action);
  }
  yield* runUntil(limits.millis, () => simulator.eventCount >= script.events);
  if (isTooLarge()) return undefined;
  const { eventCount: events, isPaused } = simulator;
  return { recipe: { options, actions, events }, isPaused };
}
