import type { NodeId } from "../raft/index.ts";

/** A question about what happens next in a run. The user guesses, and then the run shows the answer. */
export interface Prediction {
  /** The moment at which the question is asked. */
  readonly seq: number;
  /** The moment at which the run has shown the answer. */
  readonly shownAt: number;
  /** The moment from which the answer is no longer shown; null if it stays. */
  readonly until: number | null;
  readonly question: string;
  /** A choice with a node can also be made by a click on this node. */
  readonly choices: readonly { readonly text: string; readonly node: NodeId | null }[];
  /** The place of the right choice, from 0. */
  readonly right: number;
  readonly why: string;
}
