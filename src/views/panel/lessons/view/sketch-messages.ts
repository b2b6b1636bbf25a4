import { nothing, svg, type TemplateResult } from "lit";
import { termColour } from "../../../frame/view/index.ts";
import { fonts } from "../../drawing/fonts.ts";
import { lostMessageBar } from "../../drawing/view/shapes.ts";
import { cutToFit, textWidth } from "../../drawing/view/text-size.ts";
import type { SketchMessage } from "../../protocol/beat-picture.ts";
import { messagePosition } from "../../ring/message-position.ts";
import type { Point } from "../../ring/ring-layout.ts";
import { sketchSizes, type partitionLineBetween } from "../sketch-layout.ts";
import { sketchEntryView, sketchEntryWidth } from "./sketch-entry.ts";

export interface SketchMessageContext {
  readonly positions: ReadonlyMap<string, Point>;
  readonly wall: ReturnType<typeof partitionLineBetween>;
  /** The term whose colour stands for this one. */
  readonly colourOf: (term: number) => number;
}

/** A lost heartbeat fades within this time of the cluster. A lost message with a text stays until the next beat. */
const fadeMillis = 4;

/** The messages of the simple picture: a heartbeat and an entry as on the panel, and any other as a pill with its text. */
export function sketchMessagesView(
  messages: readonly SketchMessage[],
  time: number,
  sketch: SketchMessageContext,
) {
  const placed = messages.flatMap((message) => {
    const route = routeOf(message, sketch);
    const position =
      route &&
      messagePosition(message, time, message.text === "" ? fadeMillis : Infinity, route.cutAt);
    return route && position ? [{ message, route, position }] : [];
  });
  // A leader repeats an entry until it is confirmed. The first copy stands for all.
  const keyOf = ({ from, to, text, key }: SketchMessage) =>
    text === "" ? key : `${from} ${to} ${text}`;
  return placed
    .filter(
      ({ message }, at) =>
        placed.findIndex((each) => keyOf(each.message) === keyOf(message)) === at,
    )
    .map(({ message, route, position: { part, isLost, strength } }) => {
      const meets = placed.some(
        ({ message: { from, to } }) => from === message.to && to === message.from,
      );
      const { start, length, along } = route;
      const [ahead, aside] = [part * length, meets ? 20 : 0];
      const x = start.x + along.x * ahead - along.y * aside;
      const y = start.y + along.y * ahead + along.x * aside;
      const colour = message.term === 0 ? "var(--fg)" : termColour(sketch.colourOf(message.term));
      return svg`<g class="sketch-message ${isLost ? "is-lost" : ""}" .style=${`--term: ${colour}`}
        transform=${`translate(${x.toFixed(1)} ${y.toFixed(1)})`} opacity=${strength.toFixed(1)}>
        ${bodyView(message, route, sketch)} ${message.text === "" ? nothing : tipView(route, isLost)}
      </g>`;
    });
}

function bodyView(
  { kind, term }: SketchMessage,
  { text, half }: Route,
  { colourOf }: SketchMessageContext,
): TemplateResult {
  if (text === "") return svg`<circle class="flight-shape" r="7" />`;
  if (kind === "AppendEntries")
    return sketchEntryView({ kind: "uncommitted", term: colourOf(term), command: text }, 2 * half);
  return svg`<g class=${kind === "RequestVote" ? "pill is-request" : "pill"}>
    <rect x=${-half} y="-17" width=${2 * half} height="34" rx="17" /><text y="6.5">${text}</text>
  </g>`;
}

/** An arrowhead ahead of a message, or the bar that has stopped it. */
function tipView({ reach, along }: Route, isLost: boolean): TemplateResult {
  const degrees = Math.round((Math.atan2(along.y, along.x) * 180) / Math.PI);
  const ahead = `translate(${along.x * (reach + 12)} ${along.y * (reach + 12)}) rotate(${degrees})`;
  return isLost
    ? svg`<path class="sketch-loss" d=${lostMessageBar(14)} transform=${ahead} />`
    : svg`<path d="M-5 -7l11 7l-11 7z" transform=${ahead} />`;
}

type Route = NonNullable<ReturnType<typeof routeOf>>;

/** The part of the link on which the message covers neither of its ends, and where a wall stops it. */
function routeOf(message: SketchMessage, { positions, wall }: SketchMessageContext) {
  const [from, to] = [positions.get(message.from), positions.get(message.to)];
  if (from === undefined || to === undefined) return undefined;
  const text = cutToFit(message.text, 100, fonts.sketch);
  const width =
    message.kind === "AppendEntries" ? sketchEntryWidth(text) : textWidth(text, fonts.sketch) + 26;
  const half = text === "" ? 8 : Math.max(24, width / 2);
  const distance = Math.hypot(to.x - from.x, to.y - from.y);
  const along = { x: (to.x - from.x) / distance, y: (to.y - from.y) / distance };
  const reach =
    text === "" ? half : Math.min(half / Math.abs(along.x), 19 / Math.abs(along.y), half);
  const skipped = sketchSizes.radius + reach + (text === "" ? 0 : 14);
  const start = { x: from.x + along.x * skipped, y: from.y + along.y * skipped };
  const length = Math.max(1, distance - 2 * skipped);
  const toWall = wall && (wall.at - start[wall.axis]) / along[wall.axis] - 2 * reach;
  const cutAt =
    message.end?.how === "cut" && toWall !== undefined ? Math.max(0, toWall / length) : null;
  return { text, half, reach, start, length, along, cutAt };
}
