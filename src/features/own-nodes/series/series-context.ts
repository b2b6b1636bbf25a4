import type { Action } from "../../../cluster/index.ts";
import { sleep } from "../../../platform/index.ts";
import type { Millis, NodeId } from "../../../raft/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import { setupName } from "../setup/index.ts";
import type { CoverageAimId } from "./aims.ts";
import { MessageWatcher } from "./message-watch.ts";
import type { SeriesStep } from "./series-step.ts";
import { Workload, type SeriesControl } from "./workload.ts";

interface SeriesContextOptions {
  readonly seed: number;
  /** How long an election may take. */
  readonly timeoutMillis: Millis;
  readonly onStep: (step: SeriesStep) => void;
  readonly signal: AbortSignal;
}

/** A program may take long to start, as with `go run`. That time is no part of an election. */
export const nodeStartTimeoutMillis: Millis = 30_000;

const lookAgain: Millis = 20;

/** What the steps of a series work with: the nodes, the clients and the messages. It keeps what they have seen. */
export class SeriesContext {
  readonly control: SeriesControl;
  readonly random: RandomGenerator;
  readonly clients: Workload;
  readonly messages = new MessageWatcher();
  readonly reached = new Set<CoverageAimId>();
  readonly remarks = new Set<string>();
  readonly #options: SeriesContextOptions;
  /** The longest time that the nodes have needed to replace a leader. */
  #slowestElection: Millis = 0;
  #isWhole = true;
  #hasHadLeader = false;
  /** No leader came although the network was whole, so no later step would get one. */
  #isStuck = false;

  constructor(control: SeriesControl, options: SeriesContextOptions) {
    this.control = control;
    this.#options = options;
    this.random = new RandomGenerator(options.seed);
    this.clients = new Workload(control, new RandomGenerator(this.random.seed()), options.signal);
  }

  get running(): readonly NodeId[] {
    return this.control.members.map(({ id }) => id).filter((id) => this.control.isUp(id));
  }

  get isOver(): boolean {
    const isHopeless = this.#isStuck || this.control.cannotStart === true;
    return this.#options.signal.aborted || isHopeless || this.running.length === 0;
  }

  get hasMajority(): boolean {
    return this.running.length > this.control.members.length / 2;
  }

  /** Whether the running nodes are a majority without one of them. */
  get canSpareNode(): boolean {
    return this.running.length - 1 > this.control.members.length / 2;
  }

  get timeoutMillis(): Millis {
    return Math.max(this.#options.timeoutMillis, 3 * this.#slowestElection);
  }

  nameOf(node: NodeId): string {
    return this.control.members.find(({ id }) => id === node)?.name ?? node;
  }

  /** Announces a step, and does its actions to the nodes. */
  async begin(step: SeriesStep, ...actions: readonly Action[]): Promise<void> {
    this.#options.onStep(step);
    this.#isWhole &&= actions.every(({ kind }) => kind !== "partition" && kind !== "disturb");
    await Promise.all(actions.map((action) => this.control.perform(action)));
  }

  /** The action that cuts off this node, and heals the links between all others. */
  apart(node: NodeId): Action {
    const others = this.control.members.map(({ id }) => id).filter((id) => id !== node);
    return { kind: "partition", groups: [[node], others] };
  }

  /** Ends a fault: the network is whole, and the clients ask all nodes again. */
  async heal(): Promise<void> {
    this.messages.forget();
    if (!this.#isWhole) await this.begin({ kind: "heal" }, { kind: "healAll" });
    this.#isWhole = true;
    this.clients.resume();
  }

  /** Returns what `look` returns, as soon as that is something. Undefined if the time or the series is over. */
  async until<Found>(
    look: () => Found | false | undefined,
    millis: Millis,
  ): Promise<Found | undefined> {
    const end = this.control.readTime() + millis;
    while (!this.isOver) {
      const found = look();
      if (found !== false && found !== undefined) return found;
      if (this.control.readTime() >= end) break;
      await sleep(lookAgain, this.#options.signal);
    }
    return undefined;
  }

  /** A leader that has just confirmed a write, if the nodes confirm any. */
  async workingLeader(ending: string): Promise<NodeId | undefined> {
    if ((await this.awaitLeader(ending)) === undefined) return undefined;
    await this.clients.confirm();
    return this.awaitLeader(ending);
  }

  /** Waits for a leader other than `old`. If none comes, the remark about that ends with `ending`. */
  async awaitLeader(ending: string, old?: NodeId): Promise<NodeId | undefined> {
    const { control, timeoutMillis } = this;
    const began = control.readTime();
    const leader = await this.until(() => {
      const newest = control.leader();
      if (newest !== null && newest !== old) return newest;
      // The restarts at the end of the series bring the missing nodes back.
      return this.#hasHadLeader && !this.hasMajority ? null : undefined;
    }, timeoutMillis);
    if (leader === null) {
      this.remarks.add("For a while, too few nodes were running to elect a leader.");
      return undefined;
    }
    this.#hasHadLeader ||= leader !== undefined;
    if (leader === undefined && !this.isOver) this.#missLeader(timeoutMillis, ending, old);
    if (leader !== undefined && old !== undefined)
      this.#slowestElection = Math.max(this.#slowestElection, control.readTime() - began);
    return leader;
  }

  #missLeader(waited: Millis, ending: string, old: NodeId | undefined): void {
    const time = `${Math.round(waited / 1000)} s${ending}`;
    const hasLed = this.control.guesses().some(({ kind }) => kind === "AppendEntries");
    this.#isStuck = this.#isWhole;
    if (old !== undefined) this.remarks.add(`No other node became leader within ${time}.`);
    else if (hasLed)
      this.remarks.add(`A node became leader, but no stable leader emerged in ${time}.`);
    else this.remarks.add(this.#unseenLeaderText(time));
  }

  /** Only heartbeats show a leader, and we may be unable to read them. */
  #unseenLeaderText(time: string): string {
    const winner = this.messages.winnerAmong(this.control.members.length);
    if (winner === undefined) return `No leader was seen within ${time}.`;
    return `${this.nameOf(winner)} got the votes of a majority, but no heartbeat was recognised within ${time}. If it sends one, name that message under "messages" in ${setupName}.`;
  }
}
