import type { Term } from "../../../../raft/index.ts";
import type { NodeNumber, PersistedState } from "../model/facts.ts";

/**
 * The numbers in a saved state have no names. But the term and the vote always have the same two positions
 * among them. So we look for two positions that explain every vote so far. If no two positions do, a vote was
 * not saved.
 */
export class VotePositions {
  #positions: readonly string[] | undefined;
  /** The candidates whose votes these positions explain. */
  readonly #explained = new Set<NodeNumber>();

  get areConfirmed(): boolean {
    return this.#explained.size > 1;
  }

  /** Keeps the positions at which one of the states shows this vote. Returns false, and keeps all, if none does. */
  learn(states: readonly PersistedState[], term: Term, candidate: NodeNumber): boolean {
    const left = states.flatMap((state) => this.showing(state, term, candidate));
    if (left.length === 0) return false;
    this.#positions = [...new Set(left)];
    this.#explained.add(candidate);
    return true;
  }

  /** The pairs of positions that are still possible, and whose numbers are this term and this candidate. */
  showing({ numbers }: PersistedState, term: Term, candidate: NodeNumber): readonly string[] {
    const positionsOf = (wanted: number): readonly number[] => {
      return numbers.flatMap((number, at) => (number === wanted ? [at] : []));
    };
    const pairs = positionsOf(term).flatMap((at) => {
      // Some programs add 1 to the candidate, so that Go's zero means no vote.
      return [0, 1].flatMap((added) => {
        const others = positionsOf(candidate + added).filter((other) => other !== at);
        return others.map((other) => `${at} ${other} ${added}`);
      });
    });
    return pairs.filter((pair) => this.#positions?.includes(pair) ?? true);
  }
}
