import type { Millis, RaftNode } from "../raft/index.ts";
import type { World } from "./world.ts";

/**
 * Asks the world to wake a node by its next deadline. Most inputs move the deadline to a later time. The
 * alarm then usually stays, because one needless waking costs less than many changes.
 */
export class Alarm {
  readonly #world: World;
  #time: Millis | null = null;

  constructor(world: World) {
    this.#world = world;
  }

  /** Call this after every input to the node. */
  setFor(node: RaftNode): void {
    const deadline = node.nextDeadline;
    const time = this.#time;
    if (time === deadline) return;
    if (time !== null && time < deadline && !this.#isWorthMoving(time, node)) return;
    this.#time = deadline;
    this.#world.wakeAt(deadline);
  }

  /** Call this when the world wakes the node. */
  rang(): void {
    this.#time = null;
  }

  #isWorthMoving(time: Millis, node: RaftNode): boolean {
    const { quietMillis } = this.#world;
    // A leader's deadline is always near, so its alarm would move with every entry.
    if (quietMillis === undefined || node.state.role.kind === "leader") return false;
    return time < this.#world.now() + quietMillis;
  }
}
