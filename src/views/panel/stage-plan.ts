import { unreachable } from "../../raft/index.ts";
import { mostSingleRows } from "./log-table/model.ts";
import { logTableHeight, logTableShape, mostFullRows } from "./log-table/shape.ts";
import { mostInRing } from "./ring/ring-layout.ts";

/** Which parts of the page are shown, and where. Every node and its log must be visible. */
export interface StagePlan {
  /** If there is no ring, the rows of the log table show the same. A `column` of all parts scrolls. */
  readonly ring: "beside" | "above" | "alone" | "column" | "none";
  readonly hasLegend: boolean;
  readonly hasTimeline: boolean;
  readonly hasLanes: boolean;
  readonly hasEvents: boolean;
  /** The rows of the log table are as low as their cells allow. */
  readonly isLow: boolean;
  readonly inspector: InspectorPlace;
  /** The height of the ring and the log table, if the plan sets it. If the ring is above the table, that of the ring. */
  readonly pictureHeight?: number;
}

export type InspectorPlace =
  /** A column of its own at the right. */
  | "rail"
  /** In place of the events, below the log table. */
  | "events"
  /** Over the ring. The rows of the log table still show every node. */
  | "ring"
  /** Below the log table of a narrow page, or of one without a ring. */
  | "below"
  /** Beside the events, below the ring and the log table. */
  | "split"
  | "none";

export interface StageRoom {
  readonly width: number;
  /** The height below the toolbar. */
  readonly height: number;
  readonly nodes: number;
  readonly hasSelection: boolean;
  /** Only Details has lanes, and a column for the inspector while nothing is selected. */
  readonly showsDetails: boolean;
  /** A scenario is played. Its ring stays beside its logs, however long the text above them is. */
  readonly isLesson?: boolean;
  /** Back and Next move the run, so a slide or a phone needs no timeline. */
  readonly hasBeats?: boolean;
  /** The user reads the prints and the variables of a program, so both must be in sight. */
  readonly isBugHunt?: boolean;
  /** A log of another program is played. It says most about who led when, so the lanes come before the ring. */
  readonly isLog?: boolean;
  /** The page is in a browser, where a narrow page is a phone's and scrolls. */
  readonly canScroll?: boolean;
  /** The page is a slide, which has only the pictures. */
  readonly isSlide?: boolean;
  /** The part of the panel that a beat explains; null shows all. */
  readonly focus: "ring" | "logTable" | "timeline" | null;
  /** The height of the timeline with a lane for each node, and without these lanes. */
  readonly timeline: { readonly lanes: number; readonly run: number };
}

/** The width of the right column, which holds the inspector. */
export const railWidth = 312;

/**
 * From the first width on, the inspector always has its own column. From the second width on, it
 * has one only while something is selected.
 */
const [widthForRail, leastForRail] = [1280, 720];
/** Below this width the log table is drawn small. */
export const narrowBelow = 520;
/**
 * From the first width on, a ring fits beside the log table. From the second width on, the ring always
 * stands there.
 */
const [leastForBoth, leastForWide] = [580, 880];
/** The heights of the log table's legend and of its scroll bar. */
const [tableLegendHeight, scrollHeight] = [24, 16];
const legendHeight = 56;
/** Beside the log table, a ring may be this much lower, because the rows show what it leaves out. */
const lowerBeside = 20;
/** The height of the prints and the variables if they stand side by side. */
const splitHeight = { least: 130, enough: 190, good: 280 };
/** The height of a flat ring, and of a round one with room for its messages. */
const ringHeight = { low: 190, full: 344 };
const [oneEvent, leastEvents, lowInspector, leastInspector] = [40, 96, 170, 210];

/** Ways to save height, from the best page to the lowest one. */
const savings = [
  { hasTimeline: true, hasLanes: true, isLow: false },
  { hasTimeline: true, hasLanes: true, isLow: true },
  { hasTimeline: true, hasLanes: false, isLow: false },
  { hasTimeline: true, hasLanes: false, isLow: true },
] as const;
const withoutTimeline = { hasTimeline: false, hasLanes: false, isLow: true } as const;
type Saving = Pick<StagePlan, "hasTimeline" | "hasLanes" | "isLow">;

/** The timeline is left out if it would hide a node. A large cluster keeps it, and the log table scrolls. */
function lowest(nodes: number): Saving {
  return nodes <= mostFullRows ? withoutTimeline : savings[3];
}

export function stagePlan(room: StageRoom): StagePlan {
  const { width, nodes, hasSelection, focus } = room;
  if (focus !== null && !hasSelection) return spokenOf(focus, room);
  if (room.isSlide === true) return slide(room);
  if (room.canScroll === true && width < narrowBelow && nodes <= mostFullRows) return column(room);
  if (room.isBugHunt === true && width < widthForRail) return split(room);
  const isWide = width >= leastForWide;
  // In a wide page, the inspector takes the place of the events. A still wider page has a column
  // for it.
  const hasRail = width >= widthForRail || (hasSelection && !isWide && width >= leastForRail);
  const parts: Parts = {
    ...room,
    width: hasRail ? width - railWidth : width,
    inspector: hasRail ? "rail" : hasSelection ? "events" : "none",
  };
  if (nodes > mostInRing) return withoutRing(parts);
  if (room.isLog === true) {
    const withRing = beside(parts);
    return withRing?.hasLanes === true ? withRing : withoutRing(parts);
  }
  if (width < narrowBelow) return narrow(parts) ?? withoutRing(parts);
  const ofLesson = room.isLesson === true && !isWide ? forLesson(parts) : undefined;
  const stacked = isWide || parts.inspector === "events" ? undefined : above(parts);
  return ofLesson ?? stacked ?? beside(parts) ?? narrow(parts) ?? withoutRing(parts);
}

interface Parts extends StageRoom {
  readonly inspector: "rail" | "events" | "none";
}

/** A text above the picture leaves the first screen to a low ring and low rows. Else the ring has its full size. */
function column({ isLesson, hasBeats, isBugHunt, isLog }: StageRoom): StagePlan {
  const isLow = isLesson === true || isBugHunt === true || isLog === true;
  return {
    ring: "column",
    ...(hasBeats === true ? withoutTimeline : savings[isLow ? 3 : 2]),
    hasLegend: false,
    hasEvents: true,
    inspector: "below",
    pictureHeight: isLow ? ringHeight.low : ringHeight.full,
  };
}

/** The ring gets its room before the lanes do, because it is seen from afar. */
function slide(room: StageRoom): StagePlan {
  const parts: Parts = { ...room, inspector: "none" };
  const hasLanes = room.isLog === true || heightWithout(parts, savings[0]) >= ringHeight.full;
  const saving = hasLanes ? savings[0] : savings[2];
  const isBeside = room.width >= leastForBoth && room.nodes <= mostInRing;
  const plan = (isBeside ? beside(parts) : above(parts)) ?? withoutRing(parts);
  const fits =
    plan.ring === "beside" && heightWithout(parts, saving) >= heightOfLogTable(parts, false);
  const bare = { hasLegend: false, hasEvents: false, inspector: "none" } as const;
  if (room.hasBeats !== true) return { ...plan, ...(fits && saving), ...bare };
  const isLow = room.height < heightOfLogTable(parts, false) || plan.ring !== "beside";
  return { ...plan, ...withoutTimeline, isLow, ...bare };
}

/** A beat with a focus shows only the part that it speaks of. */
function spokenOf(focus: NonNullable<StageRoom["focus"]>, parts: StageRoom): StagePlan {
  const nothing = {
    ...withoutTimeline,
    hasLegend: false,
    hasEvents: false,
    inspector: "none",
  } as const;
  switch (focus) {
    case "ring":
      return { ...nothing, ring: "alone" };
    case "logTable": {
      const isLow = parts.height < heightOfLogTable({ ...parts, width: narrowBelow }, false);
      return { ...nothing, ring: "none", isLow };
    }
    case "timeline": {
      // The lanes are explained as the ring over time, so the ring stays above them.
      const hasLanes = parts.height - parts.timeline.lanes >= heightOfRing(1).least;
      return { ...nothing, ring: "alone", hasTimeline: true, hasLanes };
    }
    default:
      return unreachable(focus);
  }
}

/** The height of the log table with all its rows. */
function heightOfLogTable({ nodes, width }: StageRoom, isLow: boolean): number {
  const shape = logTableShape(nodes, { isNarrow: width < narrowBelow, isLow });
  const rows = Math.min(nodes, mostSingleRows);
  const legend = shape.density === "narrow" ? 0 : tableLegendHeight;
  return logTableHeight(shape, rows) + legend + scrollHeight;
}

function heightWithout({ height, timeline }: StageRoom, { hasTimeline, hasLanes }: Saving): number {
  return height - (hasLanes ? timeline.lanes : hasTimeline ? timeline.run : 0);
}

/** The least height of a ring, and the height at which it looks good. */
function heightOfRing(nodes: number): { readonly least: number; readonly good: number } {
  if (nodes === 1) return { least: 150, good: 180 };
  return nodes <= 5 ? { least: 190, good: 250 } : { least: 230, good: 300 };
}

function above(parts: Parts): StagePlan | undefined {
  const { least, good } = heightOfRing(parts.nodes);
  const left = (saving: Saving) =>
    heightWithout(parts, saving) - heightOfLogTable(parts, saving.isLow);
  const saving =
    savings.find((each) => left(each) >= good) ?? savings.find((each) => left(each) >= least);
  if (saving === undefined) return undefined;
  const hasLegend = left(saving) >= good + legendHeight;
  return { ring: "above", ...saving, hasLegend, hasEvents: false, inspector: parts.inspector };
}

/** In a narrow page the ring stays above the log table, even at the cost of the timeline. */
function narrow(parts: Parts): StagePlan | undefined {
  if (parts.nodes > mostFullRows) return undefined;
  const isRead = parts.inspector === "events";
  const least = heightOfRing(parts.nodes).least - lowerBeside;
  const left = (saving: Saving) =>
    heightWithout(parts, saving) - heightOfLogTable(parts, saving.isLow);
  const withTimeline = parts.hasBeats === true ? [] : savings.slice(isRead ? 3 : 2);
  const needed = least + (isRead ? lowInspector : 0);
  const saving = [...withTimeline, withoutTimeline].find((each) => left(each) >= needed);
  if (saving === undefined) return undefined;
  const plan = { ring: "above", ...saving, hasLegend: false, hasEvents: false } as const;
  if (!isRead) return { ...plan, inspector: parts.inspector };
  return { ...plan, inspector: "below", pictureHeight: Math.max(least, 0.4 * left(saving)) };
}

function beside(parts: Parts): StagePlan | undefined {
  const { nodes, width, inspector } = parts;
  if (width < leastForBoth) return undefined;
  const { least, good } = heightOfRing(nodes);
  const isRead = inspector === "events";
  const fits = (saving: Saving, below: number) => {
    const height = heightWithout(parts, saving);
    return height >= Math.max(least - lowerBeside, heightOfLogTable(parts, saving.isLow) + below);
  };
  const roomy = savings.find((each) => fits(each, isRead ? leastInspector : leastEvents));
  // The inspector covers the ring if there is no room for it below the log table.
  const saving = roomy ?? [...savings, lowest(nodes)].find((each) => fits(each, 0));
  if (saving === undefined) return undefined;
  const isOverRing = isRead && roomy === undefined;
  return {
    ring: "beside",
    ...saving,
    hasLegend: heightWithout(parts, saving) >= good + 2 * legendHeight,
    hasEvents: (!isRead || isOverRing) && fits(saving, oneEvent),
    inspector: isOverRing ? "ring" : inspector,
  };
}

/** In a narrow page, a lesson gives its room to the ring and the logs, and not to the lanes and the events. */
function forLesson(parts: Parts): StagePlan | undefined {
  const usual = beside(parts);
  if (usual === undefined || parts.inspector !== "none") return usual;
  const below = heightWithout(parts, savings[2]) - heightOfLogTable(parts, false);
  if (below < 0 || (usual.hasLanes && !usual.isLow)) return usual;
  return { ...usual, ...savings[2], hasEvents: below >= leastEvents };
}

/** The prints and the variables get their room first. What is left goes to the timeline, the ring and the lanes. */
function split(room: StageRoom): StagePlan {
  const { nodes, width } = room;
  const { least, good } = heightOfRing(nodes);
  const tableIn = (part: number, isLow: boolean) =>
    heightOfLogTable({ ...room, width: width * part }, isLow);
  const rest = { hasLegend: false, hasEvents: true, inspector: "split" } as const;
  const [withLanes, withoutLanes] = [savings[1], savings[3]];
  const leastRing = Math.max(least - lowerBeside, tableIn(0.5, true));
  const spare = heightWithout(room, withoutLanes) - splitHeight.enough;
  if (width >= leastForBoth && nodes <= mostFullRows && spare >= leastRing) {
    const goodRing = Math.max(good, leastRing);
    const hasLanes = heightWithout(room, withLanes) >= goodRing + splitHeight.good;
    const pictureHeight = Math.min(goodRing, (leastRing + spare) / 2);
    const isLow = tableIn(0.5, false) > pictureHeight;
    return { ring: "beside", hasTimeline: true, hasLanes, isLow, ...rest, pictureHeight };
  }
  const table = tableIn(1, true);
  const hasTimeline = heightWithout(room, withoutLanes) >= table + splitHeight.least;
  const saving = hasTimeline ? withoutLanes : lowest(nodes);
  const height = heightWithout(room, saving);
  // The rows of a large cluster scroll.
  const pictureHeight = nodes > mostFullRows ? height / 2 : height;
  return { ring: "none", ...saving, ...rest, pictureHeight };
}

/** There is no ring, and the inspector stands below the log table. */
function withoutRing(parts: Parts): StagePlan {
  const { width, inspector } = parts;
  const isLog = parts.isLog === true;
  const isNarrow = width < narrowBelow && !isLog;
  const isRead = inspector === "events" || isNarrow;
  const possible = isNarrow ? savings.filter(({ hasLanes }) => !hasLanes) : savings;
  const fits = (saving: Saving) =>
    heightWithout(parts, saving) - heightOfLogTable(parts, saving.isLow) >=
    (isRead ? leastInspector : isLog ? 0 : leastEvents);
  const hasRows = heightWithout(parts, savings[3]) >= heightOfLogTable(parts, true);
  const saving = possible.find(fits) ?? (hasRows ? savings[3] : lowest(parts.nodes));
  const place = inspector === "rail" ? "rail" : isRead ? "below" : "none";
  return {
    ring: "none",
    ...saving,
    hasLegend: false,
    hasEvents: place !== "below" && !isNarrow,
    inspector: place,
  };
}
