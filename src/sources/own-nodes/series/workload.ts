import { sleep } from "../../../platform/index.ts";
import type { Millis, NodeId } from "../../../raft/index.ts";
import type { Chance } from "../../simulator/index.ts";
import type { OwnNodesControl } from "../own-nodes-run.ts";
import type { ClientOperation } from "../wire.ts";

/** The part of a run's control that the series uses. */
export type SeriesControl = Pick<
  OwnNodesControl,
  "members" | "operations" | "readTime" | "guesses" | "leader" | "isUp" | "perform" | "ask"
>;

/** The time between two questions. */
const pace: Millis = 40;

const knockPace: Millis = 3000;

/** A program that commits only with its heartbeats may need some seconds for an answer. */
const answerPatience: Millis = 4000;

/** The clients take new keys after this many questions, so the search for an order stays short. */
const questionsForKeys = 200;

/**
 * Clients that write and read until they are stopped. Each write has a new value, so a read shows which write
 * it has seen. Keys and values are digits, because some programs take only numbers.
 */
export class Workload {
  /** A node that may still believe that it leads. The clients go on asking it. */
  oldLeader: NodeId | null = null;
  readonly #control: SeriesControl;
  readonly #chance: Chance;
  /** The questions that wait for an answer, each with the means to give it up. */
  readonly #open = new Map<AbortController, Promise<unknown>>();
  /** A node gets only one write and one read at a time, so a slow program is not flooded. */
  readonly #busy = new Set<string>();
  /** Only a leader is asked to write this key. The other keys follow it. */
  readonly #probeKey: number;
  #questions = 0;
  /** Values begin far from the keys, so that nobody takes one for the other. */
  #value = 1000;

  constructor(control: SeriesControl, chance: Chance) {
    this.#control = control;
    this.#chance = chance;
    // Keys are used up more slowly than one a second, so a later series in the same run has new ones.
    this.#probeKey = 1 + Math.floor(control.readTime() / 1000);
  }

  get canWrite(): boolean {
    return this.#control.operations.includes("write");
  }

  /** Asks until `signal` aborts. Then it gives up all open questions. */
  async run(signal: AbortSignal): Promise<void> {
    while (this.canWrite && !signal.aborted) {
      this.#askSomebody();
      await sleep(pace, signal);
    }
    await this.#giveUp();
  }

  /**
   * Reads at one node after the other until `signal` aborts, but seldom. Some programs look at their election
   * timer only when a message has come, so without a client they would never begin.
   */
  async knock(signal: AbortSignal): Promise<void> {
    const { members } = this.#control;
    for (let turn = 0; this.#canRead; turn++) {
      await sleep(knockPace, signal);
      if (signal.aborted) break;
      const node = members[turn % members.length]?.id;
      if (node === undefined || !this.#control.isUp(node)) continue;
      void this.#ask(node, { kind: "read", key: String(this.#probeKey) });
    }
    await this.#giveUp();
  }

  /**
   * Writes a value at the leader. When the write is confirmed, it asks `reader` for that value, and does not
   * wait for the answer. A cut-off leader that reads without a majority is caught by this, and not by luck.
   */
  async probe(reader: NodeId, signal: AbortSignal): Promise<void> {
    const key = String(this.#probeKey);
    const end = this.#control.readTime() + answerPatience;
    while (this.canWrite && !signal.aborted && this.#control.readTime() < end) {
      const leader = this.#control.leader();
      if (leader !== null && (await this.#ask(leader, this.#write(key)))) {
        if (this.#canRead && !signal.aborted) void this.#ask(reader, { kind: "read", key });
        return;
      }
      await sleep(5 * pace, signal);
    }
  }

  async #giveUp(): Promise<void> {
    for (const question of this.#open.keys()) question.abort();
    await Promise.all(this.#open.values());
  }

  get #canRead(): boolean {
    return this.#control.operations.includes("read");
  }

  #askSomebody(): void {
    const node = this.#chooseNode();
    const isRead = this.#chance.happens(1 / 2) && this.#canRead;
    const pair = Math.floor(this.#questions / questionsForKeys);
    const key = String(this.#probeKey + 1 + 2 * pair + this.#chance.below(2));
    const lane = `${isRead} ${node}`;
    if (node === undefined || this.#busy.has(lane)) return;
    this.#questions++;
    this.#busy.add(lane);
    void this.#ask(node, isRead ? { kind: "read", key } : this.#write(key)).then(() =>
      this.#busy.delete(lane),
    );
  }

  #chooseNode(): NodeId | undefined {
    const running = this.#control.members
      .map(({ id }) => id)
      .filter((id) => this.#control.isUp(id));
    const [any, share] = [this.#chance.pick(running), this.#chance.next()];
    if (share < 0.1) return any;
    return (share < 0.4 ? this.oldLeader : null) ?? this.#control.leader() ?? any;
  }

  #write(key: string): ClientOperation {
    return { kind: "write", key, value: String(++this.#value) };
  }

  /** Answers whether the operation was confirmed. */
  async #ask(node: NodeId, operation: ClientOperation): Promise<boolean> {
    const question = new AbortController();
    const timer = setTimeout(() => question.abort(), answerPatience);
    const outcome = this.#control.ask(node, operation, question.signal);
    this.#open.set(question, outcome);
    const { kind } = await outcome;
    clearTimeout(timer);
    this.#open.delete(question);
    return kind === "ok";
  }
}
