import {
  BallotMark,
  hatchPatterns,
  initialZoom,
  MessageLayer,
  messageWindow,
  momentTime,
  scaleOf,
  svg,
  termColour,
  timelineHatch,
  TimelineLanes,
  timelineMessagesOf,
  visibleSpan,
  zoomFollowingPlayhead,
  type PanelModel,
  type TimelineDimensions,
  type TimelineLanesContext,
  type TimelineMessage,
  type TimeSpan,
} from "../../panel/view/index.ts";
import { stoppedSource } from "../../panel/index.ts";
import type { PictureRequest } from "../picture-renderer.ts";
import type { PictureContent } from "./picture-content.ts";
import { laneNotes } from "./lane-notes.ts";
import {
  axisBreakMark,
  findQuietSpan,
  scaleWithAxisBreak,
  ticksWithAxisBreak,
} from "./quiet-time.ts";
import { legendRows, type LegendItem } from "./legend-rows.ts";

type Picture = NonNullable<PanelModel["picture"]>;

/**
 * The height of a lane, its height if there are many lanes, and the space for text above the first
 * lane.
 */
const [laneHeight, lowLane, top] = [40, 26, 12];
const maxHighLanes = 9;
/** How many events the description of the picture lists at most. Screen readers read it. */
const maxDescribed = 40;

/** What each node was in a part of the run, and the messages between them. */
export function spaceTimeDiagram(
  picture: Picture,
  width: number,
  span: PictureRequest["span"],
): PictureContent {
  const { start, end } = picture.timeline;
  const { from, to } = span ?? defaultSpan(picture);
  // After the end of the run, there is room for a text about the last event.
  const begin = Math.max(start, from);
  const window = { from: begin, to: Math.min(end + (end - begin) * 0.1, to) };
  const shape = shapeOf(picture, width);
  const { left, right, height } = shape;
  // Draw the run like one that has stopped, so that no message is still on its way.
  const clock = { ...picture.clock, position: "past", time: window.to } as const;
  const hasMessages = areKnown(picture, window);
  const messages = hasMessages ? picture.messages : [];
  const quiet = messages.length === 0 ? null : findQuietSpan(picture, window);
  const scale = quiet ? scaleWithAxisBreak(window, quiet, shape) : scaleOf(window, left, right);
  const ticks = quiet && ticksWithAxisBreak(window, quiet, { scale, shape });
  const { about, logSummary } = picture.source;
  const shown = {
    ...picture,
    source: { ...stoppedSource, about, ...(logSummary && { logSummary }) },
    clock,
    messages,
  };
  const context: TimelineLanesContext = {
    picture: shown,
    shape,
    window,
    scale,
    ...(ticks && { ticks }),
  };
  const lanes = new TimelineLanes();
  lanes.draw(context);
  // A message that is still on its way at the end of the run is cut off there.
  const last = Math.min(right, scale.at(end));
  const clip = svg("rect", { x: left, width: last - left });
  const without = { sign: [], signWidth: 0, signHeight: 18, text: "Messages are not shown." };
  const items = [...(hasMessages ? [] : [without]), ...itemsOf(context, last)];
  const legend = legendRows([items], { top: height, width });
  const element = svg(
    "svg",
    {},
    hatchPatterns(timelineHatch, 2.4),
    svg("defs", {}, svg("clipPath", { id: "timeline-clip" }, clip)),
    lanes.element,
    ...(quiet ? [axisBreakMark(context, quiet)] : []),
    laneNotes(context),
    legend.element,
  );
  return { element, height: height + legend.height, description: describeSpan(picture, window) };
}

/** What happened in this part of the run. Commands and commits are left out, because there are many. */
function describeSpan({ source, timeline }: Picture, { from, to }: TimeSpan): string {
  return timeline.marks
    .filter(
      ({ kind, time }) => kind !== "submit" && kind !== "commit" && time >= from && time <= to,
    )
    .slice(0, maxDescribed)
    .map(({ time, text }) => `${momentTime(source, time, 1)}: ${text}`)
    .join(". ");
}

/**
 * True if the panel has all messages of a part of the run. A picture with only some of them would
 * mislead.
 */
function areKnown({ messages, clock }: Picture, { from, to }: TimeSpan): boolean {
  const { before, after, limit } = messageWindow;
  const isNear = from >= clock.time - before && to <= clock.time + after;
  return isNear && (messages.length < limit || (messages[0]?.sent ?? to) <= from);
}

/** The part of the run that the panel's lanes show at first, around the moment. */
function defaultSpan({ timeline, timing, clock }: Picture): TimeSpan {
  const zoom = initialZoom(timing.heartbeatMillis);
  const whole = { from: timeline.start, to: Number.POSITIVE_INFINITY };
  return visibleSpan(zoomFollowingPlayhead(zoom, clock.time, clock.position, whole));
}

function shapeOf({ nodes }: Picture, width: number): TimelineDimensions {
  const lane = nodes.length > maxHighLanes ? lowLane : laneHeight;
  const lanesEnd = top + nodes.length * lane;
  const height = lanesEnd + 24;
  const unused = { chapters: 0, marks: 0, band: 0, bandHeight: 0 };
  const form = { isNarrow: false, isDense: false, isPaper: true };
  const sides = { left: 64, right: width - 14, width, height, pictureHeight: height };
  return { ...unused, ...form, ...sides, lanes: top, lane, lanesEnd };
}

/** The legend: only the kinds of messages that appear in this part of the run. */
function itemsOf(context: TimelineLanesContext, last: number): readonly LegendItem[] {
  const messages = timelineMessagesOf(context).filter(({ start }) => start.x < last - 1);
  const texts = {
    entries: "entries",
    heartbeat: "heartbeat",
    request: "vote request",
    reply: "reply",
  };
  const found = Object.entries(texts).flatMap(([look, text]) => {
    const message = messages.find((each) => each.look === look && !each.isLost);
    return message === undefined ? [] : [messageItem(message, text)];
  });
  const lost = messages.find(({ isLost }) => isLost);
  const votes = messages.filter(({ flight }) => flight.kind === "RequestVoteReply");
  const granted = votes.find(({ flight }) => flight.success === true);
  const refused = votes.find(({ flight }) => flight.success === false);
  return [
    ...found,
    ...(lost === undefined ? [] : [messageItem(lost, "lost")]),
    ...(granted === undefined ? [] : [ballotItem(granted, "vote")]),
    ...(refused === undefined ? [] : [ballotItem(refused, "vote refused")]),
    ...rulesOf(context),
  ];
}

/** The legend of the lines through all lanes. These lines mark events that concern all nodes. */
function rulesOf({ picture, window }: TimelineLanesContext): readonly LegendItem[] {
  const texts = { cut: "links cut", heal: "links healed", finding: "finding" };
  return Object.entries(texts).flatMap(([rule, text]): readonly LegendItem[] => {
    const isShown = picture.timeline.marks.some(
      ({ kind, time }) => kind === rule && time > window.from && time < window.to,
    );
    if (!isShown) return [];
    const sign = svg("path", { class: `timeline-rule is-${rule}`, d: "M5 1V17" });
    return [{ sign: [sign], signWidth: 10, signHeight: 18, text }];
  });
}

function messageItem(message: TimelineMessage, text: string): LegendItem {
  // The bar of a lost message lies along the lanes, so its line must not.
  const start = message.isLost ? { x: 14, y: 15 } : { x: 0, y: 9 };
  const end = { x: 22, y: message.isLost ? 4 : 9 };
  const layer = new MessageLayer("is-sent");
  layer.draw([{ ...message, start, end }], {});
  return { sign: [layer.element], signWidth: 27, signHeight: 18, text };
}

function ballotItem({ flight }: TimelineMessage, text: string): LegendItem {
  const ballot = new BallotMark();
  ballot.draw(flight.success === true ? "granted" : "refused", 7, 9);
  ballot.element.style.setProperty("--term", termColour(flight.term));
  return { sign: [ballot.element], signWidth: 14, signHeight: 18, text };
}
