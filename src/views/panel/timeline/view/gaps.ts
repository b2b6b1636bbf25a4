import type { UnknownLeaderSpan } from "../../../../trace/index.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import { fonts } from "../../drawing/fonts.ts";
import { firstThatFits } from "../../drawing/view/text-size.ts";
import { ElementPool, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import type { Scale } from "../model.ts";
import type { TimelineLanesContext, TimelineOverviewContext } from "./context.ts";

/** A gap is at least this wide, in pixels, so that a short one can be seen. */
const minWidth = 4;

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  /** Empty for the frame around the lanes, which still show what is known there. */
  readonly labels: readonly string[];
  readonly text: string;
}

/** Marks the times of a played log in which a leadership may be missing, or may have ended. */
export class TimelineGaps {
  readonly element = svg("g");
  readonly #boxes = new ElementPool<number, GapMark>(this.element, () => new GapMark());

  draw(
    { picture, shape, scale }: TimelineOverviewContext,
    lanes: TimelineLanesContext | null,
  ): void {
    const placed = ({ from, to, text }: UnknownLeaderSpan, { at }: Scale) => {
      if (at(to) < shape.left || at(from) > shape.right) return [];
      const x = Math.min(Math.max(shape.left, at(from)), shape.right - minWidth);
      return [{ x, width: Math.max(minWidth, Math.min(shape.right, at(to)) - x), text }];
    };
    const band = { y: shape.band, height: shape.bandHeight, labels: ["unknown", "?"] };
    const frame = { y: shape.lanes - 2, height: shape.lanesEnd - shape.lanes + 2, labels: [] };
    const boxes = (picture.source.logSummary?.gaps ?? []).flatMap((gap): readonly Box[] => [
      ...placed(gap, scale).map((position) => ({ ...position, ...band })),
      ...(lanes === null
        ? []
        : placed(gap, lanes.scale).map((position) => ({ ...position, ...frame }))),
    ]);
    const nameOf = nodeNameLookup(picture);
    const ends = (picture.source.logSummary?.ends ?? []).flatMap(({ node, from, to }) => {
      if (from >= to) return [];
      const text = `${nameOf(node)} may still lead`;
      const labels = [text, `${nameOf(node)}?`, "?"];
      return placed({ from, to, text }, scale).map((position) => ({
        ...position,
        ...band,
        labels,
      }));
    });
    this.#boxes.draw([...ends, ...boxes].entries(), (mark, box) => mark.draw(box));
  }
}

class GapMark {
  readonly #title = svg("title");
  readonly #box = svg("rect", { rx: 4 });
  readonly #label = svg("text", { "text-anchor": "middle" });
  readonly element = svg("g", {}, this.#title, this.#box, this.#label);

  draw({ labels, text, ...position }: Box): void {
    const { x, y, width, height } = position;
    setAttributes(this.#box, {
      ...position,
      class: `timeline-gap${labels.length === 0 ? " is-frame" : ""}`,
    });
    setText(this.#title, text);
    setText(this.#label, firstThatFits(labels, width - 4, fonts.caption) ?? "");
    setAttributes(this.#label, { x: x + width / 2, y: y + height / 2 + 3.8 });
  }
}
