import type { Millis } from "../../../raft/index.ts";
import type { PanelUpdate, Picture, PictureChange, TapePicture } from "../../panel/index.ts";

/** The last moment that the panel may know of. */
export interface Horizon {
  readonly seq: number;
  readonly time: Millis;
}

/**
 * An update of a run that has ended, as if the run had got only as far as the horizon. The timeline and the
 * list of events would otherwise give away the answer to a question.
 */
export function withoutFuture(update: PanelUpdate, horizon: Horizon): PanelUpdate {
  if (update.kind === "changed") return { ...update, change: partsUpTo(update.change, horizon) };
  if (update.kind === "moved") return { ...update, picture: partsUpTo(update.picture, horizon) };
  if (update.kind !== "opened") return update;
  const tape = tapeUpTo(update.picture.tape, horizon);
  return { ...update, picture: { ...partsUpTo(update.picture, horizon), tape } };
}

type Parts = Pick<PictureChange, "clock" | "events" | "findings"> &
  Partial<Pick<Picture, "strands">>;

function partsUpTo<Some extends Parts>(parts: Some, { seq, time }: Horizon): Some {
  const { clock, events, findings, strands } = parts;
  return {
    ...parts,
    ...(clock && { clock: { ...clock, end: time } }),
    ...(events && { events: events.filter((line) => line.seq <= seq) }),
    ...(findings && { findings: findings.filter((line) => line.seq <= seq) }),
    ...(strands && { strands: strands.filter(({ sent }) => sent <= time) }),
  };
}

function tapeUpTo(tape: TapePicture, { seq, time }: Horizon): TapePicture {
  const hasBegun = ({ from }: { readonly from: Millis }) => from <= time;
  const lanes = Object.entries(tape.lanes).map(
    ([id, lane]) => [id, lane.filter(hasBegun)] as const,
  );
  return {
    ...tape,
    end: time,
    terms: tape.terms.filter(hasBegun),
    marks: tape.marks.filter((mark) => mark.seq <= seq),
    lanes: Object.fromEntries(lanes),
  };
}
