import type { Action } from "../../../src/cluster/index.ts";
import { invariant, unreachable, type NodeId } from "../../../src/raft/index.ts";
import type { Finding } from "../../../src/rules/index.ts";
import { fairWeather, Simulator, type Hand } from "../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { Post } from "./post.ts";
import type { Deed, DeedId, Schedule, World } from "./schedule.ts";
import { Lookout } from "./lookout.ts";

/** The result of playing a schedule by hand. */
export interface Played {
  /** The deeds that had an effect, with the times and messages of this run. */
  readonly deeds: readonly Deed[];
  /** Null if the wanted finding did not appear. */
  readonly finding: Finding | null;
  readonly events: number;
}

/**
 * Plays a schedule by hand until a finding like `wanted` appears. Leaves out deeds that can no
 * longer happen because earlier deeds are missing.
 */
export function play(
  schedule: Schedule,
  wanted: Finding,
  listener: (event: TraceEvent) => void = () => {},
): Played {
  return new Play(schedule.world, wanted, listener).run(schedule.deeds);
}

class Play {
  readonly #simulator: Simulator;
  readonly #hand: Hand;
  readonly #lookout: Lookout;
  readonly #post = new Post();
  #cause: DeedId | null = null;
  #actions = 0;
  #isRefused = false;

  constructor(world: World, wanted: Finding, listener: (event: TraceEvent) => void) {
    this.#simulator = new Simulator({ ...world, weather: fairWeather, isByHand: true });
    const { hand } = this.#simulator;
    invariant(hand !== null, "who plays by hand has one");
    this.#hand = hand;
    this.#lookout = new Lookout(wanted.code, wanted);
    this.#simulator.subscribe((event) => {
      this.#lookout.take(event);
      if (event.kind === "sent") this.#post.send(event.message, this.#cause);
      if (event.kind === "refused") this.#isRefused = true;
      listener(event);
    });
  }

  run(deeds: readonly Deed[]): Played {
    const simulator = this.#simulator;
    const done: Deed[] = [];
    simulator.runUntil(0);
    for (const deed of deeds) {
      if (this.#lookout.found !== null) break;
      this.#cause = deed.id;
      this.#isRefused = false;
      const { now, eventCount } = simulator;
      const did = this.#do(deed);
      simulator.runUntil(simulator.now);
      if (did === null || this.#isRefused) continue;
      const isTold = simulator.eventCount > eventCount;
      // No event records that time passes or that a snapshot begins, so these deeds are kept
      // without one.
      if (isTold || did.kind === "snapshot" || simulator.now > now) done.push(did);
    }
    return { deeds: done, finding: this.#lookout.found, events: simulator.eventCount };
  }

  /**
   * Does the stimulus, and returns it with its time and message of this run. Null if it could not
   * happen.
   */
  #do(deed: Deed): Deed | null {
    const { now } = this.#simulator;
    switch (deed.kind) {
      case "wait":
        if (deed.until > now) this.#simulator.runUntil(deed.until);
        return { ...deed, millis: deed.until - now };
      case "wake":
        return this.#isUp(deed.node) && this.#hand.wake(deed.node) ? deed : null;
      case "finish":
        this.#hand.finish(deed.node, true);
        return deed;
      case "deliver": {
        const letter = this.#post.find(deed);
        if (letter === undefined || !this.#isUp(deed.to)) return null;
        letter.hasArrived = true;
        this.#hand.deliverNumber(deed.from, deed.to, letter.mail.number);
        return { ...deed, ...letter.mail };
      }
      case "submit": {
        const { node, command, session } = deed;
        const submission = { kind: "submit", node, command } as const;
        return this.#act(deed, session === null ? submission : { ...submission, session });
      }
      case "snapshot":
        return this.#act(deed, { kind: "compact", node: deed.node });
      case "remove":
        return this.#act(deed, { kind: "removeNode", node: deed.node });
      case "add":
        return this.#act(deed, { kind: "addNode", as: deed.as });
      case "crash":
      case "restart":
        return this.#act(deed, { kind: deed.kind, node: deed.node });
      case "read":
        return this.#act(deed, { kind: "read", node: deed.node, name: deed.name });
      case "transfer":
        return this.#act(deed, { kind: "transfer", to: deed.to });
      default:
        return unreachable(deed);
    }
  }

  #act(deed: Deed, action: Action): Deed {
    this.#simulator.act(`a${this.#actions++}`, action);
    return deed;
  }

  #isUp(node: NodeId): boolean {
    return this.#simulator.stateOf(node) !== undefined;
  }
}
