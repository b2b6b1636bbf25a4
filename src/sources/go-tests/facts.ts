import type { Entry, LogIndex, Millis, Term } from "../../raft/index.ts";
import type { Call, NodeNumber } from "./calls.ts";
import type { StudentEntry } from "./entries.ts";

/** Something that happened in the student's cluster. Calls are decoded, and nodes have their numbers. */
export type Fact = { readonly time: Millis } & Happened;

export type Happened =
  /** The test begins with a new cluster. Nothing is left of the cluster before it. */
  | { readonly kind: "testBegan"; readonly name: string }
  | {
      readonly kind: "testEnded";
      readonly name: string;
      readonly hasFailed: boolean;
      /** What the tester printed about the test. */
      readonly text: string;
    }
  | { readonly kind: "appeared"; readonly node: NodeNumber; readonly members: number }
  | { readonly kind: "crashed"; readonly node: NodeNumber }
  | {
      readonly kind: "linkChanged";
      readonly from: NodeNumber;
      readonly to: NodeNumber;
      readonly isWhole: boolean;
    }
  /** In this order: the call is sent; its handler begins; its handler answers; the caller gets the result. */
  | { readonly kind: "called" | "arrived" | "answered" | "returned"; readonly call: Call }
  | { readonly kind: "saved"; readonly node: NodeNumber; readonly state: SavedState }
  | {
      readonly kind: "applied";
      readonly node: NodeNumber;
      readonly index: LogIndex;
      readonly command: string;
    }
  | {
      readonly kind: "restored";
      readonly node: NodeNumber;
      readonly index: LogIndex;
      readonly term: Term;
    };

/** The state that a node saved. The values have no names, and every student saves them in another order. */
export interface SavedState {
  /** All numbers in the state. The term and the vote are among them. */
  readonly numbers: readonly number[];
  readonly log: readonly StudentEntry[] | undefined;
  /** The log with its indexes, once these are known. */
  placed?: PlacedLog;
}

/**
 * A saved log with known indexes. Its first entry has the index `start` + 1. A snapshot replaces the
 * entries up to `start`.
 */
export interface PlacedLog {
  readonly start: LogIndex;
  readonly startTerm: Term;
  readonly entries: readonly Entry[];
}
