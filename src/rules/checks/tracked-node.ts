import {
  append,
  compacted,
  configurationAtStart,
  emptyLog,
  firstDifference,
  lastIndex,
  lastTerm,
  logAfter,
  membersIn,
  paperTiming,
  slice,
  termAt,
  truncateFrom,
  unreachable,
  type Configuration,
  type Log,
  type LogIndex,
  type NodeId,
  type Role,
  type Term,
} from "../../raft/index.ts";
import type { EventOf, Moment, NodeEvent, NodeView, TraceEvent } from "../../trace/index.ts";
import {
  createPendingSave,
  logAfterWrite,
  withSnapshot,
  type DurableState,
  type PendingSave,
} from "./disk.ts";

/**
 * What is known about one node. Its log includes the entries that its snapshot has replaced (§7), as far as
 * the trace shows what the cluster has committed. If the node is down, this is its state when it stopped.
 * Each `…Since` is the event that led to the value before it.
 */
export interface TrackedNode {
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
  readonly durable: DurableState;
  readonly durableSince: TraceEvent;
  /** Changes that the disk has got but not confirmed. After a crash, any part of them may be on the disk. */
  readonly unsaved: readonly PendingSave[];
}

/**
 * The state of a node if the trace begins in the middle of a run. Nobody knows what its disk had confirmed,
 * so everything counts as confirmed. In place of the real earlier events there is an invented start. No
 * finding names it (see `Checker`).
 */
export function trackedNodeAt({ seq, time, timing }: Moment, node: NodeView): TrackedNode {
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
 * index stays whole. The event `started` loses its entries, too.
 */
export function withoutForgottenEntries(node: TrackedNode, committed: Log): TrackedNode {
  const cut = (log: Log): Log =>
    termAt(log, committed.start) === committed.startTerm ? compacted(log, committed.start) : log;
  const { log, durable, unsaved } = node;
  const durableLog = cut(durable.log);
  return {
    ...withTrimmedStartEvent(node, committed.start),
    log: log === durable.log ? durableLog : cut(log),
    durable: { ...durable, log: durableLog },
    unsaved: unsaved.map(({ changes, after }) => {
      return { changes, after: { ...after, log: cut(after.log) } };
    }),
  };
}

/**
 * The event `started` has the whole log and the snapshot of that time. The event stays as long as the node
 * runs, because it may be part of a proof. A proof shows only the term and the number of entries. So the
 * entries and the snapshot go when the first of the entries is forgotten.
 */
function withTrimmedStartEvent(node: TrackedNode, forgotten: LogIndex): TrackedNode {
  const { currentTerm, votedFor, log, snapshot } = node.started.saved;
  if (log.start >= forgotten || (log.length === 0 && snapshot === undefined)) return node;
  const saved = { currentTerm, votedFor, log: logAfter(lastIndex(log), lastTerm(log)) };
  const started = { ...node.started, saved };
  const replaceStart = (event: TraceEvent): TraceEvent =>
    event === node.started ? started : event;
  return {
    ...node,
    started,
    termSince: replaceStart(node.termSince),
    roleSince: replaceStart(node.roleSince),
    logSince: replaceStart(node.logSince),
    commitSince: replaceStart(node.commitSince),
    appliedSince: replaceStart(node.appliedSince),
    durableSince: replaceStart(node.durableSince),
  };
}

export function nodeAfterEvent(
  node: TrackedNode | undefined,
  event: NodeEvent,
  committed: Log,
): TrackedNode | undefined {
  if (event.kind === "started") return startedNode(event, committed);
  return node === undefined ? undefined : applyEvent(node, event, committed);
}

function applyEvent(
  node: TrackedNode,
  event: Exclude<NodeEvent, { readonly kind: "started" }>,
  committed: Log,
): TrackedNode | undefined {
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
    case "printed":
    case "variablesChanged":
    case "mentioned":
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
      const log = logAfterWrite(node.log, event.first, event.entries);
      // Events are missing before this one. We forget the node, because we would check later events against a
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
      return {
        ...node,
        unsaved: [...node.unsaved, createPendingSave(node, event.changes, committed)],
      };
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

function startedNode(event: EventOf<"started">, committed: Log): TrackedNode {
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
export function firstIndexChangedByRestart(before: TrackedNode | undefined, log: Log): LogIndex {
  return before === undefined ? log.start + 1 : firstDifference(before.log, log);
}
