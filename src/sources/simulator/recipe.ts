import type { Action } from "../../cluster/index.ts";
import type { ActionId } from "../../trace/index.ts";
import type { BranchPoint } from "./branch-point.ts";
import type { RunPosition, Simulator, SimulatorOptions } from "./simulator.ts";

/** An action, and the position in the run at which it took effect. */
export interface PositionedAction extends RunPosition {
  readonly id: ActionId;
  readonly action: Action;
}

/**
 * Everything that is needed to repeat a simulated run up to a moment. The same recipe always gives the
 * same trace.
 */
export interface Recipe {
  readonly options: SimulatorOptions;
  readonly actions: readonly PositionedAction[];
  /** The number of events up to that moment. */
  readonly events: number;
}

/** The recipe of a run that has not begun. */
export function newRecipe(options: SimulatorOptions): Recipe {
  return { options, actions: [], events: options.past?.seq ?? 0 };
}

/** The recipe of a simulation that continues another run, of any kind. */
export function recipeFrom(
  past: BranchPoint,
  options: Omit<SimulatorOptions, "size" | "past">,
): Recipe {
  return newRecipe({ ...options, ...past.settings, size: past.members.length, past });
}

/** The recipe of the same run, but only up to its first `events` events. */
export function recipeUntil(recipe: Recipe, events: number): Recipe {
  return {
    options: recipe.options,
    actions: recipe.actions.filter((action) => action.events < events),
    events: Math.min(events, recipe.events),
  };
}

/**
 * Repeats a recipe in a new simulator. It stops after the step that made the last event of the recipe.
 * That step may have made a few more events.
 */
export class Rerun {
  readonly #simulator: Simulator;
  readonly #recipe: Recipe;
  #done = 0;

  constructor(simulator: Simulator, recipe: Recipe) {
    this.#simulator = simulator;
    this.#recipe = recipe;
  }

  /**
   * Continues until the whole recipe was repeated, or until `enough` is true. Returns whether the whole
   * recipe was repeated.
   */
  goOn(enough: () => boolean): boolean {
    const simulator = this.#simulator;
    if (!simulator.takeOver(enough)) return false;
    for (;;) {
      const next = this.#recipe.actions[this.#done];
      const isThere = (): boolean =>
        next === undefined
          ? simulator.eventCount >= this.#recipe.events
          : simulator.steps >= next.steps;
      simulator.runUntil(Number.POSITIVE_INFINITY, () => isThere() || enough());
      if (!isThere()) return false;
      if (next === undefined) return true;
      simulator.actAt(next.time, next.id, next.action);
      this.#done++;
    }
  }
}
