import { move, svg } from "../../drawing/view/svg.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import type { NodeBadge } from "../node-badge.ts";
import { badgeHeight, type Box, type Point } from "../ring-layout.ts";
import { badgeFigure } from "./badge-figure.ts";

/** The badge below one node. Screen readers get the same facts from the node's label and from the logs. */
export class BadgeMark {
  readonly element = svg("g", { class: "node-badge", "aria-hidden": "true" });
  /** The look of a badge also depends on the newest commands of the other nodes. */
  #drawn: { readonly key: string; readonly newest?: unknown } = { key: "" };
  #box: Box | undefined;

  /** `top` is the distance from the middle of the node. Returns whether anything has changed. */
  draw(
    badge: NodeBadge | undefined,
    maxWidth: number,
    top: number,
    picture: PanelPicture,
  ): boolean {
    const key = JSON.stringify([badge, maxWidth, top]);
    const newest = badge && picture.logTable.newest;
    if (key === this.#drawn.key && newest === this.#drawn.newest) return false;
    this.#drawn = { key, newest };
    const figure = badge && badgeFigure(badge, maxWidth, picture);
    this.#box = figure && {
      left: -figure.width / 2,
      top,
      width: figure.width,
      height: badgeHeight,
    };
    this.element.replaceChildren(...(figure?.parts ?? []));
    move(this.element, 0, top);
    return true;
  }

  /** The space that the badge covers if its node stands there. */
  boxAt({ x, y }: Point): Box | undefined {
    return this.#box && { ...this.#box, left: this.#box.left + x, top: this.#box.top + y };
  }
}
