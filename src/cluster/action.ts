import type { Millis, NodeId } from "../raft/index.ts";
import type { Disturbance, MessageId } from "../trace/index.ts";
import type { ClientSession } from "./client-sessions.ts";

/** Everything that a user can do to a cluster. */
export type Action =
  /**
   * Gives a command to `node`, or to the leader if `node` is null. A command with a session can be submitted
   * again, and is still applied only once.
   */
  | {
      readonly kind: "submit";
      readonly node: NodeId | null;
      readonly command: string;
      readonly session?: ClientSession;
    }
  /**
   * With `midWrite`, the node crashes in the middle of a write to the disk: the write that is under way, or
   * else the next one. The disk then holds only the first half of it. With `afterWrite`, it first finishes
   * its pending writes. With neither, a simulated disk keeps a random part of them.
   */
  | {
      readonly kind: "crash";
      readonly node: NodeId;
      readonly midWrite?: true;
      readonly afterWrite?: true;
    }
  | { readonly kind: "restart"; readonly node: NodeId }
  /** The leader hands the leadership over to this node. */
  | { readonly kind: "transfer"; readonly to: NodeId }
  /** From now on, messages from `from` to `to` are lost. The opposite direction is another link. */
  | { readonly kind: "cutLink"; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: "healLink"; readonly from: NodeId; readonly to: NodeId }
  /**
   * Cuts every link between different groups, in both directions, and heals the links inside each group. A
   * node that is in no group is alone.
   */
  | { readonly kind: "partition"; readonly groups: readonly (readonly NodeId[])[] }
  /** Heals all links, and ends all delay and loss that users have set. */
  | { readonly kind: "healAll" }
  /**
   * Messages that are sent from now on are delayed or lost. Without delay and loss, this ends an earlier
   * link fault.
   */
  | ({ readonly kind: "disturb" } & Disturbance)
  /** One message that is under way gets lost, or arrives twice. */
  | { readonly kind: "dropMessage" | "duplicateMessage"; readonly message: MessageId }
  /** The message arrives `millis` later. */
  | { readonly kind: "holdMessage"; readonly message: MessageId; readonly millis: Millis }
  /**
   * Ends the election timeout of the node now, as if it had heard no leader. With `withWrite`, the node also
   * saves its vote and sends its requests, even while the cluster is paused.
   */
  | { readonly kind: "timeOut"; readonly node: NodeId; readonly withWrite?: true }
  | { readonly kind: "pause" }
  | { readonly kind: "resume" }
  | { readonly kind: "setSpeed"; readonly speed: number }
  /**
   * Starts a new node, which the leader adds to the cluster (§6). With `node`, it asks again for a node that an
   * earlier action has started.
   */
  | { readonly kind: "addNode"; readonly as: "voter" | "learner"; readonly node?: NodeId }
  /** The leader removes this node from the cluster. Then the node is stopped for good. */
  | { readonly kind: "removeNode"; readonly node: NodeId }
  /** The node makes a snapshot of its state machine and shortens its log (§7). */
  | { readonly kind: "compact"; readonly node: NodeId }
  /**
   * Reads the value of `name`, or all values if `name` is null. `node` answers, or the leader if `node` is
   * null. The answer includes everything that was acknowledged before the read was asked for.
   */
  | { readonly kind: "read"; readonly node: NodeId | null; readonly name: string | null };

/** The maximum number of nodes that a cluster can have at one time. */
export const memberLimit = 9;

/** The speeds that a user can set, as factors. 1 is the speed of the cluster's timing. */
export const speedRange = { slowest: 0.01, fastest: 100 };

/** The longest time by which a user can delay a message. */
export const maxLinkDelayMillis: Millis = 60 * 60 * 1000;
