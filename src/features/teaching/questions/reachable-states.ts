import { invariant, majorityOf, type NodeId, type Term } from "../../../raft/index.ts";
import type { RandomGenerator } from "../../../sources/simulator/index.ts";
import { compareLogEnds, isAhead, type LogComparison } from "../../../trace/index.ts";

/** What a node has on its disk. The log has only the terms of its entries, as in the paper's figures. */
export interface GeneratedNode {
  readonly id: NodeId;
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly log: readonly Term[];
}

/** A node in a question whose answer depends on no vote of the past. */
export type GeneratedLog = Omit<GeneratedNode, "votedFor">;

export interface HistoryGeneratorOptions {
  readonly size: number;
  readonly terms: number;
  /** No log gets more entries. The history ends early when a leader would need more. */
  readonly maxLogLength: number;
  /** If true, a node may miss the first leader. Otherwise all logs have the same first entry. */
  readonly mayMissFirst?: boolean;
}

/** A cluster at the end of a term. */
export interface ReachedState {
  readonly term: Term;
  readonly candidate: NodeId;
  /** Whether the candidate has won. Then it still leads, and its log ends with an entry of this term. */
  readonly isElected: boolean;
  readonly disks: readonly GeneratedNode[];
}

/**
 * Draws a history of elections and replication by the rules of Figure 2, and returns the cluster after each
 * term. So every state could really occur.
 *
 * Any change to the order of the draws changes the question of every seed.
 */
export function reachableStates(
  random: RandomGenerator,
  history: HistoryGeneratorOptions,
): readonly ReachedState[] {
  const { size, terms, maxLogLength } = history;
  let disks: readonly GeneratedNode[] = Array.from({ length: size }, (_, at) => {
    return { id: `n${at + 1}`, currentTerm: 0, votedFor: null, log: [] };
  });
  const states: ReachedState[] = [];
  for (let term = 1; term <= terms; term++) {
    const isElected = term === 1 || random.happens(0.75);
    const candidates = isElected ? disks.filter((each) => canWin(each, disks)) : disks;
    const candidate = pickRandom(random, candidates);
    if (isElected && candidate.log.length >= maxLogLength) break;
    disks = afterElection(random, disks, { candidate, term, isElected });
    if (isElected) disks = afterLeading(random, disks, { ...history, leader: candidate, term });
    states.push({ term, candidate: candidate.id, isElected, disks });
  }
  return states;
}

/** §5.4.1: whether the first log is at least as up-to-date as the second. */
export function isAsUpToDate(log: readonly Term[], other: readonly Term[]): boolean {
  return !isAhead(compareGeneratedLogs(other, log));
}

export function compareGeneratedLogs(log: readonly Term[], other: readonly Term[]): LogComparison {
  const endOf = (terms: readonly Term[]) => ({
    lastLogIndex: terms.length,
    lastLogTerm: terms.at(-1) ?? 0,
  });
  return compareLogEnds(endOf(log), endOf(other));
}

/** The nodes that would vote for the candidate in a new term. */
export function votersFor(
  candidate: GeneratedLog,
  nodes: readonly GeneratedLog[],
): readonly GeneratedLog[] {
  return nodes.filter((voter) => isAsUpToDate(candidate.log, voter.log));
}

/** Current terms do not matter: a node can start elections until its term is the newest. */
export function canWin(candidate: GeneratedLog, nodes: readonly GeneratedLog[]): boolean {
  return votersFor(candidate, nodes).length >= majorityOf(nodes.length);
}

/** How many entries at the start of two logs are the same. */
export function commonPrefixLength(log: readonly Term[], other: readonly Term[]): number {
  const first = log.findIndex((term, at) => term !== other[at]);
  return first < 0 ? log.length : first;
}

export function pickRandom<T>(random: RandomGenerator, choices: readonly T[]): T {
  const choice = random.pick(choices);
  invariant(choice !== undefined, "there is something to choose from");
  return choice;
}

export function shuffled<T>(random: RandomGenerator, items: readonly T[]): readonly T[] {
  const left = [...items];
  return items.flatMap(() => left.splice(random.below(left.length), 1));
}

/** The request reaches just enough voters for a win, or too few. Some nodes that refuse get it, too. */
function afterElection(
  random: RandomGenerator,
  disks: readonly GeneratedNode[],
  { candidate, term, isElected }: { candidate: GeneratedNode; term: Term; isElected: boolean },
): readonly GeneratedNode[] {
  const willing = disks.filter(
    (disk) => disk !== candidate && isAsUpToDate(candidate.log, disk.log),
  );
  const needed = Math.floor(disks.length / 2);
  const voters = shuffled(random, willing).slice(0, isElected ? needed : random.below(needed));
  return disks.map((disk) => {
    if (disk === candidate || voters.includes(disk)) {
      return { ...disk, currentTerm: term, votedFor: candidate.id };
    }
    const refuses = !willing.includes(disk) && random.happens(0.3);
    return refuses ? { ...disk, currentTerm: term, votedFor: null } : disk;
  });
}

/** The leader appends its no-op and some commands. Each other node gets its log up to some index, or nothing. */
function afterLeading(
  random: RandomGenerator,
  disks: readonly GeneratedNode[],
  {
    leader,
    term,
    maxLogLength,
    mayMissFirst = false,
  }: HistoryGeneratorOptions & { leader: GeneratedNode; term: Term },
): readonly GeneratedNode[] {
  const added = Array.from({ length: pickRandom(random, [1, 1, 2, 2, 3]) }, () => term);
  const log = [...leader.log, ...added].slice(0, maxLogLength);
  return disks.map((disk) => {
    if (disk.id === leader.id) return { ...disk, log };
    if ((term > 1 || mayMissFirst) && random.happens(0.6)) return disk;
    const sent = random.within({ min: Math.max(1, leader.log.length), max: log.length });
    return {
      id: disk.id,
      currentTerm: term,
      votedFor: disk.currentTerm === term ? disk.votedFor : null,
      log: commonPrefixLength(log, disk.log) >= sent ? disk.log : log.slice(0, sent),
    };
  });
}
