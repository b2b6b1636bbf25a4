import type { Run } from "../../../../run/index.ts";
import type { BeatPicture, ReaderGuess } from "../../../../views/panel/index.ts";
import { chaptersOf, type BeatPlayer } from "../../../../views/presenter/index.ts";
import type { Guide, Panel } from "../../../../commands/index.ts";

export interface TourChapter {
  /** Counted from 0. */
  readonly at: number;
  readonly count: number;
}

export interface TourOptions {
  readonly runs: readonly Run[];
  readonly panel: Pick<Panel, "showOtherRun" | "run" | "session">;
  /** Missing in the lesson with the paper's words, whose last beat is like the others. */
  readonly end?: {
    /** What the reader now knows. */
    readonly points: readonly string[];
    /** Called each time that the reader goes on from the last beat of a chapter. A jump does not count. */
    readonly onChapterEnd: (chapter: TourChapter) => void;
  };
}

/** Joins the beats of several runs into one tour. Within a run, the player of its session does the work. */
export class Tour implements Guide {
  readonly #options: TourOptions;
  /** Each beat of the tour: its run, and its position among that run's beats. */
  readonly #stops: readonly { readonly run: Run; readonly at: number }[];
  readonly #chapters: BeatPicture["chapters"];
  readonly #players = new Map<Run, BeatPlayer>();

  constructor(options: TourOptions) {
    this.#options = options;
    this.#stops = options.runs.flatMap((run) => beatsOf(run).map((_, at) => ({ run, at })));
    this.#chapters = chaptersOf(options.runs.flatMap(beatsOf));
  }

  get count(): number {
    return this.#stops.length;
  }

  get isPaperLesson(): boolean {
    return this.#options.end === undefined;
  }

  /** The last beat that the reader has reached in this run, counted through the whole tour from 0. */
  stopIn(run: Run | undefined): number {
    const first = this.#stops.findIndex((stop) => stop.run === run);
    return first + Math.max(0, (run && this.#players.get(run)?.at) ?? 0);
  }

  /** The first beat at this moment of the run, or after it. */
  stopAt(run: Run, seq: number): number {
    const at = beatsOf(run).findIndex((beat) => beat.seq >= seq);
    return this.#stops.findIndex((stop) => stop.run === run) + Math.max(0, at);
  }

  visit(stop: number): boolean {
    const { panel } = this.#options;
    const { run, at = 0 } = this.#stops[stop] ?? {};
    if (run === undefined) return false;
    if (panel.run !== run) panel.showOtherRun(run, this);
    const beats = panel.session?.beats;
    if (beats !== undefined) this.#players.set(run, beats);
    return beats?.visit(at) === true;
  }

  next(): void {
    if (!this.leaveRun()) this.#options.panel.session?.nextBeat();
  }

  back(): void {
    const { run, session } = this.#options.panel;
    if (session?.beats.isThere === true) this.visit(this.stopIn(run) - 1);
    else session?.beats.back();
  }

  leaveRun(): boolean {
    const { panel, end } = this.#options;
    const next = this.stopIn(panel.run) + 1;
    const isEnd = end !== undefined && next === this.count - 1;
    const chapters = this.#chapters.filter(({ first }) => first < this.count - 1);
    const ended = (isEnd ? chapters.length : chapters.findIndex(({ first }) => first === next)) - 1;
    if (ended >= 0) end?.onChapterEnd({ at: ended, count: chapters.length });
    if (!isEnd && this.#stops[next]?.run === panel.run) return false;
    return this.visit(next) || end !== undefined;
  }

  picture(own: BeatPicture | null): BeatPicture | null {
    if (own === null) return null;
    const { panel, end } = this.#options;
    const [at, { count }] = [this.stopIn(panel.run), this];
    const page = end && at === count - 1 ? { points: end.points, guesses: this.#guesses } : null;
    const of = end === undefined ? "paper" : "tour";
    return { ...own, of, at, count, chapters: this.#chapters, end: page };
  }

  get #guesses(): readonly ReaderGuess[] {
    return this.#options.runs.flatMap((run) => this.#players.get(run)?.guesses ?? []);
  }
}

function beatsOf({ description }: Run) {
  return description.beats ?? [];
}
