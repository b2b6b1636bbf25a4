import type { Millis } from "../../../raft/index.ts";
import type { RoleSpan } from "../../../run/history/index.ts";
import {
  isRunInProgress,
  type ClockPicture,
  type PanelPicture,
  type TimelinePicture,
} from "../protocol/protocol.ts";

/** A part of the run. */
export interface TimeSpan {
  readonly from: Millis;
  readonly to: Millis;
}

/** The run from its kept beginning to its newest time. */
export function elapsedSpan({ start, end }: TimelinePicture, clock: ClockPicture): TimeSpan {
  return { from: start, to: Math.max(end, clock.end, start + 1) };
}

/**
 * The time that the bar above the lanes shows: the whole run. While the run goes on, this part ends
 * at a round time in the future. So it fills up, and its scale changes only now and then.
 */
export function wholeSpan(
  timeline: TimelinePicture,
  { clock, source }: Pick<PanelPicture, "clock" | "source">,
): TimeSpan {
  const { from, to: end } = elapsedSpan(timeline, clock);
  if (!isRunInProgress(source)) return { from, to: end };
  const length = Math.max(end - from, 5000);
  const step = roundStep(length / 8);
  return { from, to: Math.ceil((from + length * 1.02) / step) * step };
}

/** The part of the run that the lanes show. */
export interface Zoom {
  /** How much time the lanes show. */
  readonly length: Millis;
  readonly to: Millis;
  /** The user has moved the lanes, so they do not follow the shown moment. */
  readonly isHeld: boolean;
  /** The lanes may show the whole run, however long it is. */
  readonly isUnlimited?: true;
}

const maxLength: Millis = 600_000;

/** The shortest time that the lanes can show. A shorter run is shown as a whole. */
export function minZoomMillis({ length }: Pick<Zoom, "length">): Millis {
  return Math.min(100, length);
}

/** At first, the lanes show about twelve heartbeats: enough for an election and what followed it. */
export function initialZoom(heartbeatMillis: Millis): Zoom {
  const length = Math.max(500, Math.min(10_000, heartbeatMillis * 12));
  return { length, to: Number.NEGATIVE_INFINITY, isHeld: false };
}

/** The events of a played log may be hours apart, so its lanes begin with all of it. */
export const wholeRunZoom: Zoom = {
  length: Number.MAX_SAFE_INTEGER,
  to: Number.NEGATIVE_INFINITY,
  isHeld: false,
  isUnlimited: true,
};

function maxZoomMillis({ isUnlimited }: Zoom): Millis {
  return isUnlimited === true ? Number.MAX_SAFE_INTEGER : maxLength;
}

/**
 * The playhead moves freely between the parts `min` and `max` of the lanes. If it leaves them,
 * the lanes move so that it stands at `back`.
 */
const liveReach = { min: 0.3, max: 0.96, back: 0.78 };
const pastReach = { min: 0.04, max: 0.96, back: 0.5 };

/**
 * Moves the lanes if the shown moment would not be visible. They move in leaps and stand still in
 * between. So the messages move on the page, and the past does not. While the run goes on, `whole`
 * has no end. After the run is over, the lanes show nothing beyond its end.
 */
export function zoomFollowingPlayhead(
  zoom: Zoom,
  time: Millis,
  position: ClockPicture["position"],
  whole: TimeSpan,
): Zoom {
  const mayExceed = zoom.isHeld && zoom.isUnlimited !== true;
  const max = mayExceed ? maxLength : Math.min(maxZoomMillis(zoom), whole.to - whole.from);
  const length = Math.max(
    minZoomMillis({ length: whole.to - whole.from }),
    Math.min(zoom.length, max),
  );
  if (zoom.isHeld) return zoom.length === length ? zoom : { ...zoom, length };
  const reach = position === "live" ? liveReach : pastReach;
  const part = (time - (zoom.to - length)) / length;
  const isAtStart = zoom.to - length <= whole.from && part >= 0 && part <= reach.max;
  if (zoom.length === length && (isAtStart || (part >= reach.min && part <= reach.max)))
    return zoom;
  const wanted = Math.min(time + length * (1 - reach.back), whole.to);
  const to = Math.max(whole.from + length, wanted);
  return zoom.length === length && zoom.to === to ? zoom : { ...zoom, length, to };
}

/**
 * Lets the lanes follow the shown moment again, after the user had moved them. This happens when
 * the user goes back to live, or travels to a moment that is not visible.
 */
export function resumeFollowingPlayhead(
  zoom: Zoom,
  before: Pick<ClockPicture, "position" | "time">,
  now: Pick<ClockPicture, "position" | "time">,
): Zoom {
  const isBack = before.position === "past" && now.position === "live";
  const isOutside = now.time < zoom.to - zoom.length || now.time > zoom.to;
  const hasTravelled = now.position === "past" && now.time !== before.time && isOutside;
  return zoom.isHeld && (isBack || hasTravelled) ? { ...zoom, isHeld: false } : zoom;
}

/** Zooms in or out. The time `about` stays at its position. */
export function zoomedBy(zoom: Zoom, factor: number, about: Millis): Zoom {
  const length = Math.max(minZoomMillis(zoom), Math.min(maxZoomMillis(zoom), zoom.length * factor));
  const part = (zoom.to - about) / zoom.length;
  return { ...zoom, length, to: about + part * length };
}

/** Moves the visible part of the timeline to `to`, but not beyond the ends of the run. */
export function pannedTo(zoom: Zoom, to: Millis, whole: TimeSpan): Zoom {
  const max = Math.max(whole.to, whole.from + zoom.length);
  return { ...zoom, to: Math.max(whole.from + zoom.length, Math.min(max, to)), isHeld: true };
}

export function visibleSpan({ length, to }: Zoom): TimeSpan {
  return { from: to - length, to };
}

/** Converts between times and positions on the page. */
export interface Scale {
  readonly at: (time: Millis) => number;
  readonly timeAt: (x: number) => Millis;
}

export function scaleOf({ from, to }: TimeSpan, left: number, right: number): Scale {
  const length = Math.max(to - from, 1e-6);
  const width = Math.max(right - left, 1e-6);
  return {
    at: (time) => left + ((time - from) / length) * width,
    timeAt: (x) => from + ((x - left) / width) * length,
  };
}

/** Long times are written in minutes and hours, so steps of ten seconds or more divide these evenly. */
const longSteps = [10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600].map((each) => each * 1000);

/**
 * A round time that is not shorter than `min`. Up to ten seconds, it is 1, 2 or 5 times a power
 * of ten.
 */
export function roundStep(min: Millis): Millis {
  const hour = 3_600_000;
  if (min > 5000) {
    return longSteps.find((step) => step >= min) ?? Math.ceil(min / hour) * hour;
  }
  const power = 10 ** Math.floor(Math.log10(Math.max(min, 1)));
  const step = [1, 2, 5, 10].find((each) => each * power >= min) ?? 10;
  return step * power;
}

/** The round times to write below the lanes, at least `apart` pixels from each other. */
export function ticksIn({ from, to }: TimeSpan, width: number, apart: number): readonly Millis[] {
  const step = roundStep(((to - from) * apart) / Math.max(width, 1));
  const first = Math.ceil(from / step);
  const count = Math.max(0, Math.min(100, Math.floor(to / step) - first + 1));
  return Array.from({ length: count }, (_, at) => (first + at) * step);
}

/** The part of a role span that lies within the visible time. */
export interface LanePiece extends TimeSpan {
  readonly what: RoleSpan["what"];
  readonly term: number;
  /** The role span begins within the visible time. */
  readonly hasStart: boolean;
  /** The role span begins within the visible time, and the one before it had another term. */
  readonly isNewTerm: boolean;
}

export function lanePieces(
  roleSpans: readonly RoleSpan[],
  { from, to }: TimeSpan,
): readonly LanePiece[] {
  const first = Math.max(
    0,
    roleSpans.findLastIndex((roleSpan) => roleSpan.from <= from),
  );
  const pieces: LanePiece[] = [];
  for (let at = first; at < roleSpans.length; at++) {
    const roleSpan = roleSpans[at];
    if (roleSpan === undefined || roleSpan.from >= to) break;
    const { what, term } = roleSpan;
    const end = roleSpans[at + 1]?.from ?? to;
    pieces.push({
      from: Math.max(from, roleSpan.from),
      to: Math.min(to, end),
      what,
      term,
      hasStart: roleSpan.from > from,
      isNewTerm: roleSpan.from > from && roleSpans[at - 1]?.term !== term,
    });
  }
  return pieces;
}
