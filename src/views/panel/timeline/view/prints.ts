import { timeText } from "../../../wording/index.ts";
import type { PrintMark, PrintMarks } from "../../protocol/protocol.ts";
import { ElementPool, move, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import type { TimelineLanesContext, TimelineOverviewContext } from "./context.ts";
import { laneY } from "./dimensions.ts";
import type { Send } from "../../drawing/view/view.ts";

/** The sign of a print. Its tip points at the print's time. */
export const printIconPath = "M0 -2.5l2.6 4.5h-5.2z";

/** How far below the middle of its lane a sign stands, and how near the pointer must come, in pixels. */
const [below, reach] = [8, 4];

interface Placed {
  readonly mark: PrintMark;
  readonly x: number;
  readonly y: number;
}

/** The prints on the timeline: below the whole run, and below the lane of each node. */
export class TimelinePrints {
  readonly element = svg("g");
  readonly #inRun = svg("path", { class: "timeline-print" });
  readonly #signs: ElementPool<number, Sign>;
  readonly #send: Send;
  #placed: readonly Placed[] = [];
  #drawn: { readonly marks: PrintMarks | null; readonly key: string } | null = null;
  #asked = "";

  constructor(send: Send) {
    const signs = svg("g");
    this.#send = send;
    this.#signs = new ElementPool(signs, () => new Sign());
    this.element.append(this.#inRun, signs);
  }

  /** The mark in a lane at this point. */
  near(x: number, y: number): PrintMark | undefined {
    return this.#placed
      .filter((each) => Math.abs(each.x - x) <= reach && Math.abs(each.y - y) <= reach)
      .toSorted((one, other) => Math.abs(one.x - x) - Math.abs(other.x - x))[0]?.mark;
  }

  draw(
    { picture, shape, whole, scale, bands, showsAllMarks }: TimelineOverviewContext,
    lanes: TimelineLanesContext | null,
  ): void {
    const { printMarks, nodes } = picture;
    const marks = showsAllMarks ? printMarks : null;
    const key = JSON.stringify([shape, whole, lanes?.window, nodes.length, bands.length]);
    if (marks === this.#drawn?.marks && key === this.#drawn.key) return;
    this.#drawn = { marks, key };
    const top = shape.band + shape.bandHeight + 3;
    const strokes = marks?.times.map((time) => `M${Math.round(scale.at(time))} ${top}h1v3h-1z`);
    setAttributes(this.#inRun, { d: strokes?.join("") ?? "" });
    this.#placed = marks === null || lanes === null || shape.isDense ? [] : placed(marks, lanes);
    this.#signs.draw(
      this.#placed.map((each) => [each.mark.seq, each] as const),
      (sign, each) => sign.draw(each),
    );
    if (marks !== null && lanes !== null) this.#ask(lanes);
  }

  /** The host sends only the marks that the lanes have room for. */
  #ask({ window: { from, to } }: TimelineLanesContext): void {
    if (this.#asked === `${from} ${to}`) return;
    this.#asked = `${from} ${to}`;
    this.#send({ kind: "lookAtLanes", from, to });
  }
}

function placed(
  { inLanes }: PrintMarks,
  { picture, shape, window, scale }: TimelineLanesContext,
): Placed[] {
  return inLanes.flatMap((mark) => {
    const index = picture.nodes.findIndex(({ id }) => id === mark.node);
    if (index === -1 || mark.time < window.from || mark.time > window.to) return [];
    return [{ mark, x: scale.at(mark.time), y: laneY(shape, index) + below }];
  });
}

class Sign {
  readonly element = svg("g", { class: "timeline-print" });
  readonly #title = svg("title");

  constructor() {
    const area = { class: "head-area", x: -reach, y: -reach, width: 2 * reach, height: 2 * reach };
    this.element.append(this.#title, svg("rect", area), svg("path", { d: printIconPath }));
  }

  draw({ mark: { time, text, count }, x, y }: Placed): void {
    move(this.element, x, y);
    const all = count === 1 ? text : `${text} (and ${count - 1} more)`;
    setText(this.#title, `${timeText(time)}: ${all}`);
  }
}
