import { paperTiming, unreachable } from "../../../raft/index.ts";
import type {
  Episode,
  History,
  Moment,
  MovePurpose,
  PlanGoal,
  PlanNote,
} from "../../../run/history/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";
import { episodeRows, type EpisodeContext, type FormattedEpisode } from "./episode-rows.ts";

/** The headline's sentence about the plan that is under way at a moment, or that the user has just ended; else null. */
export function planText(history: History, moment: Moment, format: FormatContext): string | null {
  const note = history.planNotes.findLast((each) => each.seq <= moment.seq);
  if (note?.kind === "abandoned") {
    const isNews = moment.time - note.time < (moment.timing ?? paperTiming).heartbeatMillis;
    return isNews ? `${abandonedText(note.goal, format)}.` : null;
  }
  if (note?.kind === "moved") {
    const move = withGoal(note.goal, moveText(note.purpose, note.goal, format), format);
    return `${move} (${note.number} of ${note.count}).`;
  }
  if (note?.kind !== "begun") return null;
  const { count, goal } = note;
  const moves = count === 1 ? "1 move follows." : `${count} moves follow.`;
  return withGoal(goal, count === 0 ? "only time must pass." : moves, format);
}

/**
 * The rows of the episodes up to the moment `seq`, and those of the plans. The row of a move says what the move is
 * for, and takes the place of the rows of its events.
 */
export function rowsWithPlans(
  episodes: readonly Episode[],
  seq: number,
  context: EpisodeContext,
): readonly FormattedEpisode[] {
  const { history, format } = context;
  const first = episodes[0]?.seq ?? 0;
  const notes = history.planNotes.filter((note) => first <= note.seq && note.seq <= seq);
  const moves = new Map(
    notes.flatMap((note) => (note.kind === "moved" ? note.moments : []).map((at) => [at, note])),
  );
  const rows = episodes.flatMap((episode): readonly FormattedEpisode[] => {
    if (episode.kind === "simple" && episode.moments.some((at) => moves.has(at))) {
      const moments = episode.moments.filter((at) => !moves.has(at));
      const [start] = moments;
      if (start === undefined) return [];
      return episodeRows({ ...episode, moments, seq: start, time: history.timeAt(start) }, context);
    }
    // The row of a restart also has the events in which the node catches up, so it stays.
    const goal = episode.kind === "restart" ? moves.get(episode.seq)?.goal : undefined;
    return episodeRows(episode, context).map((row) =>
      goal === undefined ? row : { ...row, text: withGoal(goal, row.text, format) },
    );
  });
  return [...rows, ...notes.flatMap((note) => noteRow(note, format) ?? [])];
}

function noteRow(note: PlanNote, format: FormatContext): FormattedEpisode | undefined {
  const { goal, seq, time } = note;
  const row = { saidAt: seq, time, claims: [], section: "" };
  if (note.kind === "abandoned") {
    const text = abandonedText(goal, format);
    // The notes of a client have the whole negative numbers.
    return { ...row, seq: -seq - 0.5, moments: [], text };
  }
  if (note.kind !== "moved" || note.purpose.kind === "restart") return undefined;
  const { moments, purpose } = note;
  const text = withGoal(goal, moveText(purpose, goal, format), format);
  return { ...row, seq: moments[0] ?? seq, moments, text };
}

function abandonedText(goal: PlanGoal, format: FormatContext): string {
  return `Your action ends the plan to let ${goalText(goal, format)}`;
}

function withGoal(goal: PlanGoal, text: string, format: FormatContext): string {
  return `To let ${goalText(goal, format)}: ${text}`;
}

function goalText({ node, overwrites }: PlanGoal, { nameOf }: FormatContext): string {
  return overwrites ? `${nameOf(node)} overwrite the entry` : `${nameOf(node)} win`;
}

function moveText(purpose: MovePurpose, goal: PlanGoal, { nameOf }: FormatContext): string {
  switch (purpose.kind) {
    case "timeout":
      return "its timer fires first";
    case "timeoutAgain":
      return "its timer is forced to fire again";
    case "heal":
      return "the network is healed";
    case "reconnect":
      return `${nameOf(goal.node)} is reconnected to ${nameOf(purpose.node)}`;
    case "restart":
      return `${nameOf(purpose.node)} restarts`;
    case "crashLeader":
      return `the leader ${nameOf(purpose.node)} crashes`;
    case "dropVote":
      return `a vote that would elect ${nameOf(purpose.node)} is dropped`;
    case "dropEntry":
      return "a message that would bring it the entry is dropped";
    case "dropAppend":
      return `a message that would change the log of ${nameOf(purpose.node)} is dropped`;
    default:
      return unreachable(purpose);
  }
}
