import { sleep } from "../../../platform/index.ts";
import type { Action } from "../../../cluster/index.ts";
import type { Millis, NodeId } from "../../../raft/index.ts";
import { Chance } from "../../simulator/index.ts";
import type { SeriesStep } from "./series-step.ts";
import { Workload, type SeriesControl } from "./workload.ts";

export interface SeriesOptions {
  /** Decides which follower is cut off, how bad the network gets, and what the clients ask. */
  readonly seed: number;
  /** How long the series takes after the first election. Slow elections make it longer. */
  readonly seconds?: number | undefined;
  /** If false, only the clients work. True by default. */
  readonly hasFaults?: boolean;
  /** Is called just before each step. */
  readonly onStep?: (step: SeriesStep) => void;
}

/** How a series has ended. It is plain data. */
export interface SeriesResult {
  readonly ending: "done" | "cancelled" | "noLeader" | "nodesEnded";
  /** Sentences about elections that did not come, and about steps that were left out. */
  readonly remarks: readonly string[];
  /** How long we waited in vain for a leader, although the network was whole and a majority was running. */
  readonly leaderlessSeconds?: number | undefined;
  /** What the faults were meant to bring about, in their order. Missing if there were no faults. */
  readonly aims?: readonly SeriesAim[];
}

/** A situation in which a known bug shows. */
export interface SeriesAim {
  /** For other programs, such as `short-log-candidate`. */
  readonly id: string;
  /** A few words for a list, without a comma, such as `a candidate with a short log`. */
  readonly text: string;
  /** True only if the situation was seen to come about. */
  readonly isReached: boolean;
}

/**
 * Runs the standard series: it cuts off the leader, loses and delays messages, cuts off a follower, and kills
 * the leader. Clients write and read all the time. The network is whole afterwards, also if `signal` aborts.
 * The killed node stays down, because many programs save nothing. Call it when the nodes have started.
 */
export function runSeries(
  control: SeriesControl,
  options: SeriesOptions,
  signal: AbortSignal,
): Promise<SeriesResult> {
  return new Series(control, options).run(signal);
}

/** One round of the faults takes about this long. A longer series has several rounds before the kill. */
const roundSeconds = 20;
const calmSeconds = 10;

/** Some courses prescribe election timeouts of 5 to 10 seconds, and a vote may be split. */
const electionPatience = { least: 10_000, most: 30_000 };

const startPatience: Millis = 30_000;

const lookAgain: Millis = 20;

class Series {
  readonly #control: SeriesControl;
  readonly #onStep: (step: SeriesStep) => void;
  readonly #chance: Chance;
  readonly #workload: Workload;
  readonly #stopping = new AbortController();
  readonly #remarks = new Set<string>();
  /** 0 if there are no faults. */
  readonly #rounds: number;
  /** How long each state of the network lasts, if elections take no time. */
  readonly #stepMillis: Millis;
  #stepsLeft: number;
  /** When the series should end. */
  #due: Millis = 0;
  readonly #patience: Millis;
  /** The longest time that the nodes have needed to replace a leader. */
  #slowestElection: Millis = 0;
  #leaderlessSeconds: number | undefined;

  constructor(control: SeriesControl, options: SeriesOptions) {
    const { seed, hasFaults = true, onStep = () => {} } = options;
    const seconds = options.seconds ?? (hasFaults ? roundSeconds : calmSeconds);
    this.#control = control;
    this.#onStep = onStep;
    this.#chance = new Chance(seed);
    this.#workload = new Workload(control, new Chance(this.#chance.seed()));
    this.#rounds = hasFaults ? Math.max(1, Math.round(seconds / roundSeconds)) : 0;
    // A round has three faults, each with a calm after it. A calm comes first, and the kill last.
    this.#stepsLeft = hasFaults ? 6 * this.#rounds + 2 : 1;
    this.#stepMillis = (1000 * seconds) / this.#stepsLeft;
    const { least, most } = electionPatience;
    this.#patience = Math.min(most, Math.max(least, 3000 * seconds));
  }

  async run(signal: AbortSignal): Promise<SeriesResult> {
    const stop = () => this.#stopping.abort();
    signal.addEventListener("abort", stop);
    if (signal.aborted) stop();
    const hadLeader = await this.#steps();
    signal.removeEventListener("abort", stop);
    const remarks = [...this.#remarks];
    if (signal.aborted) return { ending: "cancelled", remarks };
    if (this.#running.length === 0) return { ending: "nodesEnded", remarks };
    return {
      ending: hadLeader ? "done" : "noLeader",
      remarks,
      leaderlessSeconds: this.#leaderlessSeconds,
    };
  }

  /** Answers false if no leader ever came. */
  async #steps(): Promise<boolean> {
    const { signal } = this.#stopping;
    if (this.#isOver) return false;
    if (this.#control.leader() === null) this.#onStep({ kind: "awaitLeader" });
    const elected = new AbortController();
    const knocking = this.#workload.knock(elected.signal);
    const leader = (await this.#awaitMessage()) ? await this.#awaitLeader("", null) : null;
    elected.abort();
    await knocking;
    if (leader === null) return false;
    this.#due = this.#control.readTime() + this.#stepsLeft * this.#stepMillis;
    this.#onStep({ kind: "calm", leader, hasClients: this.#workload.canWrite });
    const clients = this.#workload.run(signal);
    await Promise.all([this.#workload.probe(leader, signal), this.#hold()]);
    for (let round = 0; round < this.#rounds; round++) {
      await this.#cutLeader();
      await this.#disturb();
      await this.#cutFollower();
    }
    if (this.#rounds > 0) await this.#killLeader();
    this.#stopping.abort();
    await clients;
    return true;
  }

  async #cutLeader(): Promise<void> {
    const node = await this.#leaderToLose("cut off");
    if (node === null) return;
    await this.#begin({ kind: "cutLeader", node }, this.#apart(node));
    this.#workload.oldLeader = node;
    const next = await this.#awaitLeader(` after ${this.#nameOf(node)} was cut off`, node);
    if (next !== null) await this.#workload.probe(node, this.#stopping.signal);
    await this.#hold();
    await this.#heal();
    this.#workload.oldLeader = null;
  }

  async #disturb(): Promise<void> {
    if (this.#isOver || this.#running.length < 2) return;
    const lossPercent = 10 + 5 * this.#chance.below(3);
    const delay = 20 + 10 * this.#chance.below(4);
    await this.#begin(
      { kind: "disturb", lossPercent, delay },
      {
        kind: "disturb",
        from: null,
        to: null,
        loss: lossPercent / 100,
        delay: { min: 0, max: delay },
      },
    );
    await this.#hold();
    await this.#heal();
  }

  async #cutFollower(): Promise<void> {
    const leader = this.#control.leader();
    const node = this.#chance.pick(this.#running.filter((id) => id !== leader));
    if (this.#isOver || node === undefined) return;
    await this.#begin({ kind: "cutFollower", node }, this.#apart(node));
    // The follower should time out, and come back with a newer term and an older log.
    await this.#hold(1.5);
    await this.#heal();
  }

  async #killLeader(): Promise<void> {
    const node = await this.#leaderToLose("killed");
    if (node === null) return;
    await this.#begin({ kind: "killLeader", node }, { kind: "crash", node });
    const next = await this.#awaitLeader(` after ${this.#nameOf(node)} was killed`, node);
    if (next === null) return;
    await Promise.all([this.#workload.probe(next, this.#stopping.signal), this.#hold()]);
  }

  /** The leader, if the other nodes are enough to elect the next one. */
  async #leaderToLose(how: "cut off" | "killed"): Promise<NodeId | null> {
    if (this.#isOver) return null;
    if (this.#running.length - 1 > this.#control.members.length / 2) {
      return this.#awaitLeader(`, so no leader was ${how}`, null);
    }
    this.#remarks.add(`No leader was ${how}, because the other running nodes are no majority.`);
    return null;
  }

  /** A program may take long to start, as with `go run`. That time is no part of an election. */
  async #awaitMessage(): Promise<boolean> {
    const end = this.#control.readTime() + startPatience;
    while (!this.#isOver && this.#control.guesses().length === 0) {
      if (this.#control.readTime() >= end) {
        this.#remarks.add(`No node sent a message to another within ${startPatience / 1000} s.`);
        return false;
      }
      await sleep(lookAgain, this.#stopping.signal);
    }
    return true;
  }

  /** Waits for a leader other than `old`. If none comes, the remark about that ends with `ending`. */
  async #awaitLeader(ending: string, old: NodeId | null): Promise<NodeId | null> {
    const began = this.#control.readTime();
    const patience = Math.max(this.#patience, 3 * this.#slowestElection);
    while (!this.#isOver) {
      const leader = this.#control.leader();
      const waited = this.#control.readTime() - began;
      if (leader !== null && leader !== old) {
        if (old !== null) this.#slowestElection = Math.max(this.#slowestElection, waited);
        return leader;
      }
      if (waited >= patience) {
        const time = `${Math.round(patience / 1000)} s${ending}`;
        const hasLed = this.#control.guesses().some(({ kind }) => kind === "AppendEntries");
        const isCutOff = old !== null && this.#control.isUp(old);
        if (!isCutOff && this.#running.length > this.#control.members.length / 2)
          this.#leaderlessSeconds = Math.round(patience / 1000);
        if (old !== null) this.#remarks.add(`No other node became leader within ${time}.`);
        else if (hasLed)
          this.#remarks.add(`A node has led, but no lasting leader came in ${time}.`);
        else this.#remarks.add(`No node became leader within ${time}.`);
        break;
      }
      await sleep(lookAgain, this.#stopping.signal);
    }
    return null;
  }

  async #begin(step: SeriesStep, action: Action): Promise<void> {
    this.#onStep(step);
    await this.#control.perform(action);
  }

  async #heal(): Promise<void> {
    await this.#begin({ kind: "heal" }, { kind: "healAll" });
    await this.#hold();
  }

  /**
   * Leaves the network as it is for one step, and at least for this share of an election. The steps get a
   * little shorter to make up for the time that elections have taken.
   */
  async #hold(elections = 0.5): Promise<void> {
    const share = (this.#due - this.#control.readTime()) / this.#stepsLeft--;
    const millis = Math.max(share, 0.75 * this.#stepMillis, elections * this.#slowestElection);
    const end = this.#control.readTime() + millis;
    while (!this.#isOver && this.#control.readTime() < end) {
      await sleep(lookAgain, this.#stopping.signal);
    }
  }

  #apart(node: NodeId): Action {
    const others = this.#control.members.map(({ id }) => id).filter((id) => id !== node);
    return { kind: "partition", groups: [[node], others] };
  }

  #nameOf(node: NodeId): string {
    return this.#control.members.find(({ id }) => id === node)?.name ?? node;
  }

  get #running(): readonly NodeId[] {
    return this.#control.members.map(({ id }) => id).filter((id) => this.#control.isUp(id));
  }

  get #isOver(): boolean {
    return this.#stopping.signal.aborted || this.#running.length === 0;
  }
}
