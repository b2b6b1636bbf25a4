import type { NodeId } from "../../../../raft/index.ts";
import type { Translate } from "../../../wording/index.ts";
import { linkCutFraction } from "../message-position.ts";
import { linkLabel, linkState, type LinkEnds } from "../../cluster/link-status.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import { pointOnLane, type Box, type LinkLane, type Point } from "../ring-layout.ts";
import { move, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import { textWidth } from "../../drawing/view/text-size.ts";

/** The jagged line between the sides of a partition, as an SVG path. */
export function partitionTearPath(from: Point, to: Point): string {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const steps = Math.max(2, Math.round(length / 9));
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const corners = Array.from({ length: steps + 1 }, (_, at) => {
    const [ahead, aside] = [(at * length) / steps, at % 2 === 0 ? -2.5 : 2.5];
    const [x, y] = [along.x * ahead - along.y * aside, along.y * ahead + along.x * aside];
    return `${round(from.x + x)} ${round(from.y + y)}`;
  });
  return `M${corners.join("L")}`;
}

/** One direction of a link, or both if they are alike. The line is a wave if messages are late. */
export class LinkLineMark {
  readonly element = svg("path");

  draw(lane: LinkLane, look: string): void {
    setAttributes(this.element, { class: `link ${look}`.trim(), d: lineOf(lane, look) });
  }
}

function lineOf(lane: LinkLane, look: string): string {
  const { from, to, along } = lane;
  if (!look.includes("is-slow")) return `M${from.x} ${from.y}L${to.x} ${to.y}`;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const waves = Math.max(2, Math.round(length / waveLength));
  const half = { x: (to.x - from.x) / waves / 2, y: (to.y - from.y) / waves / 2 };
  const bend = `${round(half.x / 2 - along.y * waveHeight)} ${round(half.y / 2 + along.x * waveHeight)}`;
  const step = `${round(half.x)} ${round(half.y)}`;
  return `M${from.x} ${from.y}q${bend} ${step}${`t${step}`.repeat(waves * 2 - 1)}`;
}

/** The length and the height of the waves on a slow link, in pixels. */
const [waveLength, waveHeight] = [13, 5];

function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/** A direction that is cut, drawn with a gap and a bar. The other direction may still be whole. */
export class CutMark {
  readonly element = svg("g");
  readonly #line = svg("path", { class: "link is-cut" });
  readonly #rest = svg("path", { class: "link is-across" });
  readonly #bar = svg("path", { class: "cut-bar" });
  readonly #name = svg("text", { class: "caption mono" });

  constructor() {
    this.element.append(this.#line, this.#rest, this.#bar, this.#name);
  }

  /** Returns the position of its text. */
  draw(lane: LinkLane, name: string): Box {
    const { from, to, along } = lane;
    const [stop, go] = [
      pointOnLane(lane, linkCutFraction),
      pointOnLane(lane, linkCutFraction + 0.08),
    ];
    setAttributes(this.#line, { d: `M${from.x} ${from.y}L${stop.x} ${stop.y}` });
    setAttributes(this.#rest, { d: `M${go.x} ${go.y}L${to.x} ${to.y}` });
    const bar = { x: stop.x + along.x * 3, y: stop.y + along.y * 3 };
    const side = { x: -along.y, y: along.x };
    setAttributes(this.#bar, {
      d: `M${bar.x - side.x * 4} ${bar.y - side.y * 4}L${bar.x + side.x * 10} ${bar.y + side.y * 10}`,
    });
    setText(this.#name, name);
    const width = textWidth(name, "10.5px mono");
    const left = bar.x + side.x * 14 - (side.x < 0 ? width : 0);
    const base = bar.y + side.y * 14 + 4;
    move(this.#name, left, base);
    return { left, top: base - 11, width, height: 14 };
  }
}

export interface LinkDrawContext {
  readonly picture: PanelPicture;
  readonly nameOf: (id: NodeId) => string;
  readonly t: Translate;
}

/** The area in which the user can click a link. It is wider than the line. */
export class LinkButton {
  readonly element = svg("path", { role: "button", tabindex: -1 });

  draw(
    ends: LinkEnds,
    { from, to }: LinkLane,
    isSelected: boolean,
    context: LinkDrawContext,
  ): void {
    const { picture, nameOf, t } = context;
    setAttributes(this.element, {
      class: `link-area${isSelected ? " is-selected" : ""}`,
      d: `M${from.x} ${from.y}L${to.x} ${to.y}`,
      "data-link": `${ends.from} ${ends.to}`,
      "aria-label": linkLabel(picture, ends, nameOf, t),
      "aria-pressed": String(isSelected),
      "data-vscode-context": JSON.stringify({
        webviewSection: "link",
        ...ends,
        linkState: linkState(picture, ends),
        preventDefaultContextMenuItems: true,
      }),
    });
  }
}
