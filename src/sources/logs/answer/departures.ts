import type { Millis } from "../../../raft/index.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import { leaderNamedIn, type NodeStatement } from "../runs/node-statement.ts";
import {
  isAboutOldElection,
  patienceAfter,
  seeksLeader,
  showsSomeLeader,
  termIn,
} from "./leaderless.ts";

/** How a follower has left its leader for good. */
export interface Departure {
  readonly node: string;
  /** The time of the first line in which the node has no leader. */
  readonly time: Millis;
  /** The first line in which it tries to be elected, or votes for another node. */
  election: NodeStatement | null;
  /** If no later line shows that the node has no leader, it may have found the old one again. */
  holdsUntil: Millis;
}

/** The followers that have left a leader before the place `end`, the first one first. */
export function departuresFrom(
  { leader, term, first }: LeaderClaim,
  statements: readonly NodeStatement[],
  end: number,
): readonly Departure[] {
  const left = new Map<string, Departure>();
  const restarts = new Map<string, Millis>();
  for (let place = first.place; place < end; place++) {
    const at = statements[place];
    if (at?.time == null || at.node === leader) continue;
    const { node, said, time } = at;
    if (said.kind === "starts") restarts.set(node, time);
    const known = left.get(node);
    const hasLeader = leaderNamedIn(at) === leader || (at.isGuess && showsSomeLeader(at));
    // A node can lose a leader only if it had one.
    const losesAgain = said.former !== undefined && time - (known?.time ?? time) > sameEvent;
    const isInLaterTerm = known?.holdsUntil === Infinity;
    if (!isInLaterTerm && (hasLeader || losesAgain || time > (known?.holdsUntil ?? 0)))
      left.delete(node);
    if (!seeksLeader(at) || isAboutOldElection(at, term, first.at.time)) continue;
    const departure = left.get(node) ?? { node, time, election: null, holdsUntil: 0 };
    if (ofElections.has(said.kind)) departure.election ??= at;
    const leavesTerm = (termIn(at) ?? 0) > (term ?? Infinity);
    departure.holdsUntil = Math.max(
      departure.holdsUntil,
      leavesTerm ? Infinity : time + patienceAfter(at),
    );
    left.set(node, departure);
  }
  const until = (statements[end] ?? statements.at(-1))?.time ?? 0;
  const all = [...left.values()].filter(({ holdsUntil }) => holdsUntil >= until);
  // A node that was down when the first one left knows nothing of that time.
  return all.filter(({ node }) => (restarts.get(node) ?? -Infinity) <= (all[0]?.time ?? 0));
}

/** Lines that are closer than this may be about one event, and may be printed in any order. */
export const sameEvent: Millis = 100;
const ofElections: ReadonlySet<string> = new Set(["asks", "stands", "votes"]);
