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
export interface ReplayRecipe {
  readonly options: SimulatorOptions;
  readonly actions: readonly PositionedAction[];
  /** The number of events up to that moment. */
  readonly events: number;
}

/** The recipe of a run that has not begun. */
export function newRecipe(options: SimulatorOptions): ReplayRecipe {
  return { options, actions: [], events: options.past?.seq ?? 0 };
}

/** The recipe of a simulation that continues another run, of any kind. */
export function recipeFromBranchPoint(
  past: BranchPoint,
  options: Omit<SimulatorOptions, "size" | "past">,
): ReplayRecipe {
  return newRecipe({ ...options, ...past.settings, size: past.members.length, past });
}

/** The recipe of the same run, but only up to its first `events` events. */
export function recipeUntil(recipe: ReplayRecipe, events: number): ReplayRecipe {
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
export class RecipeReplayer {
  readonly #simulator: Simulator;
  readonly #recipe: ReplayRecipe;
  #nextActionIndex = 0;

  constructor(simulator: Simulator, recipe: ReplayRecipe) {
    this.#simulator = simulator;
    this.#recipe = recipe;
  }

  /**
   * Continues until the whole recipe was repeated, or until `shouldStop` is true. Returns whether the whole
   * recipe was repeated.
   */
  advance(shouldStop: () => boolean): boolean {
    const simulator = this.#simulator;
    if (!simulator.takeOver(shouldStop)) return false;
    for (;;) {
      const next = this.#recipe.actions[this.#nextActionIndex];
      const hasReachedTarget = (): boolean =>
        next === undefined
          ? simulator.eventCount >= this.#recipe.events
          : simulator.steps >= next.steps;
      simulator.runUntil(Number.POSITIVE_INFINITY, () => hasReachedTarget() || shouldStop());
      if (!hasReachedTarget()) return false;
      if (next === undefined) return true;
      simulator.actAt(next.time, next.id, next.action);
      this.#nextActionIndex++;
    }
  }
}
