import { nodeNameLookup } from "../../cluster/node-status.ts";
import { shownLeaderIn } from "../../cluster/voting.ts";
import { isRunInProgress, type MarkPicture, type NodePicture } from "../../protocol/protocol.ts";
import { shortNames } from "../../cluster/short-names.ts";
import { positionOnMessageLine, type TimelineMessage } from "../message-paths.ts";
import { lanePieces, type LanePiece } from "../model.ts";
import { roundTicks } from "../ticks.ts";
import { momentTime } from "../../cluster/moment-time.ts";
import { hatchOf } from "../../drawing/view/hatch.ts";
import { cross } from "../../drawing/view/shapes.ts";
import {
  ElementPool,
  move,
  setAttributes,
  setText,
  setVisible,
  svg,
} from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { MessageLayer, timelineMessagesOf } from "./message-layer.ts";
import type { TimelineLanesContext } from "./context.ts";
import { laneY, type TimelineDimensions } from "./dimensions.ts";
import { cutToFit, setTextSize, textWidth } from "../../drawing/view/text-size.ts";

export const timelineHatch = "timeline-hatch-";

/**
 * The lanes. They show the part of the run within the brush: what each node was, and the messages
 * between them.
 */
export class TimelineLanes {
  readonly element = svg("g");
  readonly #lanes: ElementPool<string, Lane>;
  readonly #ticks: ElementPool<number, Tick>;
  readonly #rules: ElementPool<string, Rule>;
  readonly #crossings: ElementPool<number, Crossing>;
  readonly #labels: ElementPool<string, TermLabel>;
  readonly #later = new MessageLayer("is-later");
  readonly #sent = new MessageLayer("is-sent");
  readonly #veil = svg("rect", { class: "timeline-veil" });
  readonly #playhead = svg("path", { class: "timeline-playhead" });
  readonly #plate = svg("rect", { class: "timeline-plate", rx: 2, height: 16 });
  readonly #now = svg("text", { class: "timeline-plate-text mono", "text-anchor": "middle" });
  #flying: readonly TimelineMessage[] = [];

  constructor() {
    const [ticks, lanes, labels, rules, crossings] = [
      svg("g"),
      svg("g"),
      svg("g"),
      svg("g"),
      svg("g"),
    ];
    this.#labels = new ElementPool(labels, () => new TermLabel());
    this.#ticks = new ElementPool(ticks, () => new Tick());
    this.#lanes = new ElementPool(lanes, () => new Lane());
    this.#rules = new ElementPool(rules, () => new Rule());
    this.#crossings = new ElementPool(crossings, () => new Crossing());
    const inside = svg("g", { "clip-path": "url(#timeline-clip)" });
    inside.append(this.#later.element, this.#veil, this.#sent.element);
    const above = svg("g", { "clip-path": "url(#timeline-clip)" });
    above.append(labels);
    this.element.append(ticks, lanes, inside, above, rules, this.#playhead, crossings);
    this.element.append(this.#plate, this.#now);
  }

  draw(context: TimelineLanesContext): void {
    const { picture, shape, window, scale } = context;
    const { left, right } = shape;
    const { times, step } = context.ticks ?? roundTicks(picture.source, window, right - left);
    // The button that returns to live covers the end of the line below, so no time stands there.
    const isPast = picture.clock.position === "past" && isRunInProgress(picture.source);
    const room = isPast ? { ...shape, right: right - 124 } : shape;
    this.#ticks.draw(
      times.map((time) => [time, time] as const),
      (tick, time) =>
        tick.draw(scale.at(time), momentTime(picture.source, time, step === 0 ? 1000 : step), room),
    );
    const leader = shownLeaderIn(picture);
    const nameOf = namesFor(context);
    const lanes = picture.nodes.map((node, position) => [node.id, { node, position }] as const);
    this.#lanes.draw(lanes, (lane, { node, position }) => {
      const isLeader = node.id === leader?.id;
      const isNamed = !shape.isDense || isLeader || position % 5 === 0;
      lane.draw(node, position, isNamed ? nameOf(node.id) : "", isLeader, context);
    });
    this.#drawMessages(context);
    this.#labels.draw(termLabels(context), (label, data) => label.draw(data));
    const rules = picture.timeline.marks.filter(({ kind, time }) => {
      return hasRule(kind) && time > window.from && time < window.to;
    });
    this.#rules.draw(
      rules.slice(-12).map((mark) => [`${mark.seq} ${mark.kind}`, mark] as const),
      (rule, mark) => rule.draw(mark, scale.at(mark.time), shape),
    );
  }

  /** Draws what moves with the time. */
  tick({ picture, shape, scale, window }: TimelineLanesContext, time: number): void {
    const { left, right, lanes, lanesEnd, pictureHeight: height } = shape;
    const isLive = picture.clock.position === "live";
    const x = Math.max(left, Math.min(right, scale.at(time)));
    const end = isLive ? right + 1 : Math.max(x, Math.min(right, scale.at(picture.timeline.end)));
    setAttributes(this.#veil, {
      class: `timeline-veil${isLive ? " is-unknown" : ""}`,
      x,
      y: lanes - 4,
      width: Math.max(0, end - x),
      height: lanesEnd - lanes + 6,
    });
    const isInside = time >= window.from && time <= window.to;
    for (const part of [this.#playhead, this.#plate, this.#now]) setVisible(part, isInside);
    setAttributes(this.#playhead, { d: `M0 ${lanes - 8}V${height - 18}` });
    move(this.#playhead, x, 0);
    const text = momentTime(picture.source, time, picture.clock.runs ? 100 : 1);
    setText(this.#now, text);
    const wide = text.length * 6.6 + 18;
    const middle = Math.max(left + wide / 2 - 6, Math.min(right - wide / 2 + 6, x));
    setAttributes(this.#plate, { x: middle - wide / 2, y: height - 19, width: wide });
    setAttributes(this.#now, { x: middle, y: height - 7 });
    for (const tick of this.#ticks.items()) tick.giveWay(middle, wide / 2);
    const crossing = this.#flying.flatMap((message) => {
      const position = positionOnMessageLine(message, time);
      return position === null ? [] : [[message.flight.id, { message, position }] as const];
    });
    this.#crossings.draw(crossing, (mark, { message, position }) => mark.draw(message, position));
  }

  #drawMessages(context: TimelineLanesContext): void {
    const { picture, shape } = context;
    if (shape.isDense) {
      this.#flying = [];
      return;
    }
    const { time, position } = picture.clock;
    const messages = timelineMessagesOf(context);
    const sent = messages.filter(({ flight }) => flight.sent <= time);
    this.#sent.draw(sent, picture.termColours);
    this.#later.draw(
      position === "past" ? messages.filter(({ flight }) => flight.sent > time) : [],
      picture.termColours,
    );
    this.#flying = messages.filter(({ flight }) => {
      return (flight.end?.time ?? flight.arrival ?? 0) > time - 2000;
    });
  }
}

/**
 * The pieces of a node's lane, up to the end of the run. While the run is live, they go beyond its
 * end, where the veil hides them.
 */
function piecesOf(id: string, { picture, window }: TimelineLanesContext): readonly LanePiece[] {
  const isLive = picture.clock.position === "live";
  const to = isLive ? window.to : Math.min(window.to, picture.timeline.end);
  return lanePieces(picture.timeline.lanes[id] ?? [], { from: window.from, to });
}

function termLabels(context: TimelineLanesContext): readonly (readonly [string, Label])[] {
  const { picture, shape, scale } = context;
  if (shape.isDense || shape.isPaper === true) return [];
  return picture.nodes.flatMap(({ id, logged }, index) => {
    const wide = piecesOf(id, context).filter(
      ({ from, to }) => scale.at(Math.min(to, picture.timeline.end)) - scale.at(from) > 16,
    );
    return wide.flatMap(({ what, term, isNewTerm, from }, at): readonly [string, Label][] => {
      // In a played log, the piece with which a term begins is nearly always too short for its number.
      const isFirst = logged === undefined ? isNewTerm : wide[at - 1]?.term !== term;
      if (!isFirst || term === 0 || what === "down") return [];
      return [[`${id} ${term} ${from}`, { term, x: scale.at(from), y: laneY(shape, index) }]];
    });
  });
}

/**
 * The height of a line if there are many lanes. The leader must stand out, and the other lines must
 * not touch each other.
 */
function denseHeight(what: LanePiece["what"], { lane }: TimelineDimensions): number {
  return what === "follower" ? Math.max(1, Math.min(2.4, lane - 1.6)) : Math.min(4, lane - 0.6);
}

function hasRule(kind: MarkPicture["kind"]): boolean {
  return kind === "cut" || kind === "heal" || kind === "finding";
}

function laneNameSize({ isDense }: TimelineDimensions): number {
  return isDense ? 9.5 : 12;
}

/** The names of the nodes, or their short names if the longest does not fit beside the lanes. */
function namesFor({ picture, shape }: TimelineLanesContext): (id: string) => string {
  const nameOf = nodeNameLookup(picture);
  const [room, font] = [shape.left - 10, `${laneNameSize(shape)}px`];
  const names = picture.members.map((member) => member.name);
  if (names.every((name) => textWidth(name, font) <= room)) return nameOf;
  const short = shortNames(names);
  return (id) => cutToFit(short.get(nameOf(id)) ?? nameOf(id), room, font);
}

/** One node's lane. The form of the line shows the role, and its colour the term. */
class Lane {
  readonly element = svg("g");
  readonly #name = svg("text", { "text-anchor": "end" });
  readonly #pieces: ElementPool<number, Piece>;
  readonly #ends: ElementPool<number, EndMark>;

  constructor() {
    const [pieces, ends] = [svg("g"), svg("g")];
    this.#pieces = new ElementPool(pieces, () => new Piece());
    this.#ends = new ElementPool(ends, () => new EndMark());
    this.element.append(this.#name, pieces, ends);
  }

  draw(
    node: NodePicture,
    index: number,
    name: string,
    isLeader: boolean,
    context: TimelineLanesContext,
  ): void {
    const { shape } = context;
    const y = laneY(shape, index);
    move(this.element, 0, y);
    setAttributes(this.element, {
      class: node.logged?.isHearsay === true ? "is-without-log" : null,
    });
    setText(this.#name, name);
    setAttributes(this.#name, {
      x: shape.left - 8,
      y: 4,
      class: `lane-name${isLeader ? " is-leader" : ""}`,
    });
    setTextSize(this.#name, laneNameSize(shape));
    const pieces = piecesOf(node.id, context);
    this.#pieces.draw(
      pieces.map((piece, at) => [at, piece] as const),
      (mark, piece) => mark.draw(piece, context),
    );
    const { picture, window, scale } = context;
    const ends = (picture.source.logSummary?.ends ?? []).flatMap(({ node: id, term, from, to }) => {
      const [left, right] = [Math.max(from, window.from), Math.min(to, window.to)].map(scale.at);
      if (id !== node.id || left === undefined || right === undefined || right - left < 2)
        return [];
      return { term, x: left, width: right - left - 1 };
    });
    this.#ends.draw([...ends.entries()], (mark, end) => mark.draw(end, shape));
  }
}

/** The end of a leader's bar in a played log. It is hollow, because the leadership ended somewhere in it. */
class EndMark {
  readonly element = svg("rect", { class: "lane-end", rx: 1.5 });

  draw(
    { term, x, width }: Record<"term" | "x" | "width", number>,
    shape: TimelineDimensions,
  ): void {
    const height = shape.isDense ? denseHeight("leader", shape) : barHeight("leader", shape);
    this.element.style.setProperty("--term", termColour(term));
    setAttributes(this.element, { x, width, y: -height / 2, height });
  }
}

function barHeight(what: LanePiece["what"], { isPaper }: TimelineDimensions): number {
  return (what === "leader" || what === "candidate" ? 9 : 4) * (isPaper ? 1.3 : 1);
}

class Piece {
  readonly element = svg("g");
  readonly #line = svg("rect");
  readonly #inner = svg("path", { class: "lane-inner" });
  readonly #down = svg("path", { class: "lane-down" });
  readonly #cross = svg("path", { class: "lane-cross", d: cross(4) });

  constructor() {
    this.element.append(this.#line, this.#inner, this.#down, this.#cross);
  }

  draw(piece: LanePiece, { picture, scale, shape }: TimelineLanesContext): void {
    const { what, term, hasStart } = piece;
    const x = scale.at(piece.from);
    const width = Math.max(0.5, scale.at(piece.to) - x - 1);
    const isDown = what === "down";
    const high = shape.isDense ? denseHeight(what, shape) : barHeight(what, shape);
    this.element.style.setProperty("--term", termColour(term));
    const fill = what === "candidate" ? hatchOf(timelineHatch, term, picture.termColours) : null;
    const box = {
      x,
      y: -high / 2,
      width,
      height: isDown || what === "unknown" ? 0 : high,
      rx: 1.5,
      fill,
    };
    setAttributes(this.#line, {
      class: `lane-piece is-${what}${shape.isDense ? " is-dense" : ""}`,
      ...box,
    });
    const hasInner = what === "leader" && !shape.isDense && width > 5;
    setAttributes(this.#inner, { d: hasInner ? `M${x + 2} 0H${x + width - 2}` : "" });
    setAttributes(this.#down, {
      class: what === "unknown" ? "lane-unknown" : "lane-down",
      d: isDown || what === "unknown" ? `M${x} 0h${width}` : "",
    });
    const hasCross = isDown && hasStart && !shape.isDense;
    setVisible(this.#cross, hasCross);
    if (hasCross) move(this.#cross, x, 0);
  }
}

class Tick {
  readonly element = svg("g");
  readonly #line = svg("path", { class: "timeline-grid" });
  readonly #text = svg("text", { class: "timeline-tick mono", "text-anchor": "middle" });
  #x = 0;
  #half = 0;

  constructor() {
    this.element.append(this.#line, this.#text);
  }

  draw(
    x: number,
    text: string,
    { lanes, lanesEnd, pictureHeight: height, left, right }: TimelineDimensions,
  ): void {
    this.#x = x;
    this.#half = text.length * 3.3;
    move(this.element, x, 0);
    setAttributes(this.#line, { d: `M0 ${lanes - 4}V${lanesEnd + 2}` });
    const isWhole = x - this.#half >= left - 20 && x + this.#half <= right + 12;
    setText(this.#text, isWhole ? text : "");
    setAttributes(this.#text, { y: height - 7 });
  }

  /** Hides the time if the playhead shows its own time there. */
  giveWay(x: number, half: number): void {
    setVisible(this.#text, Math.abs(this.#x - x) > half + this.#half + 4);
  }
}

/**
 * The number of a term, at the place where the term begins in a lane. It stands above the messages
 * that cross there.
 */
class TermLabel {
  readonly element = svg("text", { class: "lane-term mono" });

  draw({ term, x, y }: Label): void {
    setText(this.element, `t${term}`);
    move(this.element, x + 3, y - 6.5);
  }
}

interface Label {
  readonly term: number;
  readonly x: number;
  readonly y: number;
}

/** A line through all lanes, for an event that concerns all nodes. */
class Rule {
  readonly element = svg("g");
  readonly #line = svg("path");
  readonly #title = svg("title");

  constructor() {
    this.element.append(this.#title, this.#line);
  }

  draw({ kind, text }: MarkPicture, x: number, { lanes, lanesEnd }: TimelineDimensions): void {
    move(this.element, x, 0);
    setAttributes(this.#line, {
      d: `M0 ${lanes - 4}V${lanesEnd + 2}`,
      class: `timeline-rule is-${kind}`,
    });
    setText(this.#title, text);
  }
}

/**
 * A message that is on its way at the shown moment. The mark stands where the line of the message
 * crosses the playhead.
 */
class Crossing {
  readonly element = svg("circle", { r: 3.2 });

  draw(
    { flight, look }: TimelineMessage,
    { x, y }: { readonly x: number; readonly y: number },
  ): void {
    setAttributes(this.element, {
      class: `timeline-crossing${look === "reply" ? " is-reply" : ""}`,
    });
    this.element.style.setProperty("--term", termColour(flight.term));
    move(this.element, x, y);
  }
}
