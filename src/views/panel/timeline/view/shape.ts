import type { Picture } from "../../protocol/protocol.ts";

/** Where the parts of the timeline stand, in pixels. */
export interface TimelineShape {
  readonly isNarrow: boolean;
  readonly left: number;
  readonly right: number;
  readonly width: number;
  readonly height: number;
  /** The height at which the lines above the tests stand. It is used only if the timeline has tests. */
  readonly chapters: number;
  /** The height at which the signs above the terms stand. */
  readonly marks: number;
  readonly band: number;
  readonly bandHeight: number;
  /** Where the lanes begin and end. A narrow page has no lanes and does not use this. */
  readonly lanes: number;
  readonly lane: number;
  readonly lanesEnd: number;
  /** The lanes are so low that there is room only for lines, not for texts or messages. */
  readonly isDense: boolean;
  /** The timeline is drawn for a picture file, which has room for a text about each piece of a lane. */
  readonly isPaper?: boolean;
}

const mostTallLanes = 9;
const chapterHeight = 16;

/** What decides how much room the timeline needs. */
export interface TimelineLoad {
  readonly nodes: number;
  readonly hasChapters?: boolean;
}

export function loadOf({ members, timeline }: Pick<Picture, "members" | "timeline">): TimelineLoad {
  return { nodes: members.length, hasChapters: (timeline.chapters ?? []).length > 0 };
}

export function timelineShape(
  { nodes, hasChapters = false }: TimelineLoad,
  width: number,
  isNarrow: boolean,
): TimelineShape {
  const top = hasChapters ? chapterHeight : 0;
  const isDense = nodes > mostTallLanes;
  const lane = isDense ? Math.max(3, 110 / nodes) : 22;
  const base = { isNarrow, width, isDense, lane, chapters: 3 };
  if (isNarrow) {
    const places = { marks: top + 11, band: top + 20, bandHeight: 16, lanes: 0 };
    const sides = { left: 12, right: width - 12 };
    return { ...base, ...places, ...sides, lanesEnd: top + 40, height: top + 56 };
  }
  const lanes = top + 52;
  const lanesEnd = lanes + nodes * lane;
  return {
    ...base,
    left: 58,
    right: width - 14,
    marks: top + 14,
    band: top + 22,
    bandHeight: 15,
    lanes,
    lanesEnd,
    height: Math.ceil(lanesEnd + 24),
  };
}

/** The middle of a lane. */
export function laneY({ lanes, lane }: TimelineShape, place: number): number {
  return lanes + (place + 0.5) * lane;
}
