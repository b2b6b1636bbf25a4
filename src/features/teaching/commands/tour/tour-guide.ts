import { Run, type RunSource } from "../../../../run/index.ts";
import { paperTourSource, tourSources, tourTakeaways } from "../../tour/index.ts";
import type { Host, Panel } from "../../../../commands/index.ts";
import { Tour, type TourChapter } from "./tour.ts";

/** Shows the guided tour, or the same in the paper's words, on the panel. */
export class TourGuide {
  readonly #panel: Panel;
  readonly #onChapterEnd: (chapter: TourChapter) => void;

  constructor(panel: Panel, onChapterEnd: (chapter: TourChapter) => void) {
    this.#panel = panel;
    this.#onChapterEnd = onChapterEnd;
  }

  /** The tour that the panel shows. */
  get tour(): Tour | undefined {
    return this.tourOf(this.#panel.otherRun);
  }

  /** The tour that has this run, also while the panel shows something else. */
  tourOf(run: Run | undefined): Tour | undefined {
    const guide = this.#panel.guideOf(run);
    return guide instanceof Tour ? guide : undefined;
  }

  /** Makes a new tour, and shows its first beat. */
  async start(host: Host, isPaperLesson = false): Promise<Tour> {
    const sources: readonly RunSource<unknown>[] = isPaperLesson
      ? [paperTourSource(host.has("raftLab.startCluster"))]
      : tourSources();
    const runs = sources.map((source) => new Run(source));
    for (const run of runs) await run.start(new AbortController().signal);
    const end = { points: tourTakeaways(), onChapterEnd: this.#onChapterEnd };
    const tour = new Tour({ runs, panel: this.#panel, ...(!isPaperLesson && { end }) });
    tour.visit(0);
    this.#panel.refresh();
    return tour;
  }

  end(): void {
    if (this.tour !== undefined) this.#panel.showOtherRun(undefined);
  }
}
