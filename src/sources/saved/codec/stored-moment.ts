import type { NodeId, RaftState, Role, Snapshot } from "../../../raft/index.ts";
import type {
  MessageId,
  InFlightMessage,
  LostMessage,
  Moment,
  NodeView,
} from "../../../trace/index.ts";
import type { RecordOf, RecordToStore } from "./schema-records.ts";
import type { LogReader, LogWriter } from "./stored-logs.ts";

/**
 * Yields the records of a moment. Null means: the next record needs more work, so the caller can let
 * other work run first.
 */
export function* momentToRecords(
  moment: Moment,
  logs: LogWriter,
): Generator<RecordToStore | null, void> {
  const { seq, time, timing, view, states, snapshots, inFlight, lost, refusals } = moment;
  for (const node of view.nodes.values()) {
    const state = states.get(node.id);
    const snapshot = snapshots.get(node.id);
    yield {
      record: "node",
      view: viewToStore(node, yield* logs.records(node.log)),
      state: state === undefined ? null : stateToStore(state, yield* logs.records(state.log)),
      ...(snapshot && { snapshot }),
    };
  }
  for (const [id, flight] of inFlight) yield { record: "flight", id, ...flight, lost: null };
  for (const [id, flight] of lost) yield { record: "flight", id, ...flight };
  const { paused, speed, cutLinks, disturbances } = view;
  yield {
    record: "moment",
    seq,
    time,
    timing,
    view: { paused, speed, cutLinks: [...cutLinks], disturbances },
    refusals: [...refusals].map(([node, { term, by, granted }]) => [
      node,
      { term, by: [...by], ...(granted && { granted: [...granted] }) },
    ]),
  };
}

type NodeToStore = Extract<RecordToStore, { readonly record: "node" }>;

function viewToStore(node: NodeView, log: number): NodeToStore["view"] {
  return {
    id: node.id,
    // The format has no `isScriptEnd`.
    life: node.life.kind === "crashed" ? { kind: "crashed" } : node.life,
    currentTerm: node.currentTerm,
    votedFor: node.votedFor,
    role: node.role,
    leaderId: node.leaderId,
    log,
    logStart: node.logStart,
    savedIndex: node.savedIndex,
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    configuration: node.configuration,
    ...(node.variables && { variables: [...node.variables] }),
    ...(node.indexShift !== undefined && { indexShift: node.indexShift }),
    ...(node.logged && { logged: node.logged }),
  };
}

function stateToStore(state: RaftState, log: number): NonNullable<NodeToStore["state"]> {
  return { ...state, log, role: roleToStore(state.role) };
}

function roleToStore(role: Role): NonNullable<NodeToStore["state"]>["role"] {
  switch (role.kind) {
    case "follower": {
      const { preVotes, ...others } = role;
      return preVotes === undefined ? others : { ...others, preVotes: [...preVotes] };
    }
    case "candidate":
      return { kind: role.kind, votes: [...role.votes] };
    case "leader": {
      const { reading } = role;
      return { ...role, reading: { ...reading, acknowledged: [...reading.acknowledged] } };
    }
    default:
      return role;
  }
}

/** Puts a moment together from its records. */
export class MomentReader {
  readonly #nodes = new Map<NodeId, NodeView>();
  readonly #states = new Map<NodeId, RaftState>();
  readonly #snapshots = new Map<NodeId, Snapshot>();
  readonly #inFlight = new Map<MessageId, InFlightMessage>();
  readonly #lost = new Map<MessageId, LostMessage>();

  /** False if a log of this node is missing. */
  takeNode({ view, state, snapshot }: RecordOf<"node">, logs: LogReader): boolean {
    const viewLog = logs.of(view.log);
    if (viewLog === undefined) return false;
    const { variables, ...rest } = view;
    this.#nodes.set(view.id, {
      ...rest,
      log: viewLog,
      ...(variables && { variables: new Map(variables) }),
    });
    if (snapshot !== undefined) this.#snapshots.set(view.id, snapshot);
    if (state === null) return true;
    const log = logs.of(state.log);
    if (log === undefined) return false;
    this.#states.set(state.id, { ...state, log });
    return true;
  }

  takeFlight({ record: _record, id, lost, ...flight }: RecordOf<"flight">): void {
    if (lost === null) this.#inFlight.set(id, flight);
    else this.#lost.set(id, { ...flight, lost });
  }

  /** Takes the last record of the moment, and returns the whole moment. */
  end({ record: _record, view, ...moment }: RecordOf<"moment">): Moment {
    return {
      ...moment,
      view: { ...view, nodes: this.#nodes },
      states: this.#states,
      snapshots: this.#snapshots,
      inFlight: this.#inFlight,
      lost: this.#lost,
    };
  }
}
