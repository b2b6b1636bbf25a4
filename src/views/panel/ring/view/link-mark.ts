import type { NodeId } from "../../../../raft/index.ts";
import { linkCutFraction } from "../message-position.ts";
import { linkLabel, linkState, type LinkEnds } from "../../cluster/link-status.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import { pointOnLane, type LinkLane } from "../ring-layout.ts";
import { setAttributes, svg } from "../../drawing/view/svg.ts";
import { pathThrough } from "../../drawing/view/shapes.ts";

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

/** A direction that is cut. Its line ends at a red bar. The other direction may still be whole. */
export class CutMark {
  readonly #line = svg("path", { class: "link is-cut" });
  readonly #bar = svg("path", { class: "cut-bar" });
  readonly element = svg("g", {}, this.#line, this.#bar);

  draw(lane: LinkLane): void {
    const { from, along } = lane;
    const stop = pointOnLane(lane, linkCutFraction);
    const aside = (by: number) => ({ x: stop.x - along.y * by, y: stop.y + along.x * by });
    setAttributes(this.#line, { d: pathThrough([from, stop]) });
    setAttributes(this.#bar, { d: pathThrough([aside(-5), aside(9)]) });
  }
}

export interface LinkDrawContext {
  readonly picture: PanelPicture;
  readonly nameOf: (id: NodeId) => string;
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
    const { picture, nameOf } = context;
    setAttributes(this.element, {
      class: `link-area${isSelected ? " is-selected" : ""}`,
      d: `M${from.x} ${from.y}L${to.x} ${to.y}`,
      "data-link": `${ends.from} ${ends.to}`,
      "aria-label": linkLabel(picture, ends, nameOf),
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
