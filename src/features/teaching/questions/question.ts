import type { Board, Film, QuestionPart } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";

/** The kinds of questions. `lab.jsonc` and files with answers store these ids. */
export const questionKinds = ["election", "reply", "repair", "together", "safe", "lost"] as const;

export type QuestionKind = (typeof questionKinds)[number];

/** A question with its answer. The kind and the seed decide all of it. */
export interface Question {
  readonly situation: string;
  /** All that the answer depends on is on the board or in the situation. */
  readonly board: Board;
  /** They are asked in order. A part may give away the answer to the parts before it. */
  readonly parts: readonly PartWithAnswer[];
  /** Plays a run that shows the answer. It is played in small steps, and only on request. */
  readonly proof: () => Generator<void, Film>;
}

export interface PartWithAnswer extends QuestionPart {
  /** The ids of exactly the options that are right. */
  readonly right: readonly string[];
  /** The rule, applied to this board. */
  readonly why: readonly CitedSentence[];
  /** The wrong answers to which known mistakes lead. */
  readonly mistakes: readonly { readonly picked: readonly string[]; readonly text: string }[];
}

/** Makes the question of a seed. */
export type QuestionMaker = (seed: number) => Question;
