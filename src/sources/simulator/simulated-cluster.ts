import type { Action, Cluster, Listener, Member, Unsubscribe } from "../../cluster/index.ts";
import type { Millis } from "../../raft/index.ts";
import {
  isPlanMove,
  planClockPrefix,
  type PlanNote,
  type PlanProgress,
} from "../../run/history/index.ts";
import type { ActionId } from "../../trace/index.ts";
import { RecipeReplayer, type PositionedAction, type ReplayRecipe } from "./recipe.ts";
import { Simulator, type RunPosition } from "./simulator.ts";
import type { Plan } from "./plan-future.ts";

/** The real time. A simulated cluster needs it to run at the chosen speed. */
export interface RealTime {
  /** Milliseconds since any fixed moment. */
  now(): number;
  /** Calls `act` once, after this many milliseconds. Returns a function that cancels this. */
  after(millis: number, act: () => void): () => void;
}

export interface SimulatedClusterOptions {
  /** The recipe of the run that the cluster continues, or of a new run. */
  readonly recipe: ReplayRecipe;
  readonly realTime: RealTime;
  /** Gets every event from `firstEvent` on. */
  readonly listener: Listener;
  /** By default, the first event after those of the recipe. */
  readonly firstEvent?: number;
}

/** One turn may block the extension host for this long, in real milliseconds. */
const sliceMillis = 8;
/** The cluster looks at the real time at least this often, in milliseconds, even if nothing will happen. */
const maxWaitMillis = 100;
/**
 * At most this much real time counts in one turn, in milliseconds. If more has passed, the machine slept,
 * or the process was stopped.
 */
const maxElapsedMillis = 500;

/** After a move of a plan, the time stands still for this many real milliseconds, so that the user can read its dozen words. */
const moveMillis = 3000;

export interface PlanOptions {
  /** The plan is played at this speed, unless the cluster is slower. */
  readonly maxSpeed: number;
  readonly onNote: (note: PlanNote) => void;
}

interface PlanInProgress extends Plan, PlanOptions {
  /** The number of moves that were made. */
  made: number;
  /** The speed to return to; undefined if the plan has not changed it, or the user has chosen another one since. */
  speedBefore: number | undefined;
  /** The real time before which the cluster does not go on. */
  restsUntil: number;
  readonly requests: { readonly id: ActionId; readonly action: Action }[];
}

/**
 * A simulated cluster that runs in real time, and on which a user can act. It needs no files and no
 * ports. It remembers its recipe, so that the same run can be repeated.
 *
 * If the machine is too slow for the chosen speed, the cluster runs more slowly. It never blocks the
 * machine.
 */
export class SimulatedCluster implements Cluster {
  readonly #simulator: Simulator;
  readonly #realTime: RealTime;
  /** The recipe at the start of the cluster. After `close`, the recipe of the whole run. */
  #recipe: ReplayRecipe;
  /** The cluster may continue another run. Listeners know the events before this one from there. */
  readonly #firstEvent: number;
  readonly #replayer: RecipeReplayer;
  /** All actions that took effect, beginning with those of the recipe. */
  readonly #actions: PositionedAction[];
  #pendingActions: { readonly id: ActionId; readonly action: Action }[] = [];
  #phase: "repeating" | "playing" | "closed" = "repeating";
  #isTimeFrozen = false;
  #plan: PlanInProgress | undefined;
  /** The cluster's time at the real time `#realNow`. */
  #time: Millis = 0;
  #realNow = 0;
  #reportedTime: Millis = 0;
  #cancelTimer = (): void => {};
  #onStarted = (): void => {};

  constructor({ recipe, realTime, listener, firstEvent = recipe.events }: SimulatedClusterOptions) {
    this.#simulator = new Simulator(recipe.options);
    this.#recipe = recipe;
    this.#firstEvent = firstEvent;
    this.#replayer = new RecipeReplayer(this.#simulator, recipe);
    this.#actions = [...recipe.actions];
    this.#realTime = realTime;
    this.subscribe(listener);
  }

  /**
   * Repeats the recipe in short slices, and then runs in real time. Calls `begun` when all nodes are
   * there.
   */
  start(begun: () => void = () => {}): void {
    this.#onStarted = begun;
    this.#scheduleTurn(0);
  }

  get members(): readonly Member[] {
    return this.#simulator.members;
  }

  /** All nodes that were ever members. */
  get known(): readonly Member[] {
    return this.#simulator.known;
  }

  /** The recipe that repeats this run up to now. */
  get recipe(): ReplayRecipe {
    if (this.#phase !== "playing") return this.#recipe;
    const { options } = this.#recipe;
    return { options, actions: [...this.#actions], events: this.#simulator.eventCount };
  }

  /** The current time. The listeners have received every event up to this time. */
  readTime(): Millis {
    if (this.#phase !== "playing") return this.#reportedTime;
    this.#advanceTime();
    const { now, nextTime = Number.POSITIVE_INFINITY } = this.#simulator;
    this.#reportedTime = Math.max(this.#reportedTime, now, Math.min(this.#time, nextTime));
    return this.#reportedTime;
  }

  /** The position at which an action would take effect now. */
  readPosition(): RunPosition {
    // We round up to whole milliseconds, unless something happens before. Fractions would make the trace
    // hard to read.
    return this.#simulator.positionAt(Math.min(Math.ceil(this.readTime()), this.#nextStop.time));
  }

  /** The time that decides whether a client's session has expired (dissertation §6.3). */
  get logTime(): Millis {
    return this.#simulator.logTime;
  }

  /** The action takes effect in the next turn, which comes soon, even while the cluster is paused. */
  act(id: ActionId, action: Action): void {
    if (this.#isClosed) return this.#simulator.refuse(id, { kind: "stopped" });
    const isOfClient = action.kind === "submit" || action.kind === "read";
    if (isOfClient && this.#plan !== undefined)
      return void this.#plan.requests.push({ id, action });
    this.#pendingActions.push({ id, action });
    if (this.#phase === "playing") this.#scheduleTurn(0);
  }

  /**
   * Runs the cluster through a plan that was made from its present recipe, and pauses it at the end. The plan outlasts
   * pauses and new speeds. A client's request waits for its end. Any other action ends it, unless it is refused.
   */
  play(plan: Plan, options: PlanOptions): void {
    this.abandonPlan();
    if (this.#phase !== "playing") return;
    const { speed, isPaused } = this.#simulator;
    const speedBefore = options.maxSpeed < speed ? speed : undefined;
    this.#advanceTime();
    this.#plan = { ...plan, ...options, made: 0, speedBefore, restsUntil: 0, requests: [] };
    this.#note(this.#plan, { kind: "begun", count: plan.moves.length });
    if (speedBefore !== undefined) this.#setClock({ kind: "setSpeed", speed: options.maxSpeed });
    if (isPaused) this.#setClock({ kind: "resume" });
    this.#scheduleTurn(0);
  }

  abandonPlan(): void {
    this.#endPlan("abandoned");
  }

  get isPlayingPlan(): boolean {
    return this.#plan !== undefined;
  }

  subscribe(listener: Listener): Unsubscribe {
    return this.#simulator.subscribe((event) => {
      if (event.seq < this.#firstEvent) return;
      try {
        listener(event);
      } catch (error) {
        // An error in a listener must not stop a node in the middle of a step. So we throw it later,
        // outside of the simulation.
        this.#realTime.after(0, () => {
          throw error;
        });
      }
    });
  }

  /** Stops the time until `goOn`. The trace does not show this, but actions still take effect. */
  standStill(): void {
    if (this.#phase === "playing") this.#advanceTime();
    this.#isTimeFrozen = true;
  }

  goOn(): void {
    if (!this.#isTimeFrozen) return;
    if (this.#phase === "playing") this.#advanceTime();
    this.#isTimeFrozen = false;
    if (this.#phase === "playing") this.#scheduleTurn(0);
  }

  /** Ends the cluster. If it was still repeating its recipe, `begun` is never called. */
  close(): void {
    this.#cancelTimer();
    this.#recipe = this.recipe;
    this.#phase = "closed";
    const requests = this.#plan?.requests ?? [];
    this.#plan = undefined;
    for (const { id } of [...this.#pendingActions.splice(0), ...requests])
      this.#simulator.refuse(id, { kind: "stopped" });
  }

  get #isClosed(): boolean {
    return this.#phase === "closed";
  }

  #turn(): void {
    const end = this.#realTime.now() + sliceMillis;
    // A listener may close the cluster at any event.
    const shouldYield = (): boolean => this.#isClosed || this.#realTime.now() >= end;
    const isFirst = this.#phase === "repeating";
    if (isFirst) {
      if (!this.#replayer.advance(shouldYield)) return this.#scheduleTurn(0);
      this.#phase = "playing";
      this.#time = this.#simulator.now;
      this.#realNow = this.#realTime.now();
    }
    // Actions come before the time moves on. So a cluster that is paused before it starts stays at its
    // first moment.
    for (const { id, action } of this.#pendingActions.splice(0)) this.#perform(id, action);
    this.#advanceTime();
    // We stop as soon as there is a new action. So a listener can pause the run exactly at an event.
    const shouldStop = () => this.#pendingActions.length > 0 || this.#isAtNextStop || shouldYield();
    if (!this.#isResting) this.#simulator.runUntil(this.#time, shouldStop);
    this.#followPlan();
    this.#setAlarm();
    if (isFirst && !this.#isClosed) this.#onStarted();
  }

  #perform(id: ActionId, action: Action): void {
    const plan = this.#plan;
    if (plan !== undefined && this.#simulator.refusalOf(action) === null) {
      if (action.kind === "setSpeed") plan.speedBefore = undefined;
      else if (action.kind === "pause") plan.restsUntil = 0;
      else if (action.kind !== "resume") this.abandonPlan();
    }
    this.#performAt(this.readPosition(), id, action);
  }

  /** Pauses, resumes or sets the speed for a plan. */
  #setClock(action: Action): void {
    this.#performAt(this.readPosition(), `${planClockPrefix}${this.#simulator.eventCount}`, action);
  }

  #performAt(position: RunPosition, id: ActionId, action: Action): void {
    this.#actions.push({ id, action, ...position });
    this.#simulator.actAt(position.time, id, action);
  }

  /** The position of the plan's next move, or of its end. */
  get #nextStop(): Pick<RunPosition, "steps" | "time"> {
    const plan = this.#plan;
    if (plan === undefined) return { steps: Infinity, time: Infinity };
    return plan.moves[plan.made]?.position ?? plan.end;
  }

  get #isAtNextStop(): boolean {
    return this.#simulator.steps >= this.#nextStop.steps;
  }

  get #isResting(): boolean {
    return this.#plan !== undefined && this.#realTime.now() < this.#plan.restsUntil;
  }

  /** A waiting action comes first, because it may be the pause that ends a Step. */
  #followPlan(): void {
    const plan = this.#plan;
    if (plan === undefined || !this.#isAtNextStop || this.#pendingActions.length > 0) return;
    const simulator = this.#simulator;
    const move = plan.moves[plan.made];
    if (this.#isResting) return;
    if (move === undefined) {
      if (!simulator.isPaused) this.#setClock({ kind: "pause" });
      return this.#endPlan("reached");
    }
    if (simulator.isPaused || this.#isTimeFrozen) return;
    const moments: number[] = [];
    const unsubscribe = simulator.subscribe((event) => {
      if (isPlanMove(event)) moments.push(event.seq + 1);
    });
    for (const { id, action } of move.actions)
      this.#performAt(simulator.positionAt(move.position.time), id, action);
    unsubscribe();
    const [number, count] = [++plan.made, plan.moves.length];
    this.#note(
      plan,
      { kind: "moved", purpose: move.purpose, number, count, moments },
      moments.at(-1),
    );
    plan.restsUntil = this.#realTime.now() + moveMillis;
  }

  #endPlan(kind: "reached" | "abandoned"): void {
    const plan = this.#plan;
    if (plan === undefined) return;
    this.#advanceTime();
    this.#plan = undefined;
    this.#note(plan, { kind });
    if (plan.speedBefore !== undefined)
      this.#setClock({ kind: "setSpeed", speed: plan.speedBefore });
    this.#pendingActions.push(...plan.requests);
    this.#scheduleTurn(0);
  }

  #note(
    { goal, onNote }: PlanInProgress,
    progress: PlanProgress,
    seq = this.#simulator.eventCount,
  ): void {
    onNote({ ...progress, goal, seq, time: this.readTime() });
  }

  #advanceTime(): void {
    const { isPaused, speed } = this.#simulator;
    const real = this.#realTime.now();
    if (!isPaused && !this.#isTimeFrozen && !this.#isResting)
      this.#time += Math.min(real - this.#realNow, maxElapsedMillis) * speed;
    this.#time = Math.min(this.#time, this.#nextStop.time);
    this.#realNow = real;
  }

  #setAlarm(): void {
    const { isPaused, speed, now, nextTime = Number.POSITIVE_INFINITY } = this.#simulator;
    if (this.#pendingActions.length > 0) return this.#scheduleTurn(0);
    if (isPaused || this.#isTimeFrozen) return;
    if (this.#isResting) return this.#scheduleTurn(maxWaitMillis);
    if (this.#isAtNextStop) return this.#scheduleTurn(0);
    // If the slice was too short for everything that was due, the cluster gets slower and does not catch
    // up later.
    if (nextTime <= this.#time) this.#time = Math.max(now, this.#reportedTime);
    const wait = Math.ceil((nextTime - this.#time) / speed);
    this.#scheduleTurn(Math.min(Math.max(wait, 0), maxWaitMillis));
  }

  #scheduleTurn(millis: number): void {
    this.#cancelTimer();
    if (this.#isClosed) return;
    this.#cancelTimer = this.#realTime.after(millis, () => this.#turn());
  }
}
