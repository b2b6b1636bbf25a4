import type { Member } from "../../cluster/index.ts";
import type { Extensions, NodeId, Timing } from "../../raft/index.ts";
import type { Recorder } from "../../trace/index.ts";
import type { ClusterClock } from "./cluster-clock.ts";
import type { Connection } from "./sockets/connection.ts";
import type { ClientFrame } from "./sockets/frames.ts";
import type { LiveNetwork } from "./live-network.ts";
import type { NodeFilesOptions } from "./node-files.ts";

/** A node takes a snapshot when it has applied this many entries since the last one; 0 means never. */
export interface SnapshotThreshold {
  readonly entries: number;
}

/** What a live cluster gives to each of its nodes. */
export interface LiveNodeEnvironment extends NodeFilesOptions {
  /** The nodes with which the cluster began. */
  readonly founders: readonly NodeId[];
  /** The nodes that belong to the cluster now. */
  readonly members: () => readonly Member[];
  /** True if we have just read the node's log from files of raftos. */
  readonly imported: boolean;
  readonly timing: Timing;
  readonly extensions: Extensions;
  /** See `OpenOptions`. */
  readonly quickElections: boolean;
  /** When a node takes a snapshot. */
  readonly snapshotAfter: SnapshotThreshold;
  readonly token: string;
  readonly clock: ClusterClock;
  readonly recorder: Recorder;
  readonly network: LiveNetwork;
  /** See `OpenOptions`. */
  readonly cannotConnect: (error: Error) => void;
  /** The port of a node; null while the node is down. */
  readonly portOf: (id: NodeId) => number | null;
  /** Called when a client that is connected to this node wants to write or read. */
  readonly requested: (node: NodeId, connection: Connection, request: ClientFrame) => void;
}
