import type { Prediction } from "../../../run/index.ts";
import type { PredictionPicture } from "../../panel/index.ts";
import type { Playhead } from "./playhead.ts";
import { inNames, type Words } from "../../wording/sentences/index.ts";

/** The questions of one run, and what the user has guessed. */
export class Predictions {
  readonly #all: readonly Prediction[];
  readonly #playhead: Playhead;
  readonly #words: Words;
  /** The place of the choice that the user made; null if the question was skipped. */
  readonly #guesses = new Map<Prediction, number | null>();

  constructor(all: readonly Prediction[], playhead: Playhead, words: Words) {
    this.#all = all;
    this.#playhead = playhead;
    this.#words = words;
  }

  /** The next question to ask. If the user has gone past a question in any way, it counts as skipped. */
  next(): Prediction | undefined {
    const { seq, isPlaying } = this.#playhead;
    for (const each of this.#all) {
      if (this.#guesses.has(each)) continue;
      if (seq < each.seq || (seq === each.seq && !isPlaying)) return each;
      this.#guesses.set(each, null);
    }
    return undefined;
  }

  /** The question at which the run waits now. */
  asked(): Prediction | undefined {
    const next = this.next();
    return next?.seq === this.#playhead.seq ? next : undefined;
  }

  /** Takes a guess, or null to skip. Answers false if no question is asked, or if it has no such choice. */
  guess(choice: number | null): boolean {
    const asked = this.asked();
    if (asked === undefined || (choice !== null && choice >= asked.choices.length)) return false;
    this.#guesses.set(asked, choice);
    return true;
  }

  /** Forgets the guesses from the shown moment on. */
  askAgain(): void {
    for (const each of this.#all) if (each.seq >= this.#playhead.seq) this.#guesses.delete(each);
  }

  picture(): PredictionPicture | null {
    const { seq } = this.#playhead;
    const next = this.next();
    const current = this.#all.findLast((each) => each.seq <= seq && seq < (each.until ?? Infinity));
    if (current === undefined) return next === undefined ? null : { kind: "coming" };
    const question = inNames(current.question, this.#words);
    const choices = current.choices.map(({ text, node }) => {
      return { text: inNames(text, this.#words), node };
    });
    if (current === next) return { kind: "asked", question, choices };
    const guess = choices[this.#guesses.get(current) ?? -1]?.text ?? null;
    if (seq < current.shownAt) return { kind: "waiting", question, guess };
    return {
      kind: "shown",
      question,
      guess,
      isRight: this.#guesses.get(current) === current.right,
      answer: choices[current.right]?.text ?? "",
      why: inNames(current.why, this.#words),
    };
  }
}
