import { getOrInsert } from "../../../../platform/index.ts";
import type { Entry, LogIndex } from "../../../../raft/index.ts";
import { indexedAppendIn, isHeartbeat, type IndexedAppend } from "../model/calls.ts";
import { handlerClue, possibleCause } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { Call, ClusterFact, IndexedLog, NodeNumber } from "../model/facts.ts";
import { hasCommand, isSameCommand } from "../model/log-mistakes.ts";
import { needsSavedLogs } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { lastIndexOf, savedTermAt } from "../model/indexed-log.ts";
import { lastIndexOfSlice } from "../model/rebuilt-log.ts";
import { watchDroppedLogTails } from "./dropped-log-tails.ts";
import { watchStaleLogTails } from "./stale-log-tails.ts";

interface AcceptedAppend {
  readonly call: IndexedAppend;
  /**
   * The logs that the receiver had on its disk while it handled the request, oldest first. A log is
   * undefined if its indexes are not known.
   */
  readonly logs: readonly (IndexedLog | undefined)[];
  /** The last of these logs, which the receiver had when it replied. */
  readonly last: IndexedLog;
}

/** If the fact is a reply that accepts entries: the request, and the logs of the node that replied. */
function acceptedAppendIn(fact: ClusterFact, cluster: ObservedCluster): AcceptedAppend | undefined {
  const call = indexedAppendIn(fact, "answered");
  if (call?.reply?.isGranted !== true) return undefined;
  const logs = cluster.statesDuring(call).map(({ placed }) => placed);
  const last = logs.at(-1);
  return last && { call, logs, last };
}

/** Blames the node that has handled the call. */
function inHandler(call: Call) {
  return {
    call,
    because: [call.requestEvent],
    node: call.to,
    clues: [handlerClue(call)],
  };
}

/** A node has said success to an entry, and its saved log still has another one at that index. */
interface Conflict {
  readonly call: IndexedAppend;
  readonly index: LogIndex;
  readonly old: Entry;
  readonly taken: Entry;
}

/** What the node had in memory after its reply: the old entry, the new one, or we never learn which. */
type SettledConflict = Conflict & { readonly memory: "old" | "taken" | "unknown" };

/**
 * The saved log is not the log in memory: the node may have replaced the entry, and only not saved that. Even a
 * save during the handler may come before the change. So we wait for what the node saves or applies next.
 */
class SavedConflicts {
  readonly #cluster: ObservedCluster;
  readonly #open = new Map<NodeNumber, Conflict>();
  /** The conflicts whose new entry another request has brought since. That one may have replaced the old entry. */
  readonly #broughtAgain = new WeakSet<Conflict>();
  /** A node may apply entries before its reply is sent. These are the commands since its last request. */
  readonly #applied = new Map<NodeNumber, Map<LogIndex, string>>();

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
  }

  /** Gets every fact, and returns the conflicts that it settles. */
  take(fact: ClusterFact): readonly SettledConflict[] {
    if (fact.kind === "arrived") this.#applied.delete(fact.call.to);
    if (fact.kind === "applied") {
      getOrInsert(this.#applied, fact.node, () => new Map()).set(fact.index, fact.command);
    }
    const accepted = acceptedAppendIn(fact, this.#cluster);
    const conflict = accepted && conflictIn(accepted);
    if (conflict !== undefined && !this.#open.has(conflict.call.to))
      this.#open.set(conflict.call.to, conflict);
    if (this.#open.size === 0) return [];
    return [...this.#open].flatMap(([node, open]) => {
      if (brings(fact, open, open.taken)) this.#broughtAgain.add(open);
      const memory = this.#memoryShownBy(fact, open);
      if (memory === undefined) return [];
      this.#open.delete(node);
      const mayBeTakenLater = memory === "taken" && this.#broughtAgain.has(open);
      return [{ ...open, memory: mayBeTakenLater ? "unknown" : memory }];
    });
  }

  #memoryShownBy(
    fact: ClusterFact,
    { call, index, old, taken }: Conflict,
  ): SettledConflict["memory"] | undefined {
    const node = call.to;
    const command = this.#applied.get(node)?.get(index);
    if (command !== undefined && hasCommand(old, command) !== hasCommand(taken, command)) {
      return hasCommand(old, command) ? "old" : "taken";
    }
    if (fact.kind === "saved" && fact.node === node && fact.state.placed !== undefined) {
      const term = savedTermAt(fact.state.placed, index);
      if (term === old.term) return "old";
      return term === taken.term ? "taken" : "unknown";
    }
    // A later leader may rightly bring the old entry back.
    const mayBringOldBack = brings(fact, { call, index }, old);
    const isLost = fact.kind === "testEnded" || (fact.kind === "crashed" && fact.node === node);
    return mayBringOldBack || isLost ? "unknown" : undefined;
  }
}

/** Whether a request with this entry arrives at the node that has the conflict. */
function brings(
  fact: ClusterFact,
  { call, index }: Pick<Conflict, "call" | "index">,
  entry: Entry,
): boolean {
  const later = indexedAppendIn(fact, "arrived");
  if (later?.to !== call.to) return false;
  return later.request.entries[index - later.request.prevLogIndex - 1]?.term === entry.term;
}

function conflictIn({ call, logs, last }: AcceptedAppend): Conflict | undefined {
  const { prevLogIndex, entries } = call.request;
  const positionIn = (log: IndexedLog): number =>
    entries.findIndex(({ term }, at) => (savedTermAt(log, prevLogIndex + 1 + at) ?? term) !== term);
  // Other handlers may have saved the log meanwhile, so one log without the conflict is enough.
  if (!logs.every((log) => log !== undefined && positionIn(log) !== -1)) return undefined;
  const position = positionIn(last);
  const index = prevLogIndex + 1 + position;
  const [old, taken] = [last.entries[index - last.start - 1], entries[position]];
  return old && taken && { call, index, old, taken };
}

function conflictFinding({ call, index, old, taken, memory }: SettledConflict): ObservedFinding {
  const took = `node ${call.to} says that it accepted entry ${index} of term ${taken.term} from node ${call.from}`;
  const location = { about: `${call.to} ${index}`, at: call.replyEvent };
  if (memory === "old") {
    const text = `${took}, but it has kept an entry of term ${old.term} there`;
    return { ...location, text, ...inHandler(call) };
  }
  const text = `${took}, but its saved log still has an entry of term ${old.term} there`;
  const unsaved = "it has replaced the entry, but has not saved its log before the reply";
  const blame = { ...location, text, ...inHandler(call) };
  if (memory === "taken") return { ...blame, reason: "replacement-not-saved", cause: unsaved };
  const replaced = { ...possibleCause(unsaved), premises: [{ variable: "log" }] } as const;
  const kept = {
    ...possibleCause("it has kept the old entry", handlerClue(call)),
    reason: "conflict-kept",
  };
  return { ...blame, possibleCauses: [replaced, kept] };
}

/** Figure 2: if an existing entry conflicts with a new one, delete it and all that follow it. */
export const conflictIsRemoved: ObservedDetector = {
  id: "conflict-is-removed",
  needs: needsSavedLogs,
  watch(cluster) {
    const conflicts = new SavedConflicts(cluster);
    const staleTailIn = watchStaleLogTails(cluster);
    return (fact, found) => {
      const tail = staleTailIn(fact);
      if (tail !== undefined) found(tail);
      for (const each of conflicts.take(fact))
        if (each.memory === "old") found(conflictFinding(each));
    };
  },
};

/** Figure 2: the log is updated on stable storage before responding to RPCs. */
export const entriesAreSaved: ObservedDetector = {
  id: "entries-are-saved",
  needs: needsSavedLogs,
  watch(cluster) {
    const conflicts = new SavedConflicts(cluster);
    return (fact, found) => {
      for (const each of conflicts.take(fact))
        if (each.memory !== "old") found(conflictFinding(each));
      const accepted = acceptedAppendIn(fact, cluster);
      if (accepted === undefined || isHeartbeat(accepted.call)) return;
      const { call, logs, last } = accepted;
      const { from, to, request } = call;
      const index = lastIndexOfSlice(request);
      const isShortThroughout = logs.every((log) => log !== undefined && lastIndexOf(log) < index);
      // A log that was trimmed wrongly has the entry at a position that we take for another index.
      const taken = request.entries.at(-1);
      const mayBeMisplaced =
        cluster.services.of(to).snapshotIndex > 0 &&
        last.entries.some((each) => each.term === taken?.term && isSameCommand(each, taken));
      if (!isShortThroughout || mayBeMisplaced) return;
      const saved = lastIndexOf(last) === 0 ? "an empty log" : `up to entry ${lastIndexOf(last)}`;
      const text = `node ${to} says that it holds entry ${index} from node ${from}, but it has saved only ${saved}`;
      const advice = "A follower must store and save the entries before it replies with success";
      found({ about: `${to} ${index}`, text, advice, ...inHandler(call) });
    };
  },
};

/**
 * A follower may get a late request that has fewer entries than its log has by now. It must not remove
 * the entries that came since.
 */
export const lateRequestKeepsLog: ObservedDetector = {
  id: "late-request-keeps-log",
  needs: needsSavedLogs,
  watch(cluster) {
    const droppedTailIn = watchDroppedLogTails(cluster);
    return (fact, found) => {
      const tail = droppedTailIn(fact);
      if (tail !== undefined) found(tail);
      const accepted = acceptedAppendIn(fact, cluster);
      if (accepted === undefined || !cluster.isAlone(accepted.call)) return;
      const { call, logs, last: after } = accepted;
      const { from, to, request } = call;
      const [before] = logs;
      const hasSavedMeanwhile = logs.length > 1;
      if (before === undefined || !hasSavedMeanwhile) return;
      const first = request.prevLogIndex + 1;
      const hadAllEntries = request.entries.every(
        (entry, at) => savedTermAt(before, first + at) === entry.term,
      );
      const lost = lastIndexOf(after) + 1;
      // Only this leader can make entries of its term. It may already have counted this follower as a
      // holder of the lost entry.
      const hasLostLeadersEntry = savedTermAt(before, lost) === request.term;
      if (!hadAllEntries || !hasLostLeadersEntry) return;
      const text = `node ${to} removes entry ${lost} and all after it when it gets an older ${call.method} from node ${from}, but no entry in that request conflicts with them`;
      found({ about: `${to} ${lost}`, text, ...inHandler(call) });
    };
  },
};
