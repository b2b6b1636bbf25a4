import type { Millis, NodeId, RaftState, Snapshot, Term, Timing } from "../raft/index.ts";
import type { DropReason, MessageId } from "./event.ts";
import type { InFlightMessage } from "./in-flight-messages.ts";
import { emptyView, type ClusterView } from "./view.ts";

/**
 * Everything that is known after some events. A moment never changes, and later moments can be rebuilt
 * from it. Moments share equal parts, so that they take little memory.
 */
export interface Moment {
  /** The number of events so far. It is also the name of the moment. */
  readonly seq: number;
  /** The time of the last event. */
  readonly time: Millis;
  readonly view: ClusterView;
  /** The whole state of every node that is up. It is empty for a recorded program. */
  readonly states: ReadonlyMap<NodeId, RaftState>;
  /** The snapshot of every node that is down, if it has one (§7). */
  readonly snapshots: ReadonlyMap<NodeId, Snapshot>;
  readonly inFlight: ReadonlyMap<MessageId, InFlightMessage>;
  /** Messages that were lost a short while ago, oldest first. */
  readonly lost: ReadonlyMap<MessageId, LostMessage>;
  /**
   * For each candidate, the nodes that refused to vote for it. Its role in `states` has the nodes that did.
   */
  readonly refusals: ReadonlyMap<NodeId, VoteRefusals>;
  /** The timing of our nodes; null before the first one has started, and for a recorded program. */
  readonly timing: Timing | null;
}

/**
 * Whether the nodes run a recorded program. Then we know only their view: we do not know the timers,
 * the leader's nextIndex and matchIndex, or what a message will change.
 */
export function isObserved({ timing, view }: Pick<Moment, "timing" | "view">): boolean {
  return timing === null && view.nodes.size > 0;
}

/** The newest snapshot of a node, running or not; undefined if it has none. */
export function snapshotOf(
  { states, snapshots }: Pick<Moment, "states" | "snapshots">,
  node: NodeId,
): Snapshot | undefined {
  const state = states.get(node);
  return state === undefined ? snapshots.get(node) : (state.snapshot ?? undefined);
}

/** A message that was lost. */
export interface LostMessage extends InFlightMessage {
  readonly lost: { readonly time: Millis; readonly reason: DropReason };
}

/** The nodes that refused to vote for a candidate in a term. */
export interface VoteRefusals {
  readonly term: Term;
  readonly by: ReadonlySet<NodeId>;
  /** Only for a recorded candidate: the nodes that voted for it. `states` has the votes of our own. */
  readonly granted?: ReadonlySet<NodeId>;
}

export const initialMoment: Moment = {
  seq: 0,
  time: 0,
  view: emptyView,
  states: new Map(),
  snapshots: new Map(),
  inFlight: new Map(),
  lost: new Map(),
  refusals: new Map(),
  timing: null,
};
