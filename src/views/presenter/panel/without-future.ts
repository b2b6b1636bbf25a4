import type { Millis } from "../../../raft/index.ts";
import type {
  PanelPicture,
  PanelUpdate,
  PictureChange,
  TimelinePicture,
} from "../../panel/index.ts";

/** The last moment that the panel may know of. */
export interface VisibilityHorizon {
  readonly seq: number;
  readonly time: Millis;
}

/**
 * An update of a run that has ended, as if the run had got only as far as the horizon. The timeline and the
 * list of events would otherwise give away the answer to a question.
 */
export function withoutFuture(update: PanelUpdate, horizon: VisibilityHorizon): PanelUpdate {
  if (update.kind === "changed") return { ...update, change: partsUpTo(update.change, horizon) };
  if (update.kind === "moved") return { ...update, picture: partsUpTo(update.picture, horizon) };
  if (update.kind !== "opened") return update;
  const timeline = timelineUpTo(update.picture.timeline, horizon);
  return { ...update, picture: { ...partsUpTo(update.picture, horizon), timeline } };
}

type Parts = Pick<PictureChange, "clock" | "events" | "findings"> &
  Partial<Pick<PanelPicture, "messages">>;

function partsUpTo<Some extends Parts>(parts: Some, { seq, time }: VisibilityHorizon): Some {
  const { clock, events, findings, messages } = parts;
  return {
    ...parts,
    ...(clock && { clock: { ...clock, end: time } }),
    ...(events && { events: events.filter((line) => line.seq <= seq) }),
    ...(findings && { findings: findings.filter((line) => line.seq <= seq) }),
    ...(messages && { messages: messages.filter(({ sent }) => sent <= time) }),
  };
}

function timelineUpTo(
  timeline: TimelinePicture,
  { seq, time }: VisibilityHorizon,
): TimelinePicture {
  const hasBegun = ({ from }: { readonly from: Millis }) => from <= time;
  const lanes = Object.entries(timeline.lanes).map(
    ([id, lane]) => [id, lane.filter(hasBegun)] as const,
  );
  return {
    ...timeline,
    end: time,
    leaders: timeline.leaders.filter((span) => span.seq <= seq),
    marks: timeline.marks.filter((mark) => mark.seq <= seq),
    lanes: Object.fromEntries(lanes),
  };
}
