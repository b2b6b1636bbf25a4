import { sleep } from "../../../platform/index.ts";
import type { Millis, NodeId } from "../../../raft/index.ts";
import type { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { OwnNodesControl } from "../own-nodes-run.ts";
import type { ClientOperation, ClientOutcome } from "../wire.ts";

/** The part of a run's control that the series uses. */
export type SeriesControl = Pick<
  OwnNodesControl,
  | "members"
  | "operations"
  | "isLearningClient"
  | "isScripted"
  | "cannotStart"
  | "readTime"
  | "guesses"
  | "leader"
  | "isUp"
  | "hasForgotten"
  | "listen"
  | "keep"
  | "perform"
  | "ask"
>;

/** The time between two questions. */
const pace: Millis = 40;

const hushedPace: Millis = 500;
const knockPace: Millis = 3000;

/** A program that commits only with its heartbeats may need some seconds for a response. */
const responseTimeout: Millis = 4000;

/** The clients take new keys after this many requests, so the search for an order stays short. */
const questionsForKeys = 200;

/**
 * Clients that write and read until the series is over. Each write has a new value, so a read shows which write
 * it has seen. Keys and values are digits, because some programs take only numbers.
 */
export class Workload {
  readonly #control: SeriesControl;
  readonly #random: RandomGenerator;
  readonly #signal: AbortSignal;
  /** The requests that wait for a response, each with the means to give it up. */
  readonly #open = new Map<AbortController, Promise<unknown>>();
  /** A node gets only one question of a kind at a time, so a slow program is not flooded. */
  readonly #busy = new Set<string>();
  /** The keys of the clients that ask at random, each with its last two confirmed values. */
  #keys = new Map<string, readonly string[]>();
  /** Only the steps of the series write this key. */
  #probeKey: string;
  #lastKey: number;
  #questions = 0;
  #probes = 0;
  #confirmed = 0;
  /** Values begin far from the keys, so that nobody takes one for the other. */
  #value = 1000;
  #hushed: { readonly spared: NodeId | undefined } | undefined;

  /** `signal` aborts when the series is over. */
  constructor(control: SeriesControl, random: RandomGenerator, signal: AbortSignal) {
    this.#control = control;
    this.#random = random;
    this.#signal = signal;
    // Keys are used up more slowly than one a second, so a later series in the same run has new ones.
    this.#lastKey = Math.floor(control.readTime() / 1000);
    this.#probeKey = this.#newKey();
  }

  get canWrite(): boolean {
    return this.#control.operations.includes("write");
  }

  get canRead(): boolean {
    return this.#control.operations.includes("read");
  }

  /** How many writes were confirmed. */
  get confirmed(): number {
    return this.#confirmed;
  }

  /** Asks until the series is over. Then it gives up all open questions. */
  async run(): Promise<void> {
    for (let turn = 0; !this.#signal.aborted; turn++) {
      if (this.#hushed === undefined) this.#askSomebody();
      else if (turn % Math.round(hushedPace / pace) === 0) this.#knockAtFollower();
      await sleep(pace, this.#signal);
    }
    await this.#giveUp();
  }

  /** Until `resume`, the leader and `spared` get only the questions of the steps. */
  hush(spared?: NodeId): void {
    this.#hushed = { spared };
  }

  resume(): void {
    this.#hushed = undefined;
  }

  /**
   * Reads at one node after the other until `signal` aborts, but seldom. Some programs look at their election
   * timer only when a message has come, so without a client they would never begin.
   */
  async knock(signal: AbortSignal): Promise<void> {
    const { members } = this.#control;
    for (let turn = 0; this.canRead; turn++) {
      await sleep(knockPace, signal);
      if (signal.aborted) break;
      const node = members[turn % members.length]?.id;
      if (node !== undefined && this.#control.isUp(node)) this.readAt(node);
    }
    await this.#giveUp();
  }

  /** Writes a new value at the leader, and returns whether it was confirmed. */
  async confirm(): Promise<boolean> {
    if (++this.#probes % questionsForKeys === 0) this.#probeKey = this.#newKey();
    return this.canWrite && (await this.#insist(() => this.#write(this.#probeKey)));
  }

  /** Reads the value of `confirm` at the leader, and returns whether that was answered. */
  async readBack(): Promise<boolean> {
    return this.canRead && (await this.#insist(() => ({ kind: "read", key: this.#probeKey })));
  }

  /** Asks this node for the value of `confirm`. The result says whether the question has ended. */
  readAt(node: NodeId): () => boolean {
    let hasEnded = false;
    void this.#ask(node, { kind: "read", key: this.#probeKey }).then(() => (hasEnded = true));
    return () => hasEnded;
  }

  /** Asks this node to replace the value of `confirm`, and does not wait. */
  writeAt(node: NodeId): void {
    void this.#ask(node, this.#write(this.#probeKey));
  }

  /** Asks the leader until it says yes. Nodes that have never confirmed a write are asked only once. */
  async #insist(operation: () => ClientOperation): Promise<boolean> {
    const end = this.#control.readTime() + responseTimeout;
    while (!this.#signal.aborted) {
      const leader = this.#control.leader();
      if (leader !== null && (await this.#ask(leader, operation())).kind === "ok") return true;
      if (this.#confirmed === 0 || this.#control.readTime() >= end) break;
      await sleep(5 * pace, this.#signal);
    }
    return false;
  }

  async #giveUp(): Promise<void> {
    for (const question of this.#open.keys()) question.abort();
    await Promise.all(this.#open.values());
  }

  #askSomebody(): void {
    if (!this.canWrite) return;
    const [any, isAny] = [this.#random.pick(this.#running), this.#random.happens(1 / 10)];
    const node = isAny ? any : (this.#control.leader() ?? any);
    const operation = this.#someOperation();
    const busyKey = `${operation.kind} ${"from" in operation} ${node}`;
    if (node === undefined || this.#busy.has(busyKey)) return;
    if (++this.#questions % questionsForKeys === 0) this.#keys = new Map();
    this.#busy.add(busyKey);
    void this.#ask(node, operation).then(() => this.#busy.delete(busyKey));
  }

  #someOperation(): ClientOperation {
    while (this.#keys.size < 2) this.#keys.set(this.#newKey(), []);
    const [key, values] = this.#random.pick([...this.#keys]) ?? ["", []];
    const [share, from] = [this.#random.next(), this.#random.pick(values)];
    if (share < 1 / 2 && this.canRead) return { kind: "read", key };
    const isCas = share > 7 / 8 && from !== undefined && this.#control.operations.includes("cas");
    return { ...this.#write(key), ...(isCas && { from }) };
  }

  /** See `knock`. */
  #knockAtFollower(): void {
    const spared = [this.#hushed?.spared, this.#control.leader()];
    const node = this.#random.pick(this.#running.filter((id) => !spared.includes(id)));
    if (node !== undefined && this.canRead) this.readAt(node);
  }

  get #running(): readonly NodeId[] {
    return this.#control.members.map(({ id }) => id).filter((id) => this.#control.isUp(id));
  }

  #newKey(): string {
    return String(++this.#lastKey);
  }

  #write(key: string) {
    return { kind: "write", key, value: String(++this.#value) } as const;
  }

  async #ask(node: NodeId, operation: ClientOperation): Promise<ClientOutcome> {
    if (this.#signal.aborted) return { kind: "refused" };
    const question = new AbortController();
    const timer = setTimeout(() => question.abort(), responseTimeout);
    const asked = this.#control.ask(node, operation, question.signal);
    this.#open.set(question, asked);
    const outcome = await asked;
    clearTimeout(timer);
    this.#open.delete(question);
    if (outcome.kind !== "ok" || operation.kind !== "write") return outcome;
    this.#confirmed++;
    const values = this.#keys.get(operation.key);
    if (values !== undefined) this.#keys.set(operation.key, [...values.slice(-1), operation.value]);
    return outcome;
  }
}
