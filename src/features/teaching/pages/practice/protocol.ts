import type { CitedSentence } from "../../../../views/wording/index.ts";
import type { Board, BoardFrame, BoardSpot, Film } from "./board.ts";

// The messages between the practice page and the extension host. The host decides everything; the page
// keeps only the focus, the picks that are not sent yet, and its position in a film.

export interface PracticeUpdate {
  readonly screen: PracticeScreen;
}

export interface PracticeScreen {
  /** Counts the screens. A request about an earlier screen does nothing, so a double click moves once. */
  readonly turn: number;
  /** The position in the course, such as "Elections · Puzzle 2 of 12". */
  readonly coursePosition: string;
  /** The title of the lesson that explains this exercise; null if there is none. */
  readonly lesson: string | null;
  /** The title of the next exercise; null after the last one. */
  readonly next: string | null;
  /** The exercise belongs to a task that has all its points. The download then takes the place of `next`. */
  readonly offersDownload: boolean;
  /** Something that went wrong beside the exercise, such as that the answers could not be saved. */
  readonly warning: string | null;
  readonly exercise: PuzzleScreen | QuestionScreen;
  /** While there is a film, the page shows it in place of the exercise's board. */
  readonly film: Film | null;
}

export interface PuzzleScreen {
  readonly kind: "puzzle";
  readonly title: string;
  readonly story: string;
  readonly goal: string;
  /** What the nodes do in place of the rule that they leave out; null if they keep every rule. */
  readonly without: CitedSentence | null;
  readonly frame: BoardFrame;
  /** The moves so far, in words. */
  readonly made: readonly string[];
  /** The moves that are possible now. Empty after a win. */
  readonly offers: readonly MoveOffer[];
  /** At some time a node may offer to submit, read or save. The page keeps room for that from the start. */
  readonly hasWideMoves: boolean;
  readonly hints: readonly string[];
  readonly hintsLeft: number;
  /** The number of moves of the shortest solution that we know. */
  readonly shortest: number;
  /** What the player has brought about; null until the goal is reached. */
  readonly win: readonly CitedSentence[] | null;
  /** Why the goal can no longer be reached, and the advice to undo. Null unless that is certain. */
  readonly deadEnd: string | null;
}

export interface MoveOffer {
  /** The move as a line of a scenario. */
  readonly line: string;
  readonly kind: OfferKind;
  /** The button is shown at this node or message. */
  readonly at: BoardSpot;
  /** The button's text, such as "Deliver". */
  readonly label: string;
  /** The whole move in words, for tooltips and screen readers. */
  readonly description: string;
}

export type OfferKind =
  | "deliver"
  | "repeat"
  | "lose"
  | "wake"
  | "crash"
  | "restart"
  | "submit"
  | "read"
  | "sync";

export interface QuestionScreen {
  readonly kind: "question";
  readonly title: string;
  /** The student's right answers of this kind, and how many finish the kind. */
  readonly progress: { readonly earned: number; readonly needed: number };
  readonly situation: string;
  readonly board: Board;
  /** The parts that are answered, and then the open one, if there is one. */
  readonly parts: readonly ShownQuestionPart[];
  /** Null until the first part is answered, because the number of parts can give that answer away. */
  readonly partCount: number | null;
  /** Null until every part is answered. */
  readonly isRight: boolean | null;
}

/** One thing that a question asks. */
export interface QuestionPart {
  readonly prompt: string;
  /** Whether several options can be picked. A part never takes an empty answer. */
  readonly picks: "one" | "many";
  readonly options: readonly AnswerOption[];
  /** The nodes, entries or messages that the prompt is about. The page points at them while the part is open. */
  readonly marked: readonly BoardSpot[];
}

export interface AnswerOption {
  readonly id: string;
  /** What to click in the picture. Null for a button beside it, such as "None"; it is picked alone. */
  readonly at: BoardSpot | null;
  readonly label: string;
}

export interface ShownQuestionPart extends QuestionPart {
  /** Null while the part is open. */
  readonly outcome: PartOutcome | null;
}

export interface PartOutcome {
  readonly picked: readonly string[];
  readonly right: readonly string[];
  readonly isRight: boolean;
  /** The known mistake that leads to the picked answer, if there is one. Then the rule. */
  readonly why: readonly CitedSentence[];
}

export type PracticeRequest =
  | { readonly kind: "ready" }
  | (PracticeAction & { readonly turn: number });

export type PracticeAction =
  | { readonly kind: "move"; readonly line: string }
  | { readonly kind: "undo" | "startOver" | "hint" }
  | { readonly kind: "answer"; readonly picked: readonly string[] }
  /** Another question of the same kind. */
  | { readonly kind: "another" }
  | { readonly kind: "play"; readonly film: "ruleBack" | "solution" | "proof" }
  | { readonly kind: "closeFilm" | "next" | "download" | "lesson" };
