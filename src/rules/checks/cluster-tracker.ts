import {
  append,
  charactersOf,
  compacted,
  emptyLog,
  lastIndex,
  slice,
  truncateFrom,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import { initialMoment, type EventOf, type TraceEvent } from "../../trace/index.ts";
import {
  nodeAfterEvent,
  trackedNodeAt,
  withoutForgottenEntries,
  type TrackedNode,
} from "./tracked-node.ts";

/**
 * The state of the cluster according to the events so far. It is computed once for all checks.
 *
 * A node is known from its event `started` on. If the trace does not contain this event, nothing is known
 * about the node, and a check must not report anything about it.
 */
export class ClusterTracker {
  readonly #nodes = new Map<NodeId, TrackedNode>();
  readonly #kept: number;
  #commits: TrackedCommit[] = [];
  #forgotten: LogIndex = 0;
  /** The length of the commands that were committed after the entry `#countedFrom`. */
  #characters = 0;
  #countedFrom: LogIndex = 0;
  #before: TrackedNode | undefined;
  #now: TrackedNode | undefined;
  #committed: Log = emptyLog;
  #newCommit: TrackedCommit | undefined;
  #newEntries = noEntries;

  /**
   * `from` is the moment before the first event. The newest `kept` committed entries are remembered, or
   * up to twice as many. Long entries are forgotten sooner.
   */
  constructor(from = initialMoment, kept = keptEntries) {
    this.#kept = kept;
    for (const node of from.view.nodes.values()) {
      this.#nodes.set(node.id, trackedNodeAt(from, node));
      if (node.commitIndex > lastIndex(this.#committed)) {
        this.#committed = truncateFrom(node.log, node.commitIndex + 1);
      }
    }
    this.#shortenLogs();
  }

  /**
   * The state of the current event's node, after this event. Undefined if the node is unknown, or if the
   * event has no node.
   */
  get now(): TrackedNode | undefined {
    return this.#now;
  }

  /** The state of the same node before the event. */
  get before(): TrackedNode | undefined {
    return this.#before;
  }

  /** Every known node, running or not, after the current event. */
  get nodes(): ReadonlyMap<NodeId, TrackedNode> {
    return this.#nodes;
  }

  /** The log that the cluster has committed. Each entry comes from the node that committed it first. */
  get committed(): Log {
    return this.#committed;
  }

  /** The first commit of each entry, in the order of the log. */
  get commits(): readonly TrackedCommit[] {
    return this.#commits;
  }

  /**
   * The newest committed entry that is forgotten; 0 if none is. The log of each node here begins after it,
   * too, unless the node does not hold that entry. A check must report nothing about forgotten entries.
   */
  get forgotten(): LogIndex {
    return this.#forgotten;
  }

  /** If the current event commits entries that no node has committed before, this is their commit. */
  get newCommit(): TrackedCommit | undefined {
    return this.#newCommit;
  }

  /** The entries of `newCommit`; empty if there is none. */
  get newEntries(): readonly Entry[] {
    return this.#newEntries;
  }

  /** The event that first committed the entry at `index`; undefined if it is forgotten. */
  commitOf(index: LogIndex): TrackedCommit | undefined {
    if (index <= this.#forgotten) return undefined;
    let [low, high] = [0, this.#commits.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#commits[middle]?.index ?? 0) >= index) high = middle;
      else low = middle + 1;
    }
    return this.#commits[low];
  }

  take(event: TraceEvent): void {
    this.#newCommit = undefined;
    this.#newEntries = noEntries;
    if (event.node === null) {
      this.#before = undefined;
      this.#now = undefined;
      return;
    }
    const before = this.#nodes.get(event.node);
    const now = nodeAfterEvent(before, event, this.#committed);
    this.#before = before;
    this.#now = now;
    if (now !== before) {
      if (now === undefined) this.#nodes.delete(event.node);
      else this.#nodes.set(event.node, now);
    }
    if (event.kind === "committed" && now !== undefined) this.#commit(now, event);
    if (event.kind === "started" && now !== undefined) this.#adoptSnapshot(now, event);
  }

  /**
   * Before the trace began, the cluster may have committed entries that are now only in a snapshot and in no
   * log (§7).
   */
  #adoptSnapshot({ log }: TrackedNode, { saved }: EventOf<"started">): void {
    const index = saved.snapshot?.index ?? 0;
    if (index > lastIndex(this.#committed)) this.#committed = truncateFrom(log, index + 1);
  }

  #commit(node: TrackedNode, event: EventOf<"committed">): void {
    const known = lastIndex(this.#committed);
    const fresh = slice(node.log, known + 1, event.index);
    if (fresh.length === 0) return;
    this.#committed = append(this.#committed, fresh);
    const index = known + fresh.length;
    this.#newCommit = { event, node: node.id, term: node.currentTerm, index };
    this.#newEntries = fresh;
    this.#commits.push(this.#newCommit);
    if (this.#committed.length > 2 * this.#kept) this.#forgetUpTo(index - this.#kept);
    this.#characters += charactersOf(fresh);
    if (this.#characters < keptCharacters) return;
    this.#forgetUpTo(this.#countedFrom);
    this.#countedFrom = index;
    this.#characters = 0;
  }

  /** Forgets old committed entries. A cluster may run for a whole day, and they would fill the memory. */
  #forgetUpTo(index: LogIndex): void {
    this.#committed = compacted(this.#committed, index);
    this.#commits = this.#commits.filter((commit) => commit.index > index);
    this.#shortenLogs();
    if (this.#now !== undefined) this.#now = this.#nodes.get(this.#now.id);
  }

  #shortenLogs(): void {
    this.#forgotten = this.#committed.start;
    for (const [id, node] of this.#nodes)
      this.#nodes.set(id, withoutForgottenEntries(node, this.#committed));
  }
}

/** By default, a live cluster commits this many entries from one snapshot to the next. */
const keptEntries = 10_000;

/** An entry may be forgotten when the commands that were committed after it have this many characters. */
const keptCharacters = 4_000_000;

const noEntries: readonly Entry[] = [];

/**
 * Entries that this node was the first to commit. They begin after the commit before this one and end at
 * `index`.
 */
export interface TrackedCommit {
  readonly event: TraceEvent;
  readonly node: NodeId;
  /** The term of this node when it committed them. */
  readonly term: Term;
  readonly index: LogIndex;
}
