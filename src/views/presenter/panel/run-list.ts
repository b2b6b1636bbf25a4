import type { History } from "../../../run/history/index.ts";
import type { RunPicture } from "../../panel/index.ts";
import { DifferenceSearch } from "./run-difference.ts";
import { eventText, type FormatContext } from "../../wording/sentences/index.ts";

/**
 * A run that can be shown: the run of a cluster, or a branch that continues from a moment of
 * another run.
 */
export interface OpenRun {
  /** Different for each run. */
  readonly id: number;
  readonly name: string;
  readonly history: History;
  readonly isOfTour?: true;
  /** The run and the moment from which a branch continues; null if the run is not a branch. */
  readonly origin: { readonly of: OpenRun; readonly seq: number } | null;
}

/** Tells the panel which runs there are, and where each of them first differs from the shown one. */
export class RunList {
  readonly #shown: History;
  readonly #format: FormatContext;
  readonly #searches = new WeakMap<History, DifferenceSearch>();

  constructor(shown: History, format: FormatContext) {
    this.#shown = shown;
    this.#format = format;
  }

  /** Empty if there is no other run. */
  pictures(runs: readonly OpenRun[]): readonly RunPicture[] {
    const shown = runs.find(({ history }) => history === this.#shown);
    if (shown === undefined || runs.length < 2) return [];
    return runs.map((run) => {
      const { id, name, origin, isOfTour } = run;
      const from = origin && {
        id: origin.of.id,
        seq: origin.seq,
        time: origin.of.history.timeAt(origin.seq),
      };
      const difference = this.#difference(shown, run);
      return { id, name, isShown: run === shown, from, difference, ...(isOfTour && { isOfTour }) };
    });
  }

  #difference(shown: OpenRun, other: OpenRun): RunPicture["difference"] {
    if (other === shown) return null;
    let search = this.#searches.get(other.history);
    if (search === undefined) {
      const common = lastCommonSeq(shown, other);
      if (common === undefined) return null;
      search = new DifferenceSearch(this.#shown, other.history, common);
      this.#searches.set(other.history, search);
    }
    const found = search.compareNextBatch();
    if (found === undefined) return null;
    const { here, there } = found;
    return {
      seq: here.seq + 1,
      time: here.time,
      here: eventText(here, this.#format),
      there: eventText(there, this.#format),
    };
  }
}

/** The last moment that two runs have in common; undefined if they have no common past. */
function lastCommonSeq(one: OpenRun, other: OpenRun): number | undefined {
  const reached = ancestryOf(one);
  let common: number | undefined;
  for (const [run, seq] of ancestryOf(other)) {
    const until = reached.get(run);
    if (until !== undefined) common = Math.max(common ?? 0, Math.min(seq, until));
  }
  return common;
}

/** The run itself and all runs that it continues. The number is the last moment that it shares with each. */
function ancestryOf(run: OpenRun): ReadonlyMap<OpenRun, number> {
  let seq = Number.POSITIVE_INFINITY;
  const pasts = new Map([[run, seq]]);
  for (let { origin } = run; origin !== null; { origin } = origin.of) {
    seq = Math.min(seq, origin.seq);
    pasts.set(origin.of, seq);
  }
  return pasts;
}
