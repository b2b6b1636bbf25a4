import type { Millis, NodeId } from "../../../raft/index.ts";

/** The cluster at one moment. */
export interface ConnectivitySnapshot {
  readonly nodes: readonly NodeId[];
  readonly leader: NodeId | null;
  /** Whether both nodes run, and no fault is on the link from one to the other. */
  reaches(this: void, from: NodeId, to: NodeId): boolean;
}

/** A shorter time is an election like any other. */
const longMillis: Millis = 5000;

/** Measures how long a majority that could talk was without a leader. The first election does not count. */
export class LeaderlessTimer {
  #hasLed = false;
  #since: Millis | undefined;
  #longestMillis: Millis = 0;

  /** The longest such time in whole seconds, if it was long. */
  get seconds(): number | undefined {
    return this.#longestMillis < longMillis ? undefined : Math.floor(this.#longestMillis / 1000);
  }

  /** When the present time without a leader began. Undefined outside such a time. */
  get since(): Millis | undefined {
    return this.#since;
  }

  look(time: Millis, { nodes, leader, reaches }: ConnectivitySnapshot): void {
    const hasMajority = (node: NodeId) => {
      const group = nodes.filter((other) => reaches(node, other) && reaches(other, node));
      return 2 * group.length > nodes.length;
    };
    this.#hasLed ||= leader !== null;
    const isLed = leader !== null && hasMajority(leader);
    if (!this.#hasLed || isLed || !nodes.some(hasMajority)) this.#since = undefined;
    else this.#longestMillis = Math.max(this.#longestMillis, time - (this.#since ??= time));
  }
}
