import type {
  Extensions,
  Limits,
  Millis,
  NodeId,
  Persistent,
  RuleId,
  Timing,
} from "../raft/index.ts";
import type { ActionId } from "../trace/index.ts";
import type { Application } from "./application.ts";
import type { TakenOver } from "./taken-over.ts";
import type { World } from "./world.ts";

export interface DriverOptions {
  readonly id: NodeId;
  readonly members: readonly NodeId[];
  readonly timing: Timing;
  /** If missing, the node does only what Figure 2 says. */
  readonly extensions?: Extensions;
  /** If missing, `usualLimits`. */
  readonly limits?: Limits;
  /** When the node takes snapshots by itself. If missing, it takes none. */
  readonly snapshots?: SnapshotPolicy;
  /**
   * The rules of Raft that the node ignores. Only a simulation may set this. If missing, the node follows all
   * rules.
   */
  readonly ignoring?: readonly RuleId[];
  /**
   * The state machine to which committed commands are applied. If missing, it is one that stores values by
   * name.
   */
  readonly application?: Application;
  /**
   * How long the cluster remembers the session of a silent client. All nodes must use the same time. If
   * missing, it is the usual time. If `application` is given, its own sessions decide this.
   */
  readonly sessionMillis?: Millis;
  readonly seed: number;
  /** The data on the node's disk. */
  readonly saved: Persistent;
  /** The action that started the node; null if no action did. */
  readonly action: ActionId | null;
  /** A node that was running already. If missing, the node starts now. */
  readonly takenOver?: TakenOver;
  readonly world: World;
}

/**
 * The node takes a snapshot after this many entries (§7), or earlier if their commands have this many
 * characters together. The last `keep` entries stay in the log. Fewer stay if their commands together are
 * longer than `characters`.
 */
export interface SnapshotPolicy {
  readonly entries: number;
  /** If missing, the length of the commands does not matter. */
  readonly characters?: number;
  readonly keep: number;
}
