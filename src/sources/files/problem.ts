import type { Range } from "./place.ts";

/**
 * The kinds of problems that the files of a lab can have. Users filter by these codes and scripts count them,
 * so the codes must not change.
 */
export type ProblemCode =
  | "malformed-line"
  | "torn-line"
  | "missing-final-newline"
  | "long-line"
  | "odd-number"
  | "messagepack"
  | "empty-file"
  | "malformed-file"
  | "term-decreases"
  | "index-gap"
  | "log-matching"
  | "logs-diverge"
  | "committed-overwritten"
  | "storage-behind-log"
  | "state-not-from-log"
  | "election-safety"
  | "one-vote-per-term"
  | "unknown-lines"
  | "votes-of-old-term"
  | "state-machine-safety"
  | "applied-out-of-order"
  | "election-storm"
  | "elections-without-leader"
  | "lost-majority"
  | "entries-lost"
  | "began-empty"
  | "slow-node"
  | "clocks-differ"
  | "several-clusters"
  | "tester-complaint"
  | "too-many-problems";

export type Severity = "error" | "warning" | "information" | "hint";

export interface RelatedPlace {
  readonly file: string;
  readonly range: Range;
  readonly message: string;
}

export interface Problem {
  readonly range: Range;
  readonly code: ProblemCode;
  readonly severity: Severity;
  /**
   * Says what the problem means or what to do. Line breaks from the files are escaped, so the message is one
   * line.
   */
  readonly message: string;
  /**
   * The section or figure of the paper, for example `5.4.2` or `Figure 2`; empty if the problem is not about
   * Raft.
   */
  readonly section: string;
  readonly related: readonly RelatedPlace[];
}

/** The most problems that are shown for one file. Editors show no more. */
export const problemLimit = 1_000;
