import { logTableDimensions, logTableHeight, type RowSize } from "./log-table/dimensions.ts";
import { maxLabelledNodes } from "./cluster/node-status.ts";
import { maxNodesInLowRing, maxNodesInRing, minRingHeight } from "./ring/ring-layout.ts";
import { timelineDimensions, type TimelineForm } from "./timeline/view/dimensions.ts";
import { breakpoints, legendHeight, minPictureHeight, playerRowHeight } from "./drawing/sizes.ts";

/**
 * Where the bands below the headline and the actions stand. This depends on the size of the panel, the number of
 * nodes, the kind of run and the user's two switches. It never depends on what happens or on what is selected.
 */
export interface PageLayout {
  readonly arrangement: Arrangement;
  readonly hasPicture: boolean;
  readonly hasLogs: boolean;
  readonly hasLegend: boolean;
  readonly rowSize: RowSize;
  /** If the rows need more, they scroll. */
  readonly logsHeight: number;
  /** In a whole window, short logs are magnified up to this factor, so that they can be read from a projector. */
  readonly maxLogsScale?: number;
  /** A `low` story has two rows. Without a story, a selection is shown on a card over the page. */
  readonly story: "none" | "low" | "high";
  readonly storyHeight: number;
  /** False if the story has all the room that it can get. */
  readonly canRaiseStory: boolean;
  /** Undefined if the page has no player. */
  readonly timeline: TimelineForm | undefined;
  /** The timeline stands between the buttons of the player, and not above them. */
  readonly isPlayerInOneRow: boolean;
  /** Only for a page that is too low for the usual picture. */
  readonly lowPicture?: LowPicture | undefined;
}

/** The picture takes the room that is in sight, so that the player does not cover it. */
export interface LowPicture {
  readonly height: number;
  /** The timeline scrolls with the logs, and only the buttons of the player stay in sight. */
  readonly takesTimelineRoom: boolean;
}

export type Arrangement =
  /** Picture, logs and story, one below the other. The story also shows the selection. */
  | "stacked"
  /** The logs and the story stand beside the picture. */
  | "beside"
  /** The same, and the selection has a column of its own. */
  | "columns"
  /** Picture and logs stand above a program's prints and its variables. */
  | "quarters";

export interface PageLayoutOptions {
  readonly width: number;
  /** The height of the whole panel. */
  readonly height: number;
  /** The height of the headline and the actions. */
  readonly headHeight: number;
  /** The height of a button, which is greater on a touch screen. */
  readonly buttonHeight: number;
  readonly nodes: number;
  readonly showsDetails: boolean;
  readonly isStoryRaised: boolean;
  readonly kind: RunKind;
  /** The timeline has the tests of a recording above its bar. */
  readonly hasChapters: boolean;
}

export type RunKind =
  /** Our own Raft. */
  | "ours"
  /** Another program, whose timeline also shows its tests and prints. */
  | "observed"
  /** The user reads the prints and the variables of a program, so both must be in sight. */
  | "debugged"
  /** The log of another program says most about who led when, so the lanes come before the picture. */
  | "log"
  /** A slide has no story. */
  | "slide"
  /** A lesson or a beat shows only what it speaks of. The rest would give away how it ends. */
  | "picture"
  | "logs"
  | "pictureAndLogs"
  | "pictureAndLanes";

/** Below this width the log table is drawn small. */
export const narrowBreakpoint = 520;

/** From the first width on, a low page has its logs beside the picture. From the second width on, every page has. */
const [minBesideWidth, besideWidth] = [580, 1000];
/** From this width on, Details has a column for the selection. */
const columnsWidth = 1280;
/** The height that the picture keeps before the timeline gets lanes. */
const goodPictureHeight = 260;
/** Above the logs, a higher picture has only longer links, so the story gets the rest. */
const maxPictureHeight = 400;
/** With its border. */
const oneRowPlayerHeight = playerRowHeight + 1;
const lowStoryHeight = 50;
const highStory = { min: 136, max: 320 };
/** A story with less room shows only two rows. */
const minHighStoryHeight = highStory.min - 30;
/** The least height of the prints and the variables, and a good one. */
const debugHeight = { min: 130, good: 220 };
/** If the rows scroll, at least this many are in sight. */
const minVisibleRows = 3;
/** From this width on, the logs are magnified by this factor, if the story keeps this height. */
const magnified = { width: 1200, factor: 1.15, storyHeight: 240 };
/** A lesson takes the first factor for which it has the width and the height. */
const lessonScales = {
  alone: [
    { width: 1100, factor: 1.5 },
    { width: 880, factor: 1.25 },
  ],
  beside: [{ width: 1000, factor: 1.2 }],
};

export function computePageLayout(room: PageLayoutOptions): PageLayout {
  const lowered = bandsOf({ ...room, isStoryRaised: false });
  const canRaiseStory = lowered.story === "low";
  return { ...(canRaiseStory ? bandsOf(room) : lowered), canRaiseStory };
}

type Bands = Omit<PageLayout, "canRaiseStory">;
type Body = Omit<Bands, "timeline" | "isPlayerInOneRow">;

function bandsOf(room: PageLayoutOptions): Bands {
  const { kind, showsDetails } = room;
  if (["picture", "logs", "pictureAndLogs", "pictureAndLanes"].includes(kind)) return lesson(room);
  if ((showsDetails || kind === "log") && hasRoomForLanes(room)) return wholePanel(room, "lanes");
  return wholePanel(room, showsDetails || !["ours", "slide"].includes(kind) ? "bar" : "slim");
}

function hasRoomForLanes(room: PageLayoutOptions): boolean {
  const layout = wholePanel({ ...room, isStoryRaised: false }, "lanes");
  const { arrangement, logsHeight, storyHeight, hasPicture } = layout;
  const body = bodyHeight(room, "lanes");
  if (room.kind === "log") return body >= logsHeight;
  if (arrangement === "quarters") return body >= goodPictureHeight + debugHeight.good;
  if (arrangement === "stacked")
    return body - logsHeight - highStory.min >= (hasPicture ? goodPictureHeight : 0);
  return body >= goodPictureHeight && (room.kind === "slide" || storyHeight >= minHighStoryHeight);
}

function wholePanel(room: PageLayoutOptions, timeline: TimelineForm): Bands {
  const { width, nodes, kind, showsDetails } = room;
  const body = bodyHeight(room, timeline);
  const player = { timeline, isPlayerInOneRow: isPlayerInOneRow(room, timeline) };
  const fitsRing = nodes <= maxNodesInRing && (kind !== "log" || body >= minPictureHeight);
  if (
    (showsDetails || kind === "debugged") &&
    kind !== "slide" &&
    width >= columnsWidth &&
    fitsRing
  )
    return { ...beside(room, body), arrangement: "columns", ...player };
  if (kind === "debugged") return { ...quarters(room, body), ...player };
  const storyHeight = kind === "slide" ? 0 : lowStoryHeight;
  const spare = body - storyHeight - logsHeightOf(room, "normal");
  const isLow = spare < Math.max(minPictureHeight, room.height * 0.42);
  const prefersBeside = isLow || kind === "slide" || kind === "log" || showsDetails;
  const isBeside = width >= (prefersBeside ? minBesideWidth : besideWidth);
  if (fitsRing && isBeside) return { ...beside(room, body), ...player };
  // The author of a program needs its rows and its events more than a picture.
  const forPicture = body - highStory.min - tableHeightOf(room, "low");
  const hasPicture =
    fitsRing && (kind === "ours" || kind === "slide" || forPicture >= minPictureHeight);
  const lowPicture = timeline === "slim" ? lowPictureOf(room, body) : undefined;
  return { ...stacked(room, body, hasPicture), ...player, lowPicture };
}

/** Undefined if the usual picture fits, or if none does. The user then scrolls to it. */
function lowPictureOf(room: PageLayoutOptions, body: number): LowPicture | undefined {
  if (body >= minPictureHeight || room.nodes > maxNodesInLowRing) return undefined;
  if (body >= minRingHeight) return { height: body, takesTimelineRoom: false };
  const height = body + timelineDimensions(room, room.width, "slim").height;
  return height >= minRingHeight ? { height, takesTimelineRoom: true } : undefined;
}

/** The picture gets the rest. Before it falls below a third of the panel, the rows get lower, and then scroll. */
function stacked(room: PageLayoutOptions, body: number, hasPicture: boolean): Body {
  const { kind, isStoryRaised } = room;
  const lowered = kind === "slide" ? 0 : lowStoryHeight;
  const bands = { arrangement: "stacked", hasPicture, hasLogs: true } as const;
  if (!hasPicture) {
    const logs = fitLogs(room, body - highStory.min, ["normal", "low"]);
    const storyHeight = Math.max(isStoryRaised ? highStory.min : lowered, body - logs.logsHeight);
    return { ...bands, ...logs, ...storyOf(room, storyHeight) };
  }
  const logs = fitLogs(room, body - lowered - Math.max(minPictureHeight, room.height / 3), [
    "normal",
    "low",
  ]);
  const spare = Math.min(highStory.max, body - logs.logsHeight - maxPictureHeight);
  if (kind !== "slide" && spare >= highStory.min)
    return { ...bands, ...logs, ...storyOf(room, spare) };
  if (!isStoryRaised || kind === "slide") return { ...bands, ...logs, ...storyOf(room, lowered) };
  const half = Math.round((body - logs.logsHeight) / 2);
  const storyHeight = Math.max(highStory.min, Math.min(highStory.max, half));
  const rest = fitLogs(room, body - storyHeight - minPictureHeight, [logs.rowSize, "low"]);
  return {
    ...bands,
    ...(rest.logsHeight < logs.logsHeight ? rest : logs),
    story: "high",
    storyHeight,
  };
}

/** The story gets what the logs leave. In a low page, a raised story takes their room. */
function beside(room: PageLayoutOptions, body: number): Body {
  const { kind, isStoryRaised, showsDetails, nodes } = room;
  // The rows of a large cluster scroll in most pages anyway.
  const isHigh = isStoryRaised || nodes > maxLabelledNodes;
  const needed = kind === "slide" ? 0 : isHigh ? highStory.min : lowStoryHeight;
  const isRoomy =
    body - logsHeightOf(room, "tall") >= (kind === "slide" ? 0 : showsDetails ? 260 : 180);
  const isCrowded = body - logsHeightOf(room, "normal") < (showsDetails ? highStory.min : 0);
  const sizes: readonly RowSize[] = isRoomy ? ["tall"] : isCrowded ? ["low"] : ["normal", "low"];
  const logs = fitLogs(room, body - needed, sizes);
  if (isStoryRaised && kind !== "slide" && logs.logsHeight + needed > body) {
    // A very low page keeps at least one row of the logs, and the least story that is not a low one.
    const { top, row } = logTableDimensions({ rowSize: "low" });
    const rows = Math.max(1, Math.floor((body - minHighStoryHeight - top) / row));
    const logsHeight = Math.min(logs.logsHeight, top + rows * row);
    const story = storyOf(room, Math.max(minHighStoryHeight, body - logsHeight));
    return {
      arrangement: "beside",
      hasPicture: true,
      hasLogs: true,
      ...logs,
      logsHeight,
      ...story,
    };
  }
  const largeHeight = Math.ceil(tableHeightOf(room, "tall") * magnified.factor) + legendHeight;
  const magnifiesLogs =
    kind === "ours" &&
    !showsDetails &&
    room.width >= magnified.width &&
    body - largeHeight >= magnified.storyHeight;
  const logsHeight = magnifiesLogs ? largeHeight : logs.logsHeight;
  const storyHeight = kind === "slide" ? 0 : Math.max(needed, body - logsHeight);
  return {
    arrangement: "beside",
    hasPicture: true,
    hasLogs: true,
    ...logs,
    logsHeight,
    maxLogsScale: magnifiesLogs ? magnified.factor : 1,
    ...storyOf(room, storyHeight),
  };
}

/** The prints and the variables get their room first. */
function quarters(room: PageLayoutOptions, body: number): Body {
  const upper = Math.min(goodPictureHeight, Math.max(body * 0.45, body - 2 * debugHeight.good));
  const logs = fitLogs(room, Math.max(upper, body - debugHeight.good), ["normal", "low"], false);
  const hasPicture =
    room.width >= minBesideWidth && room.nodes <= maxNodesInRing && upper >= minPictureHeight + 20;
  const logsHeight = Math.round(hasPicture ? Math.max(upper, logs.logsHeight) : logs.logsHeight);
  const storyHeight = Math.max(debugHeight.min, body - logsHeight);
  return {
    arrangement: "quarters",
    hasPicture,
    hasLogs: true,
    ...logs,
    logsHeight,
    story: "high",
    storyHeight,
  };
}

function lesson(room: PageLayoutOptions): Bands {
  const { kind, width, nodes } = room;
  const hasPicture = kind !== "logs" && nodes <= maxNodesInRing;
  const hasLogs = kind === "logs" || kind === "pictureAndLogs" || !hasPicture;
  // The lanes are explained as the ring over time, so the ring stays above them.
  const fitsLanes = bodyHeight(room, "lanes") >= minPictureHeight + 20;
  const timeline = kind === "pictureAndLanes" ? (fitsLanes ? "lanes" : "bar") : undefined;
  const body = timeline === undefined ? room.height - room.headHeight : bodyHeight(room, timeline);
  const spare = body - logsHeightOf(room, "tall");
  const isHigh = width < 880 && spare >= (nodes >= 5 ? 340 : 190);
  const isBeside = hasPicture && hasLogs && width >= minBesideWidth && !isHigh;
  const forPicture = hasPicture && !isBeside ? minPictureHeight + 60 : 0;
  const { top, row } = logTableDimensions({ rowSize: "low" });
  // A lesson asks about the brackets below the rows. So if all rows fit, the picture makes room for them.
  const forBrackets = body - forPicture >= top + nodes * row ? tableHeightOf(room, "low") : 0;
  const forLogs = Math.max(body - forPicture, forBrackets);
  const logs = fitLogs(room, forLogs, ["tall", "normal", "low"], false);
  const scales = isBeside ? lessonScales.beside : hasPicture ? [] : lessonScales.alone;
  const scale = scales.find((each) => width >= each.width && logs.logsHeight * each.factor <= body);
  return {
    arrangement: isBeside ? "beside" : "stacked",
    hasPicture,
    hasLogs,
    ...logs,
    maxLogsScale: scale?.factor ?? 1,
    story: "none",
    storyHeight: 0,
    timeline,
    isPlayerInOneRow: false,
  };
}

function storyOf(
  { kind }: PageLayoutOptions,
  storyHeight: number,
): Pick<Bands, "story" | "storyHeight"> {
  if (kind === "slide") return { story: "none", storyHeight: 0 };
  return { story: storyHeight >= minHighStoryHeight ? "high" : "low", storyHeight };
}

/** Takes the first size of rows that fits. If none does, the legend goes, and then a whole number of rows scrolls. */
function fitLogs(
  room: PageLayoutOptions,
  height: number,
  sizes: readonly RowSize[],
  wantsLegend = room.kind !== "slide",
): Pick<Bands, "rowSize" | "logsHeight" | "hasLegend"> {
  const heightOf = (size: RowSize) => tableHeightOf(room, size) + (wantsLegend ? legendHeight : 0);
  const fitting = sizes.find((size) => heightOf(size) <= height);
  if (fitting !== undefined)
    return { rowSize: fitting, logsHeight: heightOf(fitting), hasLegend: wantsLegend };
  const [bare, { top, row }] = [tableHeightOf(room, "low"), logTableDimensions({ rowSize: "low" })];
  const rows = Math.max(minVisibleRows, Math.floor((height - top) / row));
  const isWhole = bare <= height || room.nodes <= minVisibleRows;
  const logsHeight = isWhole ? bare : top + Math.min(rows, room.nodes) * row;
  return { rowSize: "low", logsHeight, hasLegend: false };
}

function logsHeightOf(room: PageLayoutOptions, rowSize: RowSize): number {
  return tableHeightOf(room, rowSize) + legendHeight;
}

function tableHeightOf({ nodes, showsDetails, kind }: PageLayoutOptions, rowSize: RowSize): number {
  const isLesson = kind === "logs" || kind === "pictureAndLogs";
  return logTableHeight(logTableDimensions({ rowSize, showsDetails, isLesson }), nodes);
}

function isPlayerInOneRow({ width }: PageLayoutOptions, timeline: TimelineForm): boolean {
  return timeline === "slim" && width >= breakpoints.oneRow;
}

/** The height between the actions and the player. */
function bodyHeight(room: PageLayoutOptions, form: TimelineForm): number {
  const { height, headHeight, buttonHeight, width, nodes, hasChapters } = room;
  const timeline = timelineDimensions({ nodes, hasChapters }, width, form).height;
  const player = isPlayerInOneRow(room, form) ? oneRowPlayerHeight : timeline + buttonHeight + 5;
  return height - headHeight - player;
}
