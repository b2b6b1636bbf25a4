import type { LeaderSpan } from "../../../run/history/index.ts";
import { scaleOf, type Scale, type TimeSpan } from "./model.ts";

/** A time with one leader or with none, and its position on the bar. */
export interface LeaderBand extends LeaderSpan, TimeSpan {
  readonly left: number;
  readonly right: number;
}

export interface BarOptions {
  readonly left: number;
  readonly right: number;
  /** The widths that a band needs for its texts, the smallest first. */
  readonly wantedWidths: (span: LeaderSpan) => readonly number[];
}

/** Short bands may take this part of the bar from the long ones. */
const maxWidenedShare = 0.85;

/**
 * Places the leaderships on the bar. A band is as wide as its time is long, but a short one is widened for
 * its name while there is room. Otherwise a new leader would be invisible after ten quiet minutes.
 */
export function leaderBands(
  leaders: readonly LeaderSpan[],
  whole: TimeSpan,
  options: BarOptions,
): readonly LeaderBand[] {
  const spans = spansWithin(leaders, whole);
  const minWidths = grantedWidths(spans, options);
  const lengths = spans.map(({ from, to }) => to - from);
  const perMilli = pixelsPerMilli(lengths, minWidths, options.right - options.left);
  let right = options.left;
  return spans.map((span, at) => {
    const left = right;
    right += Math.max(minWidths[at] ?? 0, (span.to - span.from) * perMilli);
    return { ...span, left, right };
  });
}

/** Time passes evenly within each band. */
export function bandScale(bands: readonly LeaderBand[]): Scale {
  const within = (band = bands[0]) =>
    scaleOf(band ?? { from: 0, to: 0 }, band?.left ?? 0, band?.right ?? 0);
  return {
    at: (time) => within(bands.findLast(({ from }) => from <= time)).at(time),
    timeAt: (x) => within(bands.findLast(({ left }) => left <= x)).timeAt(x),
  };
}

function spansWithin(
  leaders: readonly LeaderSpan[],
  whole: TimeSpan,
): readonly (LeaderSpan & TimeSpan)[] {
  const first = leaders.findLast(({ from }) => from < whole.from) ?? {
    seq: 0,
    leader: null,
    term: 0,
  };
  const later = leaders.filter(({ from }) => from >= whole.from && from <= whole.to);
  const isSameGap = first.leader === null && later[0]?.leader === null;
  const all = [{ ...first, from: whole.from }, ...later.slice(isSameGap ? 1 : 0)];
  // A played log may show no more of a leadership than its first instant, so only empty gaps are left out.
  const lasting = all.filter(
    ({ from, leader }, at) => leader !== null || from !== all[at + 1]?.from,
  );
  return lasting.map((span, at) => ({ ...span, to: lasting[at + 1]?.from ?? whole.to }));
}

/** Gives each band its least wanted width, then its next one, and so on. The newest bands come first. */
function grantedWidths(
  spans: readonly LeaderSpan[],
  { left, right, wantedWidths }: BarOptions,
): readonly number[] {
  const granted = spans.map(() => 0);
  const wishes = spans
    .flatMap((span, at) => wantedWidths(span).map((width, round) => ({ at, width, round })))
    .toSorted((one, other) => one.round - other.round || other.at - one.at);
  let spare = (right - left) * maxWidenedShare;
  for (const { at, width } of wishes) {
    spare -= width - (granted[at] ?? 0);
    if (spare < 0) break;
    granted[at] = width;
  }
  return granted;
}

/** The scale at which the bands fill the bar, if those that are too short get their least widths. */
function pixelsPerMilli(
  lengths: readonly number[],
  minWidths: readonly number[],
  width: number,
): number {
  const bands = lengths
    .map((length, at) => ({ length, minWidth: minWidths[at] ?? 0 }))
    .filter(({ minWidth }) => minWidth > 0)
    .toSorted((one, other) => one.length / one.minWidth - other.length / other.minWidth);
  let [pixels, millis] = [width, lengths.reduce((sum, length) => sum + length, 0)];
  for (const { length, minWidth } of bands) {
    if (length * pixels >= minWidth * millis) break;
    pixels -= minWidth;
    millis -= length;
  }
  return pixels / millis;
}
