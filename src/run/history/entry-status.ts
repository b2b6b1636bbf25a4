import {
  majorityOf,
  entryAt,
  lastIndex,
  lastTerm,
  isQuorum,
  isVoter,
  membersIn,
  progressOf,
  simpleConfiguration,
  type Configuration,
  type Entry,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import {
  hasEntry,
  isObserved,
  leaderIn,
  type ClusterView,
  type EntryId,
  type Moment,
  type NodeView,
} from "../../trace/index.ts";
import type { FirstCommit } from "./commits.ts";
import {
  entryFate,
  isCommittedByAnyNode,
  type EntryFate,
  type FateEvidence,
} from "./entry-fate.ts";
import { canDeliver, hasVoters } from "./reachability.ts";
import { currentLeaderIn } from "./stale-leader.ts";

/** Whether the entry at an index is committed at a moment, and which nodes have it. */
export interface EntryStatus {
  readonly index: LogIndex;
  /** The entry that was asked for, or else the valid one: see `authoritativeEntryLookup`. Null if no log is that long. */
  readonly entry: Entry | null;
  readonly copies: readonly ReplicaStatus[];
  /** The voters that have the entry: in memory while they run, and otherwise on their disks. */
  readonly holders: readonly NodeId[];
  /** The running nodes that have the entry, but no vote: learners, and a leader that is being removed. */
  readonly nonVoters: readonly NodeId[];
  /** How many durable copies make a majority. */
  readonly needed: number;
  /** The two majorities that are needed during a change of the members (§6); null at other times. */
  readonly joint: { readonly incoming: MajorityCount; readonly outgoing: MajorityCount } | null;
  readonly verdict: CommitVerdict;
  /** The leader that the verdict names is stale. */
  readonly isLeaderStale: boolean;
  /** Null if the nodes may break Raft's rules, so that nothing is certain about the future. */
  readonly fate: EntryFate | null;
  /** The entry is older than the run, and may have been committed before it. */
  readonly isCommitUnknown: boolean;
  /** The nodes run a recorded program, so we do not know which copies their leader has counted. */
  readonly isObserved: boolean;
}

/** `held` of `of` nodes have the entry on their disk. `needed` nodes are a majority. */
export interface MajorityCount {
  readonly held: number;
  readonly of: number;
  readonly needed: number;
}

/** What one voter has at the index of the entry. */
export interface ReplicaStatus {
  readonly node: NodeId;
  readonly isUp: boolean;
  readonly what: ReplicaState;
}

export type ReplicaState =
  | { readonly kind: "saved" }
  /** The entry is in the node's log, but perhaps not on its disk yet. The node confirms it only then. */
  | { readonly kind: "saving" }
  | ({ readonly kind: "lacks" } & WhyLogIsShort)
  /** The node has another entry at this index. The leader will replace it. */
  | { readonly kind: "conflicts"; readonly term: Term };

/** Why the log of a node is too short. */
export interface WhyLogIsShort {
  /** The link from the leader is cut or loses every message, so no message can bring the entry. */
  readonly isCut: boolean;
  /** A message under way brings the entry. */
  readonly isComing: boolean;
  /** The next entry that the leader will send to the node. Null also if it has raised that past a lost message. */
  readonly nextIndex: LogIndex | null;
}

/** Whether the entry is committed, and why or why not. */
export type CommitVerdict =
  /**
   * The running nodes in `knownBy` know that the entry is committed. `how` is null if the trace no longer tells
   * it.
   */
  | {
      readonly kind: "committed";
      readonly knownBy: readonly NodeId[];
      readonly how: HowCommitted | null;
    }
  /** Too few nodes have the entry. The leader knows of the copies on the `acknowledged` nodes. */
  | {
      readonly kind: "spreading";
      readonly leader: NodeId;
      readonly acknowledged: readonly NodeId[];
    }
  /** A majority has the entry, but the leader does not know that yet. */
  | {
      readonly kind: "uncounted";
      readonly leader: NodeId;
      readonly acknowledged: readonly NodeId[];
    }
  /**
   * The entry is from an earlier term, so no number of copies commits it (§5.4.2). The leader commits it
   * with the first entry of its own term. That is `ownEntry`, if it exists already.
   */
  | {
      readonly kind: "olderTerm";
      readonly leader: NodeId;
      readonly leaderTerm: Term;
      readonly ownEntry: LogIndex | null;
    }
  | Extract<EntryFate, { readonly kind: "doomed" }>
  /** The leader of a newer term lacks the entry. So it was never committed. */
  | { readonly kind: "leaderLacks"; readonly leader: NodeId }
  /** There is no leader now, or only a stale one, so no node can commit the entry. */
  | { readonly kind: "noLeader" }
  /** No node has an entry at this index. */
  | { readonly kind: "nowhere" };

/** How the leader `by` committed the entry: it counted the copies of `index`, an entry of its own term. */
export interface HowCommitted {
  /**
   * `counted`: `index` is the entry itself. `takenAlong`: it is a later entry, which commits all earlier
   * ones, too (§5.4.2).
   */
  readonly kind: "counted" | "takenAlong";
  readonly by: NodeId;
  readonly term: Term;
  readonly index: LogIndex;
}

/**
 * `commit` is the commit that included the index, if it is known. `evidence` is null if the nodes may break Raft's
 * rules.
 */
export function computeEntryStatus(
  { index, term }: { readonly index: LogIndex; readonly term: Term | undefined },
  moment: Moment,
  commit: FirstCommit | undefined,
  evidence: FateEvidence | null,
): EntryStatus {
  const validEntry = authoritativeEntryLookup(moment)(index);
  const held = [
    validEntry,
    ...[...moment.view.nodes.values()].map(({ log }) => entryAt(log, index)),
  ];
  const entry = held.find((each) => each?.term === term) ?? validEntry ?? null;
  const configuration = effectiveConfiguration(moment);
  const voters = membersIn(configuration).filter((id) => isVoter(configuration, id));
  const copies = voters.map((id) =>
    replicaStatusAt(id, index, { expectedEntry: entry, validEntry }, moment),
  );
  const nonVoters = [...moment.view.nodes.values()]
    .filter(({ id, life }) => life.kind === "running" && !voters.includes(id))
    .filter(({ log }) => entry !== null && entryAt(log, index)?.term === entry.term)
    .map(({ id }) => id);
  const needed = majorityOf(configuration.voters.length);
  const joint = jointMajorities(configuration, copies);
  const fate = entry && evidence && entryFate({ index, term: entry.term }, evidence);
  const isUndecided = fate?.kind === "safe" || fate?.kind === "open";
  const isCommitUnknown = isUndecided && (entry?.term ?? 0) <= (evidence?.inheritedTerm ?? 0);
  const known = {
    index,
    entry,
    copies,
    holders: holdersAmong(copies, moment),
    nonVoters,
    needed,
    joint,
    fate,
    isCommitUnknown,
    isLeaderStale: leaderIn(moment.view) !== currentLeaderIn(moment.view),
    isObserved: isObserved(moment),
  };
  return { ...known, verdict: verdictOn({ ...known, moment, commit }) };
}

function holdersAmong(copies: readonly ReplicaStatus[], moment: Moment): readonly NodeId[] {
  // Only our own nodes record every save. Another program may have saved a copy that seems unsaved.
  const areSavesRecorded = !isObserved(moment);
  return copies
    .filter(({ what, isUp }) => {
      const isLostInCrash = what.kind === "saving" && !isUp && areSavesRecorded;
      return (what.kind === "saved" || what.kind === "saving") && !isLostInCrash;
    })
    .map(({ node }) => node);
}

function jointMajorities(
  { voters, outgoing }: Configuration,
  copies: readonly ReplicaStatus[],
): EntryStatus["joint"] {
  if (outgoing.length === 0) return null;
  const majority = (nodes: readonly NodeId[]): MajorityCount => {
    const held = copies.filter(({ node, what }) => what.kind === "saved" && nodes.includes(node));
    return { held: held.length, of: nodes.length, needed: majorityOf(nodes.length) };
  };
  return { incoming: majority(voters), outgoing: majority(outgoing) };
}

/** The highest commitIndex of any node. */
export function maxCommitIndex({ view }: Moment): LogIndex {
  let newest = 0;
  for (const { commitIndex } of view.nodes.values()) newest = Math.max(newest, commitIndex);
  return newest;
}

/**
 * Finds the valid entry at an index: the committed one; or else the leader's; or else the one in the most
 * up-to-date log that is long enough (§5.4.1).
 */
export function authoritativeEntryLookup(moment: Moment): (index: LogIndex) => Entry | undefined {
  const nodes = [...moment.view.nodes.values()].toSorted(newerLogFirst);
  const leader = authoritativeLeaderIn(moment.view);
  const knowing = nodes.toSorted((one, other) => other.commitIndex - one.commitIndex);
  return (index) => {
    // The node that knows of the newest commit may have removed old entries, which others still have.
    const known = knowing.find(({ log, commitIndex }) => log.start < index && index <= commitIndex);
    if (known !== undefined) return entryAt(known.log, index);
    const own = leader === undefined ? undefined : entryAt(leader.log, index);
    if (own !== undefined) return own;
    const holder = nodes.find(({ log }) => lastIndex(log) >= index);
    return holder === undefined ? undefined : entryAt(holder.log, index);
  };
}

/** The leader, unless a log has entries of a newer term. Then there has been a newer leader, and its log has no priority. */
export function authoritativeLeaderIn(view: ClusterView): NodeView | undefined {
  const leader = leaderIn(view);
  const isNewer = ({ log }: NodeView) => lastTerm(log) > (leader?.currentTerm ?? 0);
  return [...view.nodes.values()].some(isNewer) ? undefined : leader;
}

/**
 * A node's entry at an index. If a snapshot of the node has replaced it, this is `authoritativeEntry`, the valid entry
 * there: only committed entries are replaced (§7).
 */
export function entryHeldBy(
  { log }: NodeView,
  index: LogIndex,
  authoritativeEntry: Entry | undefined,
): Entry | undefined {
  return index <= log.start ? authoritativeEntry : entryAt(log, index);
}

export function newerLogFirst({ log: one }: NodeView, { log: other }: NodeView): number {
  return lastTerm(other) - lastTerm(one) || lastIndex(other) - lastIndex(one);
}

/**
 * The configuration that counts: that of a leader that is not stale, or else that of the running node with the most
 * up-to-date log (§5.4.1). If no running node knows any members, as a new node does not, all `members` are voters.
 */
export function effectiveConfiguration(
  { view }: Pick<Moment, "view">,
  members: readonly NodeId[] = [...view.nodes.keys()],
): Configuration {
  const leader = currentLeaderIn(view);
  const knowing = [...view.nodes.values()]
    .filter(({ life, configuration }) => life.kind === "running" && hasVoters({ configuration }))
    .toSorted(newerLogFirst);
  const authority = knowing.find(({ id }) => id === leader?.id) ?? knowing[0];
  return authority?.configuration ?? simpleConfiguration(members);
}

function replicaStatusAt(
  node: NodeId,
  index: LogIndex,
  {
    expectedEntry,
    validEntry,
  }: { readonly expectedEntry: Entry | null; readonly validEntry: Entry | undefined },
  moment: Moment,
): ReplicaStatus {
  const nodeView = moment.view.nodes.get(node);
  const isUp = nodeView?.life.kind === "running";
  const entry = nodeView && entryHeldBy(nodeView, index, validEntry);
  if (nodeView === undefined || entry === undefined) {
    return {
      node,
      isUp,
      what: {
        kind: "lacks",
        ...whyLogIsShort(node, { index, term: expectedEntry?.term ?? 0 }, moment),
      },
    };
  }
  if (entry.term !== expectedEntry?.term) {
    return { node, isUp, what: { kind: "conflicts", term: entry.term } };
  }
  return { node, isUp, what: { kind: index <= nodeView.savedIndex ? "saved" : "saving" } };
}

function whyLogIsShort(node: NodeId, { index, term }: EntryId, moment: Moment): WhyLogIsShort {
  const newest = leaderIn(moment.view);
  const leader = newest !== undefined && hasEntry(newest.log, { index, term }) ? newest : undefined;
  const role = leader === undefined ? undefined : moment.states.get(leader.id)?.role;
  const next = role?.kind === "leader" ? progressOf(role, node)?.nextIndex : undefined;
  const nextIndex = next !== undefined && next <= index ? next : null;
  if (leader !== undefined && !canDeliver(moment.view, leader.id, node)) {
    return { isCut: true, isComing: false, nextIndex };
  }
  for (const { message, arrival } of moment.inFlight.values()) {
    if (message.kind !== "AppendEntries" || message.to !== node || arrival === null) continue;
    const { prevLogIndex, entries } = message;
    if (entries[index - prevLogIndex - 1]?.term === term) {
      return { isCut: false, isComing: true, nextIndex };
    }
  }
  return { isCut: false, isComing: false, nextIndex };
}

interface VerdictInput extends Omit<EntryStatus, "verdict"> {
  readonly moment: Moment;
  readonly commit: FirstCommit | undefined;
}

function verdictOn({ index, entry, copies, fate, moment, commit }: VerdictInput): CommitVerdict {
  if (entry === null) return { kind: "nowhere" };
  if (fate?.kind === "doomed") return fate;
  const entryId = { index, term: entry.term };
  const nodes = [...moment.view.nodes.values()];
  if (fate?.kind === "committed" || isCommittedByAnyNode(entryId, moment.view)) {
    const knowing = nodes.filter(
      ({ life, commitIndex }) => life.kind === "running" && commitIndex >= index,
    );
    // A leader that breaks a rule may have committed without a majority.
    return {
      kind: "committed",
      knownBy: knowing.map(({ id }) => id),
      how: fate && howCommitted(entry, commit),
    };
  }
  const leader = leaderIn(moment.view);
  if (leader === undefined) return { kind: "noLeader" };
  if (!hasEntry(leader.log, entryId)) {
    const isStale = authoritativeLeaderIn(moment.view) === undefined;
    return isStale ? { kind: "noLeader" } : { kind: "leaderLacks", leader: leader.id };
  }

  if (entry.term < leader.currentTerm) {
    const { id, currentTerm: leaderTerm } = leader;
    return { kind: "olderTerm", leader: id, leaderTerm, ownEntry: firstOwnEntry(leader) };
  }
  const holders = copies.filter(({ what }) => what.kind === "saved").map(({ node }) => node);
  const isHeld = isQuorum(effectiveConfiguration(moment), (node) => holders.includes(node));
  const acknowledged = acknowledgedBy(leader, index, moment);
  return { kind: isHeld ? "uncounted" : "spreading", leader: leader.id, acknowledged };
}

function howCommitted(entry: Entry, commit: FirstCommit | undefined): HowCommitted | null {
  if (commit === undefined) return null;
  const { by, term, index } = commit;
  return { kind: entry.term === term ? "counted" : "takenAlong", by, term, index };
}

function firstOwnEntry({ log, currentTerm }: NodeView): LogIndex | null {
  if (lastTerm(log) !== currentTerm) return null;
  // Terms never decrease along a log, so a binary search finds the first entry of this term.
  let [low, high] = [1, lastIndex(log)];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (entryAt(log, middle)?.term === currentTerm) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * The voters whose copies the leader counts: the followers that have confirmed the entry, and the leader
 * itself once its own disk has it.
 */
function acknowledgedBy(leader: NodeView, index: LogIndex, moment: Moment): readonly NodeId[] {
  const role = moment.states.get(leader.id)?.role;
  const progress = role?.kind === "leader" ? role.progress : [];
  const followers = progress
    .filter(({ matchIndex }) => matchIndex >= index)
    .map(({ peer }) => peer);
  const all = leader.savedIndex >= index ? [leader.id, ...followers] : followers;
  return all.filter((node) => isVoter(effectiveConfiguration(moment), node));
}
