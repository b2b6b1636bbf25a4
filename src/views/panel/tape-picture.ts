import type { Millis, NodeId, Role, Term } from "../../raft/index.ts";

/** The part of the run that is kept, from `start` to `end`. */
export interface TapePicture {
  readonly start: Millis;
  /** How many earlier events were dropped. The user can no longer travel to them. */
  readonly forgotten: number;
  readonly end: Millis;
  /** Oldest first; a term lasts until the next begins. */
  readonly terms: readonly TermSpan[];
  /** Oldest first. If there would be too many marks, one commit mark stands for several commits. */
  readonly marks: readonly Mark[];
  /** The stretches of each node, oldest first. Each one lasts until the next begins. */
  readonly lanes: Readonly<Record<NodeId, readonly Stretch[]>>;
  /** The tests of a recording, oldest first. */
  readonly chapters?: readonly Chapter[];
}

/** What is new at the end of the tape. `start` may have moved on. */
export interface TapeChange {
  readonly start: Millis;
  readonly forgotten: number;
  readonly end: Millis;
  readonly terms?: readonly TermSpan[];
  readonly marks?: readonly Mark[];
  readonly lanes?: Readonly<Record<NodeId, readonly Stretch[]>>;
  /** All tests, not only the new ones. */
  readonly chapters?: readonly Chapter[];
}

/** One test of a recording. Each test has its own cluster. */
export interface Chapter {
  readonly name: string;
  readonly from: Millis;
  /** The moment at which the test begins. */
  readonly seq: number;
  /** The tester's verdict; null while there is none. */
  readonly end: {
    readonly time: Millis;
    readonly seq: number;
    readonly outcome: "passed" | "failed";
  } | null;
}

export interface TermSpan {
  readonly term: Term;
  readonly from: Millis;
}

export interface Stretch {
  readonly from: Millis;
  readonly what: Role["kind"] | "down";
  readonly term: Term;
}

export interface Mark {
  readonly kind: MarkKind;
  readonly time: Millis;
  /** How many events have happened at this mark. The user travels there to see it. */
  readonly seq: number;
  /** What happened, as a sentence. */
  readonly text: string;
}

export type MarkKind =
  | "election"
  | "leader"
  | "crash"
  | "restart"
  | "submit"
  | "commit"
  | "cut"
  | "heal"
  | "violation"
  /** A branch continues from here. The page makes these marks itself, from the list of runs. */
  | "branch";
