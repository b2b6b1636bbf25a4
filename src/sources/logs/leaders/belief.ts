import type { Term } from "../../../raft/index.ts";
import type { LeaderClaim } from "./leader-claim.ts";

export const basisRanks = { namedByOthers: 0, leaderWork: 1, win: 2 } as const;

/** `doubted`: too weak for a leadership, but nothing else explains the lines. So a leadership may be missing. */
export type ClaimBelief = "believed" | "doubted" | "explained";

/**
 * Returns a function that weighs a claim against the others. A node often prints its old role with a new term,
 * just before it steps down; and a follower may print its old term with its new leader.
 */
export function beliefIn(claims: readonly LeaderClaim[]): (claim: LeaderClaim) => ClaimBelief {
  const wins = claims.filter(({ basis }) => basis === "win");
  const logsWithWins = new Set(wins.map(({ first }) => first.at.log));
  const winners = new Set(wins.map(({ leader }) => leader));
  const firstWin = wins[0]?.first;
  const best = new Map<Term | null, number>();
  for (const claim of claims) {
    best.set(claim.term, Math.max(strengthOf(claim), best.get(claim.term) ?? 0));
  }
  return (claim) => {
    const { basis, term, first, last, leader, wasElected, mayBeStale } = claim;
    if (basis === "win") return "believed";
    if (basis === "leaderWork" && !first.at.isGuess) return "believed";
    if (term !== null && strengthOf(claim) < (best.get(term) ?? 0)) return "explained";
    if (!first.at.isGuess) return "believed";
    if (term === null && winners.has(leader)) return "doubted";
    // The log may begin after a win. Later, a program that prints its wins would have printed this one.
    if (firstWin === undefined) return "believed";
    const isComparable = first.at.log === firstWin.at.log || first.at.time !== null;
    if (first.place < firstWin.place && (term !== null || isComparable)) return "believed";
    if (term === null) return "doubted";
    const lasts = (last.at.time ?? 0) - (first.at.time ?? 0) >= longestStale;
    const isRepeated = claim.isTermPrinted && last !== first;
    const isConfirmed =
      basis === "namedByOthers"
        ? wasElected || !winners.has(leader)
        : (isRepeated && (wasElected || (lasts && !mayBeStale))) || !logsWithWins.has(first.at.log);
    if (isConfirmed) return "believed";
    return mayBeStale && !lasts ? "explained" : "doubted";
  };
}

/** A thread that prints an old role ends within this time. */
const longestStale = 500;

function strengthOf({ basis, wasElected }: LeaderClaim): number {
  return 2 * basisRanks[basis] + (basis === "leaderWork" && wasElected ? 1 : 0);
}
