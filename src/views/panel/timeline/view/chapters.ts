import type { TestSpan } from "../../../../run/history/index.ts";
import { momentTime } from "../../cluster/moment-time.ts";
import { ElementPool, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import type { TimelineOverviewContext } from "./context.ts";
import { textWidth } from "../../drawing/view/text-size.ts";

const font = "400 10.5px";
/** The width of the chapter's edge before a name, and of the verdict's sign after it. */
const edge = 5;
const signWidth = 12;
/** With less room than this, a name is left out. */
const minName = 24;

/** Shows the tests of a recording above the timeline, each with its name and its verdict. */
export class TimelineChapters {
  readonly element = svg("g", { class: "timeline-chapters" });
  readonly #chapters = new ElementPool<number, ChapterMark>(this.element, () => new ChapterMark());

  draw(context: TimelineOverviewContext): void {
    const { chapters = [], end } = context.picture.timeline;
    const placed = chapters.map((chapter, at) => {
      const to = chapter.end?.time ?? chapters[at + 1]?.from ?? end;
      return [chapter.seq, { chapter, to }] as const;
    });
    this.#chapters.draw(placed, (mark, { chapter, to }) => mark.draw(chapter, to, context));
  }
}

class ChapterMark {
  readonly #title = svg("title");
  readonly #line = svg("path");
  readonly #name = svg("text", { class: "timeline-chapter-name" });
  readonly #sign = svg("text", { class: "timeline-chapter-sign", "text-anchor": "end" });
  readonly element = svg("g", {}, this.#title, this.#line, this.#name, this.#sign);

  draw(
    { name, from, end }: TestSpan,
    to: number,
    { picture, scale, shape }: TimelineOverviewContext,
  ): void {
    const [left, right] = [scale.at(from), Math.max(scale.at(from) + 1, scale.at(to) - 1)];
    const y = shape.chapters;
    const outcome = end?.outcome ?? null;
    setAttributes(this.element, {
      class: `timeline-chapter${outcome === null ? "" : ` is-${outcome}`}`,
    });
    setAttributes(this.#line, { d: `M${left} ${y + 9}V${y}H${right}` });
    const hasSign = outcome !== null && right - left > signWidth + 2;
    setText(this.#sign, hasSign ? (outcome === "passed" ? "✓" : "✗") : "");
    setAttributes(this.#sign, { x: right, y: y + 11 });
    const room = right - left - edge - (hasSign ? signWidth + 2 : 0);
    setText(this.#name, fitting(name, room));
    setAttributes(this.#name, { x: left + edge, y: y + 11 });
    const verdict =
      outcome === null ? name : outcome === "passed" ? `${name}: passed` : `${name}: failed`;
    setText(this.#title, `${momentTime(picture.source, from, 1)}: ${verdict}`);
  }
}

/** Shortens a name until it fits. Its end stays, because it names the part of the lab. */
function fitting(name: string, room: number): string {
  if (room < minName) return "";
  if (textWidth(name, font) <= room) return name;
  let length = name.length - 1;
  while (length > 1 && textWidth(`…${name.slice(-length)}`, font) > room) length--;
  return `…${name.slice(-length)}`;
}
