import assert from "node:assert/strict";
import {
  Checker,
  type Check,
  type EventKind,
  type RecordedEventKinds,
} from "../../../../src/rules/checks/index.ts";
import {
  append,
  logAfter,
  paperTiming,
  simpleConfiguration,
  type Configuration,
  type Entry,
  type LogIndex,
  type Message,
  type NodeId,
  type Persistent,
  type Snapshot,
  type Term,
} from "../../../../src/raft/index.ts";
import type {
  ActionId,
  MessageId,
  NodeHappening,
  TraceEvent,
} from "../../../../src/trace/index.ts";

// One line of a trace: a node, and what it does. The number of the line, from 0, is the `seq` of
// its event.

export interface Line {
  readonly node: NodeId;
  readonly happening: NodeHappening;
}

const founders: readonly NodeId[] = ["n1", "n2", "n3"];

/** The things that a node can do in a trace. Entries are written as for `entriesOf`. */
export function node(id: NodeId) {
  const line = (happening: NodeHappening): Line => ({ node: id, happening });
  const sends = (message: Message, messageId = 0) =>
    line({ kind: "sent", id: messageId, message, arrival: null });
  return {
    /** Starts with this data on its disk. */
    starts: (disk: Partial<Disk> = {}) => {
      const { term = 0, vote = null, members = founders } = disk;
      return line({
        kind: "started",
        members,
        timing: paperTiming,
        seed: 1,
        saved: { currentTerm: term, votedFor: vote, ...entriesOn(disk) },
        action: null,
      });
    },
    crashes: () => line({ kind: "crashed", unsaved: 0, action: null }),
    /** Stops because its own state contradicts `claim`. */
    contradictsItself: (claim: string) =>
      line({ kind: "failed", failure: { kind: "invariant", claim }, action: null }),
    losesDisk: () =>
      line({
        kind: "failed",
        failure: { kind: "disk", file: "n1.wal", error: "EIO" },
        action: null,
      }),
    entersTerm: (term: Term) => line({ kind: "termChanged", term }),
    votes: (candidate: NodeId, term: Term) => line({ kind: "voted", candidate, term }),
    leads: (term: Term) => line({ kind: "roleChanged", role: "leader", term }),
    follows: (term: Term) => line({ kind: "roleChanged", role: "follower", term }),
    appends: (first: LogIndex, entries: string) =>
      line({ kind: "appended", first, entries: entriesOf(entries) }),
    truncates: (from: LogIndex) => line({ kind: "truncated", from }),
    commits: (index: LogIndex) => line({ kind: "committed", index }),
    applies: (first: LogIndex, entries: string) =>
      line({ kind: "applied", first, entries: entriesOf(entries) }),
    /** Drops its entries up to `index`, because a snapshot replaces them. */
    compacts: (index: LogIndex, term: Term) =>
      line({ kind: "compacted", index, term, logStart: index }),
    restores: (index: LogIndex) => line({ kind: "restored", index }),
    /** Takes a snapshot: writes the state of its state machine as `data`. */
    takesSnapshot: (index: LogIndex, data: string) =>
      line({ kind: "snapshotTaken", index, data, keep: 0, action: null }),
    uses: (configuration: Configuration) =>
      line({ kind: "configurationChanged", index: 1, configuration }),

    /** Gives its disk entries to write at `from`, and more to write there after that. */
    saving: (from: LogIndex, ...written: readonly string[]) =>
      line({
        kind: "saving",
        changes: written.map((text) => ({ vote: null, log: { from, entries: entriesOf(text) } })),
      }),
    /** Gives its disk a term and a vote to write. */
    savingVote: (currentTerm: Term, votedFor: NodeId | null) =>
      line({ kind: "saving", changes: [{ vote: { currentTerm, votedFor }, log: null }] }),
    /** Gives its disk a snapshot to write, and none of the entries that it replaces. */
    savingSnapshot: (index: LogIndex, term: Term, said: Partial<Snapshot> = {}) => {
      const written = { snapshot: { ...snapshot(index, term), ...said }, logStart: index };
      return line({ kind: "saving", changes: [{ vote: null, log: null, snapshot: written }] });
    },
    /** Its disk has finished writing, up to the entry at `index` of `entryTerm`. */
    saved: (currentTerm: Term, index: LogIndex = 0, entryTerm: Term = 0) =>
      line({ kind: "saved", currentTerm, index, term: entryTerm }),

    asksForVote: (to: NodeId, term: Term) =>
      sends({ kind: "RequestVote", from: id, to, term, lastLogIndex: 0, lastLogTerm: 0 }),
    grants: (to: NodeId, term: Term) =>
      sends({ kind: "RequestVoteReply", from: id, to, term, voteGranted: true }),
    denies: (to: NodeId, term: Term) =>
      sends({ kind: "RequestVoteReply", from: id, to, term, voteGranted: false }),
    /**
     * Sends the entries after `prevLogIndex`, and says that those up to `leaderCommit` are
     * committed.
     */
    replicates: (to: NodeId, term: Term, { leaderCommit = 0, prevLogIndex = 0 } = {}) =>
      sends({
        kind: "AppendEntries",
        from: id,
        to,
        term,
        prevLogIndex,
        prevLogTerm: 0,
        entries: [],
        leaderCommit,
      }),
    acknowledges: (to: NodeId, term: Term, matchIndex: LogIndex, messageId: MessageId = 0) =>
      sends(
        {
          kind: "AppendEntriesReply",
          from: id,
          to,
          term,
          outcome: { success: true, matchIndex },
        },
        messageId,
      ),
    receives: (messageId: MessageId) => line({ kind: "received", id: messageId }),
    saysInstalled: (to: NodeId, term: Term, lastIncludedIndex: LogIndex) =>
      sends({
        kind: "InstallSnapshotReply",
        from: id,
        to,
        term,
        lastIncludedIndex,
        outcome: { kind: "installed" },
      }),

    isAsked: (action: ActionId, command: string) =>
      line({ kind: "requested", requests: [{ id: action, command }] }),
    answersCommitted: (action: ActionId, index: LogIndex, term: Term) =>
      line({ kind: "answered", action, answer: { kind: "committed", index, term } }),
    answersSuperseded: (action: ActionId, index: LogIndex) =>
      line({ kind: "answered", action, answer: { kind: "superseded", index } }),
    isAskedToRead: (action: ActionId) =>
      line({ kind: "readRequested", reads: [{ id: action, name: "x" }] }),
    answersRead: (action: ActionId, index: LogIndex) =>
      line({ kind: "answered", action, answer: { kind: "read", index, value: null } }),
    answersNotLeader: (action: ActionId) =>
      line({ kind: "answered", action, answer: { kind: "notLeader", leaderId: null } }),
  };
}

interface Disk {
  /** The first members of the cluster. A node that joins later gets an empty list. */
  readonly members: readonly NodeId[];
  readonly term: Term;
  readonly vote: NodeId | null;
  readonly log: string;
  /**
   * The last entry that the snapshot replaces. `log` has the entries after it, or after `logStart`.
   */
  readonly snapshot: { readonly index: LogIndex; readonly term: Term };
  readonly logStart: LogIndex;
}

function entriesOn({
  log = "",
  snapshot: held,
  logStart = held?.index ?? 0,
}: Partial<Disk>): Pick<Persistent, "log" | "snapshot"> {
  const before = logAfter(logStart, held?.term ?? 0);
  return {
    log: append(before, entriesOf(log)),
    ...(held === undefined ? {} : { snapshot: snapshot(held.index, held.term) }),
  };
}

function snapshot(index: LogIndex, term: Term): Snapshot {
  return { index, term, configuration: simpleConfiguration(founders), data: `up to ${index}` };
}

export const n1 = node("n1");
export const n2 = node("n2");
export const n3 = node("n3");

/**
 * `1 2:x 2:y@c.3 2=n1,n2`: a no-op, the command x, y as the third command of client c, and a
 * configuration of n1 and n2.
 */
export function entriesOf(text: string): readonly Entry[] {
  return text
    .split(" ")
    .filter((word) => word !== "")
    .map((word) => {
      const [term = "", said] = word.split(":");
      if (said === undefined) return unspokenOf(term);
      const [command = "", mark] = said.split("@");
      const entry = { kind: "command", term: Number(term), command } as const;
      if (mark === undefined) return entry;
      const [client = "", sequence] = mark.split(".");
      return { ...entry, session: { client, sequence: Number(sequence), time: 0 } };
    });
}

function unspokenOf(word: string): Entry {
  const [term, voters] = word.split("=");
  if (voters === undefined) return { kind: "noOp", term: Number(term) };
  const configuration = simpleConfiguration(voters.split(","));
  return { kind: "configuration", term: Number(term), configuration };
}

export function trace(...lines: readonly Line[]): readonly TraceEvent[] {
  return lines.map(({ node: id, happening }, seq) => ({ seq, time: seq, node: id, ...happening }));
}

/**
 * The findings of a check: for each the text, the line that showed it, and the lines that prove it.
 */
export function allFindingsOf(check: Check, ...lines: readonly Line[]) {
  return findingsIn(trace(...lines).map(frozen), check);
}

/** The same findings. The check must also find them if it gets only the events that it needs. */
export function findingsOf(check: Check, ...lines: readonly Line[]) {
  const events = trace(...lines).map(frozen);
  const found = findingsIn(events, check);
  const needed: ReadonlySet<EventKind> = new Set(check.needs);
  const told = events.filter(({ kind }) => needed.has(kind));
  assert.deepEqual(findingsIn(told, check, needed), found, `what ${check.id} needs is not enough`);
  return found;
}

function findingsIn(events: readonly TraceEvent[], check: Check, recorded?: RecordedEventKinds) {
  const checker = new Checker([check], undefined, recorded);
  for (const event of events) checker.take(event);
  return checker.findings.map(({ text, at, because }) => ({
    text,
    at: at.seq,
    because: because.map(({ seq }) => seq),
  }));
}

function frozen<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  Object.values(value).forEach(frozen);
  return value;
}
