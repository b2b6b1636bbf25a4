import type { BookRuleId, Assumption, UncheckedReason } from "../../../../rules/index.ts";

/** What a source decides about a program's messages and states. */
export type AssumptionName =
  /** Which message of the paper a method is. */
  | "message"
  /** Which field of a request or reply is the term. */
  | "term"
  /** Which field of a reply grants the vote, and with which value. */
  | "voteGranted"
  /** Which field of a reply accepts the entries, and with which value. */
  | "success"
  /** The candidate's lastLogIndex and lastLogTerm. */
  | "lastLog"
  /** The entries of a request, their terms and where they belong: prevLogIndex, prevLogTerm, the first index. */
  | "entries"
  | "leaderCommit"
  /** A snapshot's lastIncludedIndex and lastIncludedTerm. */
  | "lastIncluded"
  /** Which list of a saved state is the log, and at which index it begins. */
  | "savedLog"
  /** Whether the term and the vote are among the numbers of a saved state. */
  | "savedVote";

export type ClusterAssumption = Assumption<AssumptionName>;

/** What a source says about its own work. It comes before the facts that it is about. */
export type TranslationFact =
  /** An assumption holds for all later tests, too. One that no source has stated counts as given. */
  | {
      readonly kind: "read";
      readonly assumption: ClusterAssumption;
      /** True if earlier facts of this test were read in another way, and are therefore wrong. */
      readonly isRevised?: boolean;
    }
  | { readonly kind: "unread"; readonly message: UnreadMessage }
  /** The facts of this test lack something that is no single message. */
  | { readonly kind: "leftOut"; readonly gap: EvidenceGap }
  /** The facts are incomplete from here on, also in later tests. */
  | { readonly kind: "cut"; readonly why: UncheckedReason };

/** Something that the rules do not get. `text` says why, and has no count in it. */
export interface EvidenceGap extends UncheckedReason {
  /** What it may hide. A rule that needs all of that reports nothing from then on. */
  readonly mayBe: readonly FactSubject[];
  /** The values that some facts lack. A rule that needs them still checks the other facts. */
  readonly assumptions?: readonly AssumptionName[];
}

/** A request, a reply or a saved state that the rules do not get. */
export interface UnreadMessage extends EvidenceGap {
  /** The program's name for it, such as the method. */
  readonly name: string;
  /** The message as it was sent, in short. */
  readonly example: string;
}

export type FactSubject =
  /** A call of this kind, or its reply. */
  | "RequestVote"
  | "PreVote"
  | "AppendEntries"
  | "InstallSnapshot"
  /** A message that looks like none of the paper. It matters where a rule explains all that a node does. */
  | "otherMessage"
  /** Only the votes that a candidate gets. */
  | "votes"
  /** Only the entries in the requests that are read. Each rule that assumes `entries` needs all of them. */
  | "carriedEntries"
  /** Only the entries that reach a node. */
  | "entries"
  /** Only what a leader learns about the entries of its followers. */
  | "successes"
  | "saved"
  | "savedVote";

/** How much the nodes have done, as far as it was read. */
export interface ActivityCounts {
  readonly tests: number;
  readonly failedTests: number;
  /** Requests from one node to another. */
  readonly requests: number;
  /** Terms in which a node has asked for votes. */
  readonly elections: number;
  /** Replies to requests for a vote. */
  readonly votes: number;
  /** Terms in which a node has led. */
  readonly leaderships: number;
  /** Indexes for which a leader has sent an entry. */
  readonly entries: number;
  /** Entries that a leader has called committed, or that a node has applied. */
  readonly commits: number;
  readonly saves: number;
  readonly restarts: number;
  /** Snapshots that a service has taken, or that a node was sent. */
  readonly snapshots: number;
}

/**
 * What the rules have checked, as plain data. Each rule is in exactly one of `judged`, `idle` and `unjudged`. A rule
 * about variables is in none unless these were recorded and recognised.
 */
export interface Coverage {
  readonly exercised: ActivityCounts;
  /** These rules had something to check, and have checked all of it. */
  readonly judged: readonly BookRuleId[];
  /** Nothing happened that these rules are about. */
  readonly idle: readonly BookRuleId[];
  /** These rules could not check all that happened. A rule is listed with its first reason. */
  readonly unjudged: readonly (UncheckedReason & { readonly rules: readonly BookRuleId[] })[];
  /** The messages that were not read, by name, each with its first example. */
  readonly unread: readonly (UncheckedReason & {
    readonly name: string;
    readonly count: number;
    readonly example: string;
  })[];
  /** The assumptions that are still guesses. A rule that needs one gives only hints. */
  readonly guesses: readonly ClusterAssumption[];
  /** Why the rules have not checked the run to its end, in whole sentences. */
  readonly cut?: string;
}
