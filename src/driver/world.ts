import type { Change, Entry, LogIndex, Message, Millis, Snapshot } from "../raft/index.ts";
import type { NodeHappening } from "../trace/index.ts";

/**
 * Everything that a node can reach. The simulator and the live runtime are two such worlds.
 *
 * A world never answers with a promise. It calls back instead, so that a simulator can choose the order.
 */
export interface World {
  now(): Millis;
  /** Calls the driver's `wake` at `time` or soon after. Replaces the time of an earlier call. */
  wakeAt(time: Millis): void;
  /**
   * For a world in which waking is expensive. If a follower would be woken needlessly within this time, the
   * driver calls `wakeAt` with a later time.
   */
  readonly quietMillis?: Millis;
  /** Sends the message, and records that. It may arrive late, twice or never. */
  send(message: Message): void;
  /**
   * Writes the changes to the disk, in order, and then calls `saved`, but never before this method has
   * returned. If the world cannot write them, it calls the driver's `fail` instead.
   */
  save(changes: readonly Change[], saved: () => void): void;
  /**
   * Runs long work step by step, beginning at once, and calls `done` with its result. It never calls `done`
   * before this method has returned, or after the node has stopped.
   */
  work<T>(steps: Generator<void, T>, done: (result: T) => void): void;
  /** Tells the world that the node has applied these entries. Each entry comes once and in order. */
  apply(first: LogIndex, entries: readonly Entry[]): void;
  /**
   * Tells the world that the node has restored its state machine from a snapshot, which replaces all earlier
   * entries.
   */
  restore(snapshot: Snapshot): void;
  record(happening: NodeHappening): void;
  /** The node has stopped because of a failure. Only its disk is left. */
  stopped(): void;
}

/** Runs the first step of some work. Returns a function that runs the other steps and then calls `done`. */
export function beginWork<T>(steps: Generator<void, T>, done: (result: T) => void): () => void {
  let step = steps.next();
  return () => {
    while (step.done !== true) step = steps.next();
    done(step.value);
  };
}
