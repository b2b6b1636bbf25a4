import { shortened } from "../../../cluster/index.ts";
import { isPlanMove, type History } from "../../../run/history/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { RunPicture } from "../../panel/index.ts";
import { eventLineText, type FormatContext } from "../../wording/sentences/index.ts";
import { isDropOnCutLink } from "./drop-on-cut-link.ts";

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
  readonly isOwnSimulation?: true;
  /** The run and the moment from which a branch continues; null if the run is not a branch. */
  readonly origin: { readonly of: OpenRun; readonly seq: number } | null;
}

/** How many events are read in one go, so that a long run does not block the host. */
const batchSize = 1000;
const maxChangeLength = 60;

/** Tells the panel which runs there are, and what the user has changed in each branch. */
export class RunList {
  readonly #shown: History;
  readonly #format: FormatContext;
  /** For each branch, the first moment that was not read yet, or the change that was found. */
  readonly #changes = new WeakMap<History, number | RunPicture["change"]>();

  constructor(shown: History, format: FormatContext) {
    this.#shown = shown;
    this.#format = format;
  }

  /** Empty if there is no other run. */
  pictures(runs: readonly OpenRun[]): readonly RunPicture[] {
    const shown = runs.find(({ history }) => history === this.#shown);
    if (shown === undefined || runs.length < 2) return [];
    return runs.map((run) => {
      const { id, origin, isOfTour, isOwnSimulation, history } = run;
      const from = origin && {
        id: origin.of.id,
        seq: origin.seq,
        time: origin.of.history.timeAt(origin.seq),
      };
      const name = runLabel(run, runs);
      const change = origin && this.#changeIn(history, origin.seq);
      return {
        id,
        name,
        isShown: run === shown,
        from,
        change,
        ...(isOfTour && { isOfTour }),
        ...(isOwnSimulation && { isOwnSimulation }),
      };
    });
  }

  /** The user's first action in a branch that begins at `start`. */
  #changeIn(history: History, start: number): RunPicture["change"] {
    const from = this.#changes.get(history) ?? start;
    if (typeof from !== "number") return from;
    const first = Math.max(from, history.start.seq);
    const events = history.events(first, first + batchSize);
    const action = firstAction(events);
    const change = action && {
      seq: action.seq + 1,
      time: action.time,
      text: shortened(this.#textOf(action, history), maxChangeLength),
      ...(isPlanMove(action) && { isOfPlan: true as const }),
    };
    // Heal begins with such drops, and its own event may not have arrived yet.
    const mayBeHeal =
      action !== undefined &&
      action.time === events.at(-1)?.time &&
      isDropOnCutLink(action, history);
    if (!mayBeHeal) this.#changes.set(history, change ?? first + events.length);
    return change ?? null;
  }

  #textOf(action: TraceEvent, history: History): string {
    const { nameOf: shownName } = this.#format;
    const nameOf = (id: string) => history.newcomer(id)?.name ?? shownName(id);
    if (action.kind === "started") return `${nameOf(action.node)} restarts`;
    const format = { ...this.#format, nameOf };
    return eventLineText(action, (id) => history.journey(id)?.message, format);
  }
}

/** The name of a run, with a number if others have the same name. */
export function runLabel(run: OpenRun, all: readonly OpenRun[]): string {
  const alike = all.filter(({ name }) => name === run.name);
  return alike.length > 1 ? `${run.name} (${alike.indexOf(run) + 1})` : run.name;
}

/** The messages that Heal drops first are not the user's action. */
function firstAction(events: readonly TraceEvent[]): TraceEvent | undefined {
  const actions = events.filter(isByUser);
  const next = actions.find(({ kind }) => kind !== "dropped");
  const isHeal = ["allHealed", "linkHealed", "partitioned"].includes(next?.kind ?? "");
  return isHeal && next?.time === actions[0]?.time ? next : actions[0];
}

function isByUser(event: TraceEvent): boolean {
  switch (event.kind) {
    case "requested":
    case "readRequested":
    case "timedOut":
    case "crashPlanned":
    case "transferRequested":
    case "membershipRequested":
    case "linkCut":
    case "linkHealed":
    case "partitioned":
    case "allHealed":
    case "disturbed":
    case "delayed":
      return true;
    // A crash in the middle of a write may have been planned before the branch.
    case "crashed":
      return event.action !== null && event.midWrite !== true;
    case "started":
    case "snapshotTaken":
      return event.action !== null;
    case "dropped":
    case "duplicated":
      return event.action !== undefined;
    default:
      return false;
  }
}
