import { rootRunOf, toSimulationArgument, type CommandContext } from "../../../commands/index.ts";
import type { Run } from "../../../run/index.ts";
import type { PanelSession } from "../../../views/presenter/index.ts";
import { fingerprint } from "./fingerprint.ts";
import { linkLimits, readLink, serializeLink, type Link } from "./link.ts";
import type { LinkedTours } from "./linked-tours.ts";

/** What a link needs of the other features. */
export interface LinkContext extends CommandContext {
  readonly guide: LinkedTours | undefined;
  /** The name of the lesson that has this run, if the page brings that lesson. */
  readonly lessonOf: (run: Run) => string | undefined;
  readonly isPacked: (run: Run) => boolean;
  /** Shows the run that is packed into the page. Returns false if there is none. */
  readonly showPacked: () => Promise<boolean>;
  /** Shows the student's lab. Returns false if the page has none. */
  readonly showLab: () => Promise<boolean>;
}

export type NoLinkReason = "notInPage" | "tooLarge";

/** The link to the moment that a session shows of its run. */
export function createLink(
  run: Run,
  session: PanelSession,
  context: LinkContext,
): Link | NoLinkReason {
  const { seq, selection } = session;
  const { history } = run;
  const start = watchedStartOf(run, context);
  // The number of a beat says all about the tour's picture.
  if (start?.beat !== undefined) return start;
  const isAtBeat = start?.lesson !== undefined && session.beats.isThere;
  const beat = isAtBeat ? session.beats.at + 1 : undefined;
  if (seq === history.count)
    return createLinkToMoment({ run, at: "end", selection, beat }, context);
  // A tenth of a millisecond moves no message visibly.
  const time = Math.floor(session.time * 10) / 10;
  const at = { seq, time: time > history.timeAt(seq) ? time : 0 };
  return createLinkToMoment({ run, at, selection, beat }, context);
}

interface Wanted {
  readonly run: Run;
  readonly at: NonNullable<Link["at"]>;
  readonly selection: PanelSession["selection"];
  /** Tells the beats of a lesson at the same moment apart. */
  readonly beat?: number | undefined;
  /** The run is cut just before the action with this index. */
  readonly before?: number;
}

export function createLinkToMoment(
  { run, at, selection, beat, before }: Wanted,
  context: LinkContext,
): Link | NoLinkReason {
  const start = createLinkToStart(run, context);
  if (start === undefined) return "notInPage";
  const { history } = run;
  const cluster = context.lab.runs.of(run)?.running?.cluster;
  const all = cluster?.recipe?.actions ?? [];
  const end = all[before ?? all.length] ?? cluster?.readPosition?.();
  const last = history.moment(end?.events ?? history.count);
  const pause = end === undefined || last.view.paused ? [] : [{ ...end, action: pauseAction }];
  const link = { beat, ...start, do: [...all.slice(0, before), ...pause], at };
  const isTooLarge = last.seq >= linkLimits.events || last.inFlight.size > linkLimits.flights;
  if (end !== undefined && isTooLarge) return "tooLarge";
  const check = fingerprint(link, at === "end" ? last : history.moment(at.seq));
  const read = readLink(serializeLink({ ...link, check, select: selection ?? undefined }));
  if (typeof read !== "string") return read;
  // The words of a link cannot hold every name that a node of a packed run may have.
  return read === "tooLarge" ? read : "notInPage";
}

const pauseAction = { kind: "pause" } as const;

/** The link to the start of a run. Undefined if the page cannot make the run again, as for a dropped file. */
export function createLinkToStart(run: Run, context: LinkContext): Link | undefined {
  const shown = context.lab.runs.of(run);
  const options = shown?.running?.cluster.recipe?.options;
  if (shown === undefined || options === undefined) return watchedStartOf(run, context);
  // The cluster of the landing page has no link of its own.
  if (context.panel.guideOf(run) !== undefined) return undefined;
  const { seed, past } = options;
  if (past === undefined) {
    const { size, timing, isUnreliable: lossy, without } = toSimulationArgument(options);
    return {
      seed,
      nodes: size ?? undefined,
      timing: timing ?? undefined,
      lossy,
      without: [...without],
    };
  }
  const start = watchedStartOf(rootRunOf(shown).run, context, past.seq);
  return (
    start && {
      ...start,
      branch: past.seq,
      ...(past.repeatsWrites === true && { unsaved: true }),
      seed,
    }
  );
}

/** With `branch`, the link stays the same when the user goes on in the tour. */
function watchedStartOf(
  run: Run,
  { guide, lessonOf, isPacked }: LinkContext,
  branch?: number,
): Link | undefined {
  const [tour, lesson] = [guide?.tourOf(run), lessonOf(run)];
  if (tour?.isPaperLesson === true)
    return { tour: branch === undefined ? tour.stopIn(run) + 1 : 1 };
  if (tour !== undefined)
    return { beat: (branch === undefined ? tour.stopIn(run) : tour.stopAt(run, branch)) + 1 };
  if (lesson !== undefined) return { lesson };
  return isPacked(run) ? {} : undefined;
}
