import type { Action } from "../../../src/cluster/index.ts";
import { invariant, unreachable, type NodeId } from "../../../src/raft/index.ts";
import type { Finding } from "../../../src/rules/index.ts";
import {
  fairWeather,
  Simulator,
  type ManualScheduler,
} from "../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { MessageRegistry } from "./message-registry.ts";
import type { Schedule, Stimulus, StimulusId, WorldSettings } from "./schedule.ts";
import { FindingWatcher } from "./finding-watcher.ts";

/** The result of playing a schedule by hand. */
export interface PlayResult {
  /** The stimuli that had an effect, with the times and messages of this run. */
  readonly stimuli: readonly Stimulus[];
  /** Null if the wanted finding did not appear. */
  readonly finding: Finding | null;
  readonly events: number;
}

/**
 * Plays a schedule by hand until a finding like `wanted` appears. Leaves out stimuli that can no
 * longer happen because earlier stimuli are missing.
 */
export function playSchedule(
  schedule: Schedule,
  wanted: Finding,
  listener: (event: TraceEvent) => void = () => {},
): PlayResult {
  return new Play(schedule.world, wanted, listener).run(schedule.stimuli);
}

class Play {
  readonly #simulator: Simulator;
  readonly #hand: ManualScheduler;
  readonly #watcher: FindingWatcher;
  readonly #registry = new MessageRegistry();
  #cause: StimulusId | null = null;
  #actions = 0;
  #isRefused = false;

  constructor(world: WorldSettings, wanted: Finding, listener: (event: TraceEvent) => void) {
    this.#simulator = new Simulator({ ...world, weather: fairWeather, isByHand: true });
    const { manualScheduler } = this.#simulator;
    invariant(manualScheduler !== null, "who plays by hand has one");
    this.#hand = manualScheduler;
    this.#watcher = new FindingWatcher(wanted.code, wanted);
    this.#simulator.subscribe((event) => {
      this.#watcher.take(event);
      if (event.kind === "sent") this.#registry.send(event.message, this.#cause);
      if (event.kind === "refused") this.#isRefused = true;
      listener(event);
    });
  }

  run(stimuli: readonly Stimulus[]): PlayResult {
    const simulator = this.#simulator;
    const done: Stimulus[] = [];
    simulator.runUntil(0);
    for (const stimulus of stimuli) {
      if (this.#watcher.found !== null) break;
      this.#cause = stimulus.id;
      this.#isRefused = false;
      const { now, eventCount } = simulator;
      const did = this.#do(stimulus);
      simulator.runUntil(simulator.now);
      if (did === null || this.#isRefused) continue;
      const isTold = simulator.eventCount > eventCount;
      // No event records that time passes or that a snapshot begins, so these stimuli are kept
      // without one.
      if (isTold || did.kind === "snapshot" || simulator.now > now) done.push(did);
    }
    return { stimuli: done, finding: this.#watcher.found, events: simulator.eventCount };
  }

  /**
   * Does the stimulus, and returns it with its time and message of this run. Null if it could not
   * happen.
   */
  #do(stimulus: Stimulus): Stimulus | null {
    const { now } = this.#simulator;
    switch (stimulus.kind) {
      case "wait":
        if (stimulus.until > now) this.#simulator.runUntil(stimulus.until);
        return { ...stimulus, millis: stimulus.until - now };
      case "wake":
        return this.#isUp(stimulus.node) && this.#hand.wake(stimulus.node) ? stimulus : null;
      case "finish":
        this.#hand.finish(stimulus.node, true);
        return stimulus;
      case "deliver": {
        const sentMessage = this.#registry.find(stimulus);
        if (sentMessage === undefined || !this.#isUp(stimulus.to)) return null;
        sentMessage.hasArrived = true;
        this.#hand.deliverNumber(stimulus.from, stimulus.to, sentMessage.messageRef.number);
        return { ...stimulus, ...sentMessage.messageRef };
      }
      case "submit": {
        const { node, command, session } = stimulus;
        const submission = { kind: "submit", node, command } as const;
        return this.#act(stimulus, session === null ? submission : { ...submission, session });
      }
      case "snapshot":
        return this.#act(stimulus, { kind: "compact", node: stimulus.node });
      case "remove":
        return this.#act(stimulus, { kind: "removeNode", node: stimulus.node });
      case "add":
        return this.#act(stimulus, { kind: "addNode", as: stimulus.as });
      case "crash":
      case "restart":
        return this.#act(stimulus, { kind: stimulus.kind, node: stimulus.node });
      case "read":
        return this.#act(stimulus, { kind: "read", node: stimulus.node, name: stimulus.name });
      case "transfer":
        return this.#act(stimulus, { kind: "transfer", to: stimulus.to });
      default:
        return unreachable(stimulus);
    }
  }

  #act(stimulus: Stimulus, action: Action): Stimulus {
    this.#simulator.act(`a${this.#actions++}`, action);
    return stimulus;
  }

  #isUp(node: NodeId): boolean {
    return this.#simulator.stateOf(node) !== undefined;
  }
}
