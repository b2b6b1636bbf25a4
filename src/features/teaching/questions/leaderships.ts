import { majorityOf, type NodeId, type Term } from "../../../raft/index.ts";
import type { RandomGenerator } from "../../../sources/simulator/index.ts";
import {
  canWin,
  commonPrefixLength,
  pickRandom,
  shuffled,
  votersFor,
  type GeneratedLog,
} from "./reachable-states.ts";
import { holdsEntry } from "./entry-survival.ts";

/** The time of one leader: it is elected, appends entries, copies some of them, and crashes. */
export interface GeneratedLeadership {
  readonly term: Term;
  readonly leader: NodeId;
  /** The other nodes that have voted for the leader. */
  readonly voters: readonly NodeId[];
  /** The leader's log at the end. */
  readonly log: readonly Term[];
  readonly before: readonly GeneratedLog[];
  readonly after: readonly GeneratedLog[];
}

const maxLogLength = 5;

/**
 * Draws a history of at most `count` leaders by the rules of Figure 2. Most of them reach few followers, and
 * are followed by a node that has missed their entries. That leads to logs as in Figures 7 and 8, which
 * `reachableStates` draws only once in a hundred times. No log is empty after the first leader.
 *
 * Any change to the order of the draws changes the question of every seed.
 */
export function generateLeaderships(
  random: RandomGenerator,
  size: number,
  count: number,
): readonly GeneratedLeadership[] {
  let nodes: readonly GeneratedLog[] = Array.from({ length: size }, (_, at) => {
    return { id: `n${at + 1}`, currentTerm: 0, log: [] };
  });
  const leaderships: GeneratedLeadership[] = [];
  while (leaderships.length < count) {
    const previous = leaderships.at(-1);
    const leader = pickLeader(random, nodes, previous?.log ?? []);
    if (leader.log.length === maxLogLength) break;
    // An election without a winner leaves a term without entries.
    const term = previous === undefined ? 1 : previous.term + (random.happens(0.15) ? 2 : 1);
    const leadership = generateLeadership(random, nodes, {
      leader,
      term,
      isLast: leaderships.length === count - 1,
    });
    leaderships.push(leadership);
    nodes = leadership.after;
  }
  return leaderships;
}

/** The followers that get new entries from this leader, with their logs at the end. */
export function updatedFollowers({
  leader,
  before,
  after,
}: GeneratedLeadership): readonly GeneratedLog[] {
  return after.filter(
    ({ id, log }) => id !== leader && before.some((old) => old.id === id && !holdsEntry(old, log)),
  );
}

function pickLeader(
  random: RandomGenerator,
  nodes: readonly GeneratedLog[],
  newest: readonly Term[],
): GeneratedLog {
  const able = nodes.filter((node) => canWin(node, nodes));
  const behind = able.filter((node) => !holdsEntry(node, newest));
  return pickRandom(random, behind.length > 0 && random.happens(0.85) ? behind : able);
}

function generateLeadership(
  random: RandomGenerator,
  before: readonly GeneratedLog[],
  { leader, term, isLast }: { leader: GeneratedLog; term: Term; isLast: boolean },
): GeneratedLeadership {
  const others = before.filter((node) => node !== leader);
  const needed = majorityOf(before.length) - 1;
  const voters = shuffled(random, votersFor(leader, others)).slice(0, needed);
  const added = random.happens(0.6) ? [term] : [term, term];
  const log = [...leader.log, ...added].slice(0, maxLogLength);
  const isHeard = isLast || random.happens(0.2);
  const reach = isHeard ? needed + random.below(2) : random.below(needed);
  const reached = term === 1 ? others : shuffled(random, others).slice(0, reach);
  const after = before.map((node) => {
    if (node === leader) return { ...node, currentTerm: term, log };
    if (reached.includes(node)) {
      const sent = random.within({ min: Math.max(1, leader.log.length), max: log.length });
      const hasNewEntries = sent > commonPrefixLength(log, node.log);
      if (hasNewEntries) return { ...node, currentTerm: term, log: log.slice(0, sent) };
    }
    return voters.includes(node) ? { ...node, currentTerm: term } : node;
  });
  return { term, leader: leader.id, voters: voters.map(({ id }) => id), log, before, after };
}
