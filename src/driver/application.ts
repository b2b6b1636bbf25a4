import type { Sessions } from "../cluster/index.ts";

/**
 * The state machine of an application. Its state may depend only on the commands that it gets. So it is the
 * same on every node.
 */
export interface Application {
  /**
   * The sessions of the clients. The driver keeps them up to date, and recognises repeated commands by them.
   */
  readonly sessions: Sessions;
  apply(command: string): void;
  /** Reads the value of `name`, or everything if `name` is null. Returns null if there is no value. */
  read(name: string | null): string | null;
  /**
   * Makes the data of a snapshot, including the sessions (§7), in short steps. Commands that are applied
   * after the first step are not in it.
   */
  snapshotting(): Generator<void, string>;
  /**
   * Restores the state from the data of a snapshot. The state changes only in the last step. Returns false,
   * and changes nothing, if `data` is no snapshot.
   */
  restoring(data: string): Generator<void, boolean>;
}
