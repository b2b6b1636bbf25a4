/** The guided tour and the lesson in the paper's words, as samples for the page of the panel. */
import assert from "node:assert/strict";
import { Tour } from "../../src/features/teaching/commands/tour/tour.ts";
import { Run, type RunSource } from "../../src/run/index.ts";
import {
  paperTourSource,
  tourSources,
  tourTakeaways,
} from "../../src/features/teaching/tour/index.ts";
import type { BeatPicture, PanelUpdate, SourceInfo } from "../../src/views/panel/index.ts";
import { PanelSession, sessionOptionsOf } from "../../src/views/presenter/index.ts";

export interface SampleBeat {
  readonly beat: BeatPicture;
  /** The whole panel at this beat. */
  readonly opened: PanelUpdate;
  /** Goes to this beat, and returns the session that shows it. */
  readonly visit: () => PanelSession;
}

/** All beats, as a reader sees them who guesses wrong, which gives the longer texts. */
export async function sampleTour(
  of: "tour" | "paper",
  fromHost: Partial<SourceInfo> = {},
): Promise<readonly SampleBeat[]> {
  const sources: readonly RunSource<unknown>[] =
    of === "tour" ? tourSources() : [paperTourSource(true)];
  const runs = sources.map((source) => new Run(source));
  for (const run of runs) await run.start(new AbortController().signal);
  const guided = (own: BeatPicture | null) => tour.picture(own);
  const sessions = new Map<Run | undefined, PanelSession>(
    runs.map((run) => {
      const options = sessionOptionsOf(run, true);
      const source = () => ({ ...options.source(), ...fromHost });
      return [run, new PanelSession({ ...options, source, guided })];
    }),
  );
  let shown: Run | undefined;
  const panel = {
    showOtherRun: (run: Run | undefined) => void (shown = run),
    get run() {
      return shown;
    },
    get session() {
      return sessions.get(shown);
    },
  };
  const end = { points: tourTakeaways(), onChapterEnd: () => {} };
  const tour: Tour = new Tour({ runs, panel, ...(of === "tour" && { end }) });
  return Array.from({ length: tour.count }, (_, at) => {
    const visit = () => {
      tour.visit(at);
      return panel.session ?? assert.fail();
    };
    const session = visit();
    session.reset();
    const opened = session.nextUpdate();
    assert(opened?.kind === "opened" && opened.picture.beat !== null);
    const { question } = shown?.description.beats?.[session.beats.at] ?? {};
    session.beats.guess(question?.right === 0 ? 1 : 0);
    return { beat: opened.picture.beat, opened, visit };
  });
}
