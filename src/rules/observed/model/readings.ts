import type { BookRuleId } from "../../book.ts";
import type { Hindrance, StatedReading } from "../../verdict.ts";

/** What a source decides about a program's messages and states. */
export type ReadingName =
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
  /** How many nodes the program counts. */
  | "members";

export type ClusterReading = StatedReading<ReadingName>;

/** What a source says about its own work. It comes before the facts that it is about. */
export type ReadingFact =
  /** A reading holds for all later tests, too. One that no source has stated counts as given. */
  | {
      readonly kind: "read";
      readonly reading: ClusterReading;
      /** True if earlier facts of this test were read in another way, and are therefore wrong. */
      readonly isRevised?: boolean;
    }
  | { readonly kind: "unread"; readonly message: UnreadMessage };

/** A request, a reply or a saved state that the rules do not get. `text` says why, and has no count in it. */
export interface UnreadMessage extends Hindrance {
  /** The program's name for it, such as the method. */
  readonly name: string;
  /** What it may be. Empty if no rule can miss it. */
  readonly mayBe: readonly FactSubject[];
  /** The node that gets it, if it can excuse only that node. */
  readonly to?: number;
  /** The message as it was sent, in short. */
  readonly example: string;
}

/** A kind of call, with its reply, or a saved state. */
export type FactSubject = "RequestVote" | "PreVote" | "AppendEntries" | "InstallSnapshot" | "saved";

/** What the findings of a detector rest on. */
export interface Needs {
  readonly readings: readonly ReadingName[];
  /** It must have seen all of these since the test began, because one more could excuse a node. */
  readonly all: readonly FactSubject[];
  /** It has nothing to judge unless all of these happen in a test. */
  readonly occasions: readonly (keyof Exercised)[];
}

/** How much the nodes have done, as far as it was read. */
export interface Exercised {
  readonly tests: number;
  readonly failedTests: number;
  /** Requests from one node to another. */
  readonly requests: number;
  /** Terms in which a node has asked for votes. */
  readonly elections: number;
  /** Answers to requests for a vote. */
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

/** What the rules have judged, as plain data. Each rule is in exactly one of `judged`, `idle` and `unjudged`. */
export interface Coverage {
  readonly exercised: Exercised;
  /** These rules had something to judge, and have judged all of it. */
  readonly judged: readonly BookRuleId[];
  /** Nothing happened that these rules are about. */
  readonly idle: readonly BookRuleId[];
  /** These rules could not judge all that happened. A rule is listed with its first hindrance. */
  readonly unjudged: readonly (Hindrance & { readonly rules: readonly BookRuleId[] })[];
  /** The messages that were not read, by name, each with its first example. */
  readonly unread: readonly (Hindrance & {
    readonly name: string;
    readonly count: number;
    readonly example: string;
  })[];
  /** The readings that are still guesses. A rule that needs one gives only hints. */
  readonly guesses: readonly ClusterReading[];
}
