import type { Finding } from "../../../src/rules/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { schedulesWithFewerNodes } from "./fewer-nodes.ts";
import { worldSimplifications } from "./world-simplifications.ts";
import { playSchedule } from "./play.ts";
import { reduce } from "./reduce.ts";
import { extractStimuli } from "./extract-stimuli.ts";
import type { Schedule, Stimulus } from "./schedule.ts";

/** How much of a schedule is left, and after how many runs. */
export interface Progress {
  readonly nodes: number;
  readonly stimuli: number;
  readonly plays: number;
}

/**
 * The shrinker first tries to leave out all stimuli of one of these kinds at once. Some kinds hardly
 * ever matter. Without others, many more stimuli lose their meaning.
 */
const kinds: readonly Stimulus["kind"][] = [
  "wait",
  "read",
  "transfer",
  "add",
  "remove",
  "snapshot",
  "crash",
  "submit",
];

/** The shrinker stops after this many simulated events, which take some ten seconds. */
const maxEvents = 3_000_000;

/** Removes from a schedule the stimuli, nodes and settings that its finding does not need. */
export class ScheduleShrinker {
  readonly #wanted: Finding;
  readonly #onProgress: (progress: Progress) => void;
  #best: Schedule;
  #plays = 0;
  #events = 0;

  constructor(schedule: Schedule, wanted: Finding, onProgress: (progress: Progress) => void) {
    this.#best = schedule;
    this.#wanted = wanted;
    this.#onProgress = onProgress;
  }

  get plays(): number {
    return this.#plays;
  }

  /**
   * Returns the shortened schedule. Null if the full schedule, played by hand, does not lead to the
   * finding.
   */
  cut(): Schedule | null {
    if (!this.#leads(this.#best)) return null;
    this.#cutAll();
    if (this.#askForSnapshots()) this.#cutAll();
    return this.#best;
  }

  #cutAll(): void {
    for (let before = ""; before !== JSON.stringify(this.#best);) {
      before = JSON.stringify(this.#best);
      this.#leaveOutKinds();
      this.#plainWorld();
      this.#leaveOutNodes();
      reduce(this.#best.stimuli, (stimuli) =>
        this.#leads({ ...this.#best, stimuli }) ? this.#best.stimuli : null,
      );
    }
  }

  /**
   * Plays the schedule. If it leads to the finding, keeps the stimuli that had an effect as the new
   * best.
   */
  #leads(schedule: Schedule): boolean {
    if (this.#events > maxEvents) return false;
    const { finding, stimuli, events } = playSchedule(schedule, this.#wanted);
    this.#events += events;
    this.#plays++;
    if (finding !== null) this.#best = { world: schedule.world, stimuli };
    const { world, stimuli: left } = this.#best;
    this.#onProgress({ nodes: world.size, stimuli: left.length, plays: this.#plays });
    return finding !== null;
  }

  #leaveOutKinds(): void {
    for (const kind of kinds) {
      const { world, stimuli } = this.#best;
      const left = stimuli.filter((stimulus) => stimulus.kind !== kind);
      if (left.length < stimuli.length) this.#leads({ world, stimuli: left });
    }
  }

  #plainWorld(): void {
    for (const plainer of worldSimplifications) {
      const { world, stimuli } = this.#best;
      const next = plainer(world);
      if (JSON.stringify(next) !== JSON.stringify(world)) this.#leads({ world: next, stimuli });
    }
  }

  /** Turns the snapshots that nodes take by themselves into snapshots on request. */
  #askForSnapshots(): boolean {
    const { snapshots, ...world } = this.#best.world;
    if (snapshots === undefined) return false;
    const trace: TraceEvent[] = [];
    playSchedule(this.#best, this.#wanted, (event) => trace.push(event));
    return this.#leads({ world, stimuli: extractStimuli(trace, true) });
  }

  #leaveOutNodes(): void {
    const isFewer = (): boolean =>
      [...schedulesWithFewerNodes(this.#best)].some((schedule) => this.#leads(schedule));
    while (isFewer());
  }
}
