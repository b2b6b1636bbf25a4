import { addToGroup, getOrInsert } from "../../platform/index.ts";
import { memberTextsOf, StateMachine } from "../../cluster/index.ts";
import {
  emptyLog,
  entryAt,
  sameEntry,
  slice,
  type Amount,
  type Log,
  type LogIndex,
  type NodeId,
  type Snapshot,
} from "../../raft/index.ts";
import { isObserved, snapshotOf, type Moment } from "../../trace/index.ts";
import { firstIndexAfter } from "./sliding-list.ts";

/** One assignment in the state machine: the value, and the index of the entry that set it. */
interface VersionedValue {
  readonly index: LogIndex;
  readonly value: string;
}

/** What a node has at a moment. */
interface ReplicaData {
  readonly log: Log;
  /** The last entry that the node has applied. */
  readonly applied: LogIndex;
  /** The values from before the log. Without them, we know only what the entries of the log set. */
  readonly snapshot?: Snapshot | undefined;
}

/** Which values of a state machine are wanted. */
export interface AppliedValuesQuery {
  /** At most this many names; all by default. */
  readonly limit?: number;
  /** The last entry to apply. By default, it is the last one that the node has applied. */
  readonly upTo?: LogIndex;
}

/** The state machines of all nodes, at any moment. */
export class AppliedStates {
  readonly #states = new Map<NodeId, AppliedState>();

  /**
   * The first names in a node's state machine, with their values as JSON. A recording has no values, because
   * we do not know how the student's program applies its commands.
   */
  valuesOf(
    node: NodeId,
    moment: Moment,
    { limit = Infinity, upTo }: AppliedValuesQuery,
  ): ReadonlyMap<string, string> {
    const nodeView = moment.view.nodes.get(node);
    if (nodeView === undefined || isObserved(moment)) return new Map();
    const { log, lastApplied, appliedLog } = nodeView;
    const replica = { log, applied: upTo ?? lastApplied, snapshot: snapshotOf(moment, node) };
    // Values are reused on the strength of Log Matching, which does not hold for these entries.
    if (appliedLog) return new AppliedState().valuesAt({ ...replica, log: appliedLog }, limit);
    const state = getOrInsert(this.#states, node, () => new AppliedState());
    return state.valuesAt(replica, limit);
  }
}

/** After this much of the log, the next snapshot replaces the old values, so that the memory does not fill. */
const maxRead: Amount = { entries: 40_000, characters: 4_000_000 };

/**
 * Rebuilds the state machine of one node as it was at any index of its log.
 *
 * The result is the same as that of a `StateMachine` that has applied all entries up to the index. Each
 * command is decoded only once, because every value is kept with the index of its entry.
 */
export class AppliedState {
  /** The names stand in the order in which they were first set, as in the state machine. */
  readonly #versionsByName = new Map<string, VersionedValue[]>();
  #log = emptyLog;
  /** The values are known from this index on. */
  #start: LogIndex = 0;
  #lastReadIndex: LogIndex = 0;
  /** The length of the commands from `#start` to `#lastReadIndex`. */
  #characters = 0;

  /** The first `limit` names, with their values as JSON, after all entries up to `applied` were applied. */
  valuesAt(replica: ReplicaData, limit: number): ReadonlyMap<string, string> {
    const { log, applied } = replica;
    if (!this.#isContinuedBy(replica)) this.#reset(replica);
    this.#readUpTo(log, applied);
    const values = new Map<string, string>();
    for (const [name, versions] of this.#versionsByName) {
      if (values.size >= limit) break;
      const version = versions[firstIndexAfter(versions, ({ index }) => index > applied) - 1];
      // All names after this one were first set even later, so none of them has a value yet.
      if (version === undefined) break;
      values.set(name, version.value);
    }
    return values;
  }

  #isContinuedBy({ log, applied, snapshot }: ReplicaData): boolean {
    const common = Math.min(applied, this.#lastReadIndex);
    const isFull = applied - this.#start > maxRead.entries || this.#characters > maxRead.characters;
    const isLong = isFull && (snapshot?.index ?? 0) > this.#start;
    if (common < this.#start || this.#lastReadIndex < Math.min(applied, log.start) || isLong)
      return false;
    if (common === this.#start) return true;
    // If two logs have the same entry at an index, all earlier entries are the same, too (§5.3). Entries
    // after `applied` may differ: a later call compares them, and reads the log again if they do.
    const [known, asked] = [entryAt(this.#log, common), entryAt(log, common)];
    return (known && asked && sameEntry(known, asked)) === true;
  }

  #reset({ log, applied, snapshot }: ReplicaData): void {
    this.#versionsByName.clear();
    this.#characters = 0;
    this.#log = log;
    this.#start = Math.min(log.start, applied);
    const machine = new StateMachine();
    if (snapshot !== undefined && snapshot.index <= applied && machine.restore(snapshot.data)) {
      this.#start = snapshot.index;
      for (const [name, value] of machine.values) this.#set(name, snapshot.index, value);
    }
    this.#lastReadIndex = this.#start;
  }

  #readUpTo(log: Log, applied: LogIndex): void {
    if (applied <= this.#lastReadIndex) return;
    for (const [at, entry] of slice(log, this.#lastReadIndex + 1, applied).entries()) {
      if (entry.kind !== "command") continue;
      const index = this.#lastReadIndex + 1 + at;
      this.#characters += entry.command.length;
      for (const [name, value] of memberTextsOf(entry.command) ?? []) this.#set(name, index, value);
    }
    this.#log = log;
    this.#lastReadIndex = applied;
  }

  #set(name: string, index: LogIndex, value: string): void {
    addToGroup(this.#versionsByName, name, { index, value });
  }
}
