import type { NodeId } from "../raft/index.ts";
import type { ActionId, TraceEvent } from "../trace/index.ts";
import type { Action } from "./action.ts";

/**
 * A cluster as its users see it, no matter where it runs.
 *
 * Actions go in and events come out. All of them are plain data, so the cluster may run in a thread, behind a
 * socket or in other processes.
 */
export interface Cluster {
  readonly members: readonly Member[];
  /**
   * Asks for an action. Its result, which may be a refusal, comes as an event with the same `id`. This event
   * may come before `act` returns.
   */
  act(id: ActionId, action: Action): void;
  /** Calls `listener` for every event from now on, in order. Returns a function that ends this. */
  subscribe(listener: Listener): Unsubscribe;
}

export type Listener = (event: TraceEvent) => void;
export type Unsubscribe = () => void;

/** A member of the cluster, whether it runs or not. */
export interface Member {
  readonly id: NodeId;
  /** The name that users see, such as `node1`. */
  readonly name: string;
  /** Such as `127.0.0.1:8000`. The names of the node's files begin with it. */
  readonly address: string;
}

/** The folder, inside that of a live cluster, that holds all runs of the cluster. */
export const storyFolderName = "kept-runs";
