import {
  append,
  charactersOf,
  compacted,
  configurationAtStart,
  emptyLog,
  firstDifference,
  lastIndex,
  membersIn,
  paperTiming,
  slice,
  termAt,
  truncateFrom,
  unreachable,
  type Configuration,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
  type Role,
  type Term,
} from "../raft/index.ts";
import {
  beginning,
  type EventOf,
  type Moment,
  type NodeEvent,
  type NodeView,
  type TraceEvent,
} from "../trace/index.ts";
import { unsavedBy, withSnapshot, written, type Durable, type Unsaved } from "./disk.ts";

/**
 * The state of the cluster according to the events so far. It is computed once for all checks.
 *
 * A node is known from its event `started` on. If the trace does not contain this event, nothing is known
 * about the node, and a check must not report anything about it.
 */
export class Seen {
  readonly #nodes = new Map<NodeId, SeenNode>();
  readonly #kept: number;
  #commits: Commit[] = [];
  #forgotten: LogIndex = 0;
  /** The length of the commands that were committed after the entry `#countedFrom`. */
  #characters = 0;
  #countedFrom: LogIndex = 0;
  #before: SeenNode | undefined;
  #now: SeenNode | undefined;
  #committed: Log = emptyLog;
  #newCommit: Commit | undefined;
  #newEntries = nothing;

  /**
   * `from` is the moment before the first event. The newest `kept` committed entries are remembered, or
   * up to twice as many. Long entries are forgotten sooner.
   */
  constructor(from = beginning, kept = keptEntries) {
    this.#kept = kept;
    for (const node of from.view.nodes.values()) {
      this.#nodes.set(node.id, seenAt(from, node));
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
  get now(): SeenNode | undefined {
    return this.#now;
  }

  /** The state of the same node before the event. */
  get before(): SeenNode | undefined {
    return this.#before;
  }

  /** Every known node, running or not, after the current event. */
  get nodes(): ReadonlyMap<NodeId, SeenNode> {
    return this.#nodes;
  }

  /** The log that the cluster has committed. Each entry comes from the node that committed it first. */
  get committed(): Log {
    return this.#committed;
  }

  /** The first commit of each entry, in the order of the log. */
  get commits(): readonly Commit[] {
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
  get newCommit(): Commit | undefined {
    return this.#newCommit;
  }

  /** The entries of `newCommit`; empty if there is none. */
  get newEntries(): readonly Entry[] {
    return this.#newEntries;
  }

  /** The event that first committed the entry at `index`; undefined if it is forgotten. */
  commitOf(index: LogIndex): Commit | undefined {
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
    this.#newEntries = nothing;
    if (event.node === null) {
      this.#before = undefined;
      this.#now = undefined;
      return;
    }
    const before = this.#nodes.get(event.node);
    const now = nodeAfter(before, event, this.#committed);
    this.#before = before;
    this.#now = now;
    if (now !== before) {
      if (now === undefined) this.#nodes.delete(event.node);
      else this.#nodes.set(event.node, now);
    }
    if (event.kind === "committed" && now !== undefined) this.#commit(now, event);
    if (event.kind === "started" && now !== undefined) this.#takeSnapshot(now, event);
  }

  /**
   * Before the trace began, the cluster may have committed entries that are now only in a snapshot and in no
   * log (§7).
   */
  #takeSnapshot({ log }: SeenNode, { saved }: EventOf<"started">): void {
    const index = saved.snapshot?.index ?? 0;
    if (index > lastIndex(this.#committed)) this.#committed = truncateFrom(log, index + 1);
  }

  #commit(node: SeenNode, event: EventOf<"committed">): void {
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
    for (const [id, node] of this.#nodes) this.#nodes.set(id, withoutOld(node, this.#committed));
  }
}

/** By default, a live cluster commits this many entries from one snapshot to the next. */
const keptEntries = 10_000;

/** An entry may be forgotten when the commands that were committed after it have this many characters. */
const keptCharacters = 4_000_000;

const nothing: readonly Entry[] = [];

/**
 * Entries that this node was the first to commit. They begin after the commit before this one and end at
 * `index`.
 */
export interface Commit {
  readonly event: TraceEvent;
  readonly node: NodeId;
  /** The term of this node when it committed them. */
  readonly term: Term;
  readonly index: LogIndex;
}

/**
 * What is known about one node. Its log includes the entries that its snapshot has replaced (§7), as far as
 * the trace shows what the cluster has committed. If the node is down, this is its state when it stopped.
 * Each `…Since` is the event that led to the value before it.
 */
export interface SeenNode {
  readonly id: NodeId;
  /** The members of the cluster, as far as this node knows (§6). */
  readonly configuration: Configuration;
  readonly started: EventOf<"started">;
  readonly currentTerm: Term;
  readonly termSince: TraceEvent;
  readonly role: Role["kind"];
  readonly roleSince: TraceEvent;
  readonly log: Log;
  readonly logSince: TraceEvent;
  readonly commitIndex: LogIndex;
  readonly commitSince: TraceEvent;
  readonly lastApplied: LogIndex;
  readonly appliedSince: TraceEvent;
  /** The data that no crash can remove: the disk held it at the start, or confirmed it with `saved`. */
  readonly durable: Durable;
  readonly durableSince: TraceEvent;
  /** Changes that the disk has got but not confirmed. After a crash, any part of them may be on the disk. */
  readonly unsaved: readonly Unsaved[];
}

/**
 * The state of a node if the trace begins in the middle of a run. Nobody knows what its disk had confirmed,
 * so everything counts as confirmed. In place of the real earlier events there is an invented start. No
 * finding names it (see `Checker`).
 */
function seenAt({ seq, time, timing }: Moment, node: NodeView): SeenNode {
  const { id, currentTerm, votedFor, log, configuration } = node;
  const durable = { currentTerm, votedFor, log };
  const started: EventOf<"started"> = {
    seq: seq - 1,
    time,
    node: id,
    kind: "started",
    members: membersIn(configuration),
    timing: timing ?? paperTiming,
    seed: 0,
    saved: durable,
    action: null,
  };
  return {
    id,
    configuration,
    started,
    currentTerm,
    termSince: started,
    role: node.role,
    roleSince: started,
    log,
    logSince: started,
    commitIndex: node.commitIndex,
    commitSince: started,
    lastApplied: node.lastApplied,
    appliedSince: started,
    durable,
    durableSince: started,
    unsaved: [],
  };
}

/**
 * Shortens the logs of a node: they lose the entries that are forgotten. A log with another entry at that
 * place stays whole.
 */
function withoutOld(node: SeenNode, committed: Log): SeenNode {
  const cut = (log: Log): Log =>
    termAt(log, committed.start) === committed.startTerm ? compacted(log, committed.start) : log;
  const { log, durable, unsaved } = node;
  const durableLog = cut(durable.log);
  return {
    ...node,
    log: log === durable.log ? durableLog : cut(log),
    durable: { ...durable, log: durableLog },
    unsaved: unsaved.map(({ changes, after }) => {
      return { changes, after: { ...after, log: cut(after.log) } };
    }),
  };
}

function nodeAfter(
  node: SeenNode | undefined,
  event: NodeEvent,
  committed: Log,
): SeenNode | undefined {
  if (event.kind === "started") return born(event, committed);
  return node === undefined ? undefined : changed(node, event, committed);
}

function changed(
  node: SeenNode,
  event: Exclude<NodeEvent, { readonly kind: "started" }>,
  committed: Log,
): SeenNode | undefined {
  switch (event.kind) {
    case "received":
    case "sent":
    case "voted":
    case "woke":
    case "timedOut":
    case "disconnected":
    case "crashPlanned":
    case "requested":
    case "transferRequested":
    case "transferEnded":
    case "snapshotTaken":
    case "membershipRequested":
    case "membershipEnded":
    case "leaderKnown":
    case "answered":
    case "unanswered":
    case "noticed":
    case "readRequested":
    // A node that is down keeps its state here, because its disk and its promises remain.
    case "crashed":
    case "failed":
      return node;
    // The state of a recorded node is unknown, so no check can use it.
    case "appeared":
      return undefined;
    case "termChanged":
      return { ...node, currentTerm: event.term, termSince: event };
    case "roleChanged":
      return { ...node, role: event.role, roleSince: event };
    case "truncated":
      return { ...node, log: truncateFrom(node.log, event.from), logSince: event };
    case "appended": {
      const log = written(node.log, event.first, event.entries);
      // Events are missing before this one. We forget the node, because we would judge later events by a
      // wrong log.
      return log === undefined ? undefined : { ...node, log, logSince: event };
    }
    case "committed":
      return { ...node, commitIndex: event.index, commitSince: event };
    case "applied": {
      const lastApplied = event.first + event.entries.length - 1;
      return { ...node, lastApplied, appliedSince: event };
    }
    case "saving":
      return { ...node, unsaved: [...node.unsaved, unsavedBy(node, event.changes, committed)] };
    case "compacted": {
      const log = withSnapshot(node.log, event.index, event.term, committed);
      return log === node.log ? node : { ...node, log, logSince: event };
    }
    case "restored":
      return { ...node, lastApplied: event.index, appliedSince: event };
    case "saved": {
      const [done, ...unsaved] = node.unsaved;
      // There is none if the trace does not record `saving`.
      if (done === undefined) return node;
      return { ...node, durable: done.after, durableSince: event, unsaved };
    }
    case "configurationChanged":
      return { ...node, configuration: event.configuration };
    default:
      return unreachable(event);
  }
}

function born(event: EventOf<"started">, committed: Log): SeenNode {
  const { node, members } = event;
  const { start, startTerm } = event.saved.log;
  const before = withSnapshot(emptyLog, start, startTerm, committed);
  const log = start === 0 ? event.saved.log : append(before, slice(event.saved.log, 1));
  const saved = { ...event.saved, log };
  const applied = saved.snapshot?.index ?? 0;
  return {
    id: node,
    configuration: configurationAtStart(members, saved),
    started: event,
    currentTerm: saved.currentTerm,
    termSince: event,
    role: "follower",
    roleSince: event,
    log: saved.log,
    logSince: event,
    commitIndex: applied,
    commitSince: event,
    lastApplied: applied,
    appliedSince: event,
    durable: saved,
    durableSince: event,
    unsaved: [],
  };
}

/** The first index at which the log of a started node differs from its log when it stopped. */
export function firstNew(before: SeenNode | undefined, log: Log): LogIndex {
  return before === undefined ? log.start + 1 : firstDifference(before.log, log);
}
