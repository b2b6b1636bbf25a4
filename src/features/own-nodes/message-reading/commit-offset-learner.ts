import type { LogIndex } from "../../../raft/index.ts";

/** So many commits show how a program counts them. */
const enoughCommits = 5;

/**
 * Learns whether a program's leaderCommit is the index of the last committed entry, or one more or less. No
 * tester confirms an index, so we compare the commits with what a majority may hold.
 */
export class CommitOffsetLearner {
  /** The value in the first request. In a new cluster it stands for "nothing". */
  #first: number | undefined;
  #highest = -Infinity;
  #commits = 0;
  /** The most by which a commit was ahead of the majority. */
  #ahead = -1;

  /** Whether the program's commits are always one ahead, although it begins as if they were not. */
  isOneAhead(shift: number): boolean {
    return this.#commits >= enoughCommits && this.#ahead > this.#expected(shift);
  }

  /**
   * `shift` turns the program's prevLogIndex into the paper's. `min` is an index that the leader surely calls
   * committed, and `guess` the one that it probably means.
   */
  read(
    value: number,
    shift: number,
    majorityHolds: () => LogIndex,
  ): { readonly min: LogIndex; readonly guess: LogIndex; readonly isExact: boolean } {
    this.#first ??= value;
    if (value <= Math.min(this.#first, 1)) return { min: 0, guess: 0, isExact: true };
    const expected = this.#expected(shift);
    if (value > this.#highest) {
      this.#highest = value;
      // Once we know the counting, a commit that is further ahead is a bug.
      const max = this.#commits++ < enoughCommits ? 1 : expected;
      this.#ahead = Math.max(this.#ahead, Math.min(value + shift - majorityHolds(), max));
    }
    const isKnown = this.#commits >= enoughCommits;
    const offset = Math.max(this.#ahead, expected);
    return {
      min: value + shift - (isKnown ? offset : 1),
      guess: value + shift - (isKnown ? this.#ahead : expected),
      isExact: isKnown && this.#ahead === expected,
    };
  }

  #expected(shift: number): number {
    return Math.max(-1, Math.min((this.#first ?? 0) + shift, 1));
  }
}
