import type { History } from "../../../../run/history/index.ts";
import type { Beat } from "../../../../run/index.ts";
import type { BeatPicture, ReaderGuess } from "../../../panel/index.ts";
import { replaceIdsWithNames, type FormatContext } from "../../../wording/sentences/index.ts";
import type { Playhead } from "../playhead.ts";
import { SketchBuilder } from "./sketch-builder.ts";

/** A link keeps the time to a tenth of a millisecond, and must still open at its beat. */
const sameTimeMillis = 0.11;

export interface BeatPlayerOptions {
  readonly all: readonly Beat[];
  readonly history: History;
  readonly playhead: Playhead;
  readonly format: FormatContext;
}

/**
 * The player of a lesson or of a part of the tour: it goes from beat to beat, and takes the reader's guesses.
 * It follows the playhead, so the reader may also travel on the timeline.
 */
export class BeatPlayer {
  readonly #beats: readonly Beat[];
  readonly #history: History;
  readonly #playhead: Playhead;
  readonly #format: FormatContext;
  /** The index of the reader's newest choice, by the index of its question. */
  readonly #guesses = new Map<number, number>();
  /** The reader has gone past the questions before this beat, so their future may be shown. */
  #passed = 0;
  /** Tells beats at the same moment apart. */
  #currentIndex = -1;
  #sketches: SketchBuilder | undefined;

  constructor({ all, history, playhead, format }: BeatPlayerOptions) {
    this.#beats = all;
    this.#history = history;
    this.#playhead = playhead;
    this.#format = format;
  }

  /** The index of the last beat that the run has reached; -1 before the first. */
  get at(): number {
    const last = this.#beats[this.#currentIndex];
    if (last === undefined || this.#comparePlayheadTo(last) !== 0) {
      const here = this.#beats.findIndex((beat) => this.#comparePlayheadTo(beat) === 0);
      this.#currentIndex =
        here === -1 ? this.#beats.findLastIndex((beat) => this.#comparePlayheadTo(beat) > 0) : here;
    }
    return this.#currentIndex;
  }

  /** True while the run stands still at a beat. */
  get isThere(): boolean {
    const beat = this.#beats[this.at];
    return beat !== undefined && !this.#playhead.isPlaying && this.#comparePlayheadTo(beat) === 0;
  }

  get isAsking(): boolean {
    return this.isThere && this.#beats[this.at]?.question !== undefined;
  }

  /** The next question. No view may show what happens after it, unless the reader was there already. */
  get horizon(): Beat | undefined {
    this.#passed = Math.max(this.#passed, this.isThere ? this.at : this.at + 1);
    return this.#beats.find(({ question }, at) => question !== undefined && at >= this.#passed);
  }

  /** The questions on which the reader has made a guess. */
  get guesses(): readonly ReaderGuess[] {
    return this.#beats.flatMap((_, at) => (this.#guesses.has(at) ? this.#guessAt(at) : []));
  }

  /** Jumps to a beat, and hides the future of the later questions again. False if there is no such beat. */
  visit(at: number): boolean {
    const beat = this.#beats[at];
    if (beat === undefined) return false;
    this.#playhead.seek(beat.seq, beat.time);
    this.#currentIndex = this.#passed = at;
    return true;
  }

  /** Hides the future of the coming questions again. If one is asked after the events so far, goes to it. */
  askAgain(): void {
    const { seq } = this.#playhead;
    this.#passed = 0;
    this.visit(this.#beats.findIndex((beat) => beat.question !== undefined && beat.seq === seq));
  }

  /** Plays to the next beat. False if there is none. */
  play(): boolean {
    const { at } = this;
    const [last, next] = [this.#beats[at], this.#beats[at + 1]];
    if (next === undefined) return false;
    const millis = next.time - (last?.time ?? 0);
    const isJump = next.chapter !== undefined || this.#comparePlayheadTo(next) === 0;
    if (isJump || (millis === 0 && next.playMillis !== undefined)) this.visit(at + 1);
    else if (next.playMillis === undefined) this.#playhead.playOrPause(next);
    else this.#playhead.playTo(next, millis / next.playMillis);
    return true;
  }

  /** Plays to the next beat, or jumps there if the run is on its way. */
  next(): void {
    if (this.#playhead.isPlaying) this.visit(this.at + 1);
    else this.play();
  }

  back(): void {
    this.visit(this.isThere ? this.at - 1 : this.at);
  }

  /** Takes a guess, or null to skip. False if no question is asked, or if it has no such choice. */
  guess(choice: number | null): boolean {
    const choices = this.#beats[this.at]?.question?.choices ?? [];
    if (!this.isAsking || (choice ?? 0) >= choices.length) return false;
    if (choice !== null) this.#guesses.set(this.at, choice);
    return true;
  }

  picture(): BeatPicture | null {
    const { at, isThere } = this;
    const beat = this.#beats[at];
    const shown = isThere ? beat : (this.#beats[at + 1] ?? beat);
    if (shown === undefined) return null;
    const { commentary, question, details } = shown;
    const text = isThere ? shown.text : (commentary?.watch ?? beat?.text ?? "");
    return {
      of: "lesson",
      at,
      count: this.#beats.length,
      isThere,
      text: replaceIdsWithNames(text, this.#format),
      paragraphs: isThere ? (commentary?.paragraphs ?? []) : [],
      section: commentary?.section ?? "",
      focus: commentary?.focus ?? null,
      ...(details && { details }),
      choices: (isThere ? (question?.choices ?? []) : []).map(({ text: choice, node }) => {
        return { text: replaceIdsWithNames(choice, this.#format), node };
      }),
      guess: this.#openGuess(),
      chapters: chaptersOf(this.#beats),
      sketch: shown.drawn === undefined ? null : this.#sketch(isThere ? at : at + 1),
      end: null,
    };
  }

  #sketch(beat: number): BeatPicture["sketch"] {
    this.#sketches ??= new SketchBuilder(this.#beats, this.#history);
    const { seq, time } = this.#playhead;
    return this.#sketches.at(Math.min(beat, this.#beats.length - 1), { seq, time }, this.isThere);
  }

  /** The guess from its question up to its answer. The answer is told only at its own beat. */
  #openGuess(): BeatPicture["guess"] {
    const { at, isThere } = this;
    const asked = this.#beats.findLastIndex(({ question }, each) => question && each <= at);
    const answered = this.#beats.findIndex(({ isAnswer }, each) => isAnswer && each > asked);
    if (asked === -1 || this.isAsking || (isThere ? at : at + 1) > answered) return null;
    const guess = this.#guessAt(asked);
    if (at === answered) return guess;
    return guess.chosen === null ? null : { ...guess, answer: null };
  }

  #guessAt(at: number): ReaderGuess {
    const { text = "", question } = this.#beats[at] ?? {};
    const textOf = (choice: number | undefined) => {
      const found = question?.choices[choice ?? -1];
      return found === undefined ? null : replaceIdsWithNames(found.text, this.#format);
    };
    return {
      question: replaceIdsWithNames(text, this.#format),
      chosen: textOf(this.#guesses.get(at)),
      answer: textOf(question?.right),
    };
  }

  /** Positive if the playhead is beyond the beat, negative before it, and 0 at it. */
  #comparePlayheadTo({ seq, time }: Beat): number {
    const here = this.#playhead;
    // After the last event, the time stands still.
    if (here.seq !== seq || seq === this.#history.count) return here.seq - seq;
    const isSame = !here.isPlaying && Math.abs(here.time - time) < sameTimeMillis;
    return isSame ? 0 : here.time - time;
  }
}

export function chaptersOf(beats: readonly Beat[]): BeatPicture["chapters"] {
  return beats.flatMap(({ chapter: title }, first) =>
    title === undefined ? [] : { title, first },
  );
}
