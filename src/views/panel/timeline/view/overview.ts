import { isRunInProgress, type MarkPicture, type PanelPicture } from "../../protocol/protocol.ts";
import { branchMarks, thinOutMarks, type PlacedMark } from "../marks.ts";
import { momentTime } from "../../cluster/moment-time.ts";
import { markIcon } from "./mark-icon.ts";
import {
  ElementPool,
  move,
  setAttributes,
  setText,
  setVisible,
  svg,
} from "../../drawing/view/svg.ts";
import { BarTimes } from "./bar-times.ts";
import { LeaderBar } from "./leader-bar.ts";
import { TimelineChapters } from "./chapters.ts";
import type { TimelineOverviewContext } from "./context.ts";
import type { TimelineDimensions } from "./dimensions.ts";
import { setTextSize } from "../../drawing/view/text-size.ts";

/** The minimum distance between two marks, in pixels. */
const markGap = 13;

/**
 * The upper part of the timeline. It shows the whole run: who led, what happened, and which
 * part of it the lanes show.
 */
export class TimelineOverview {
  readonly element = svg("g");
  readonly #caption = svg("text", { class: "timeline-caption", "text-anchor": "end" });
  /** The time at which the kept part of the run begins, if earlier events were dropped. */
  readonly #start = svg("text", { class: "timeline-caption mono" });
  readonly #forgotten = svg("title");
  readonly #times = new BarTimes();
  readonly #beginning = svg("g", {}, this.#forgotten, this.#start, this.#times.element);
  readonly #bar = new LeaderBar();
  readonly #marks: ElementPool<string, MarkSign>;
  readonly #chapters = new TimelineChapters();
  readonly #veil = svg("rect", { class: "timeline-veil is-unknown" });
  /** Covers what has not happened yet at the shown moment. */
  readonly #later = svg("rect", { class: "timeline-veil" });
  readonly #brush = svg("rect", { class: "timeline-brush", rx: 2 });
  readonly #funnel = svg("path", { class: "timeline-funnel" });
  readonly #playhead = svg("rect", {
    class: "timeline-playhead is-handle",
    x: -1.5,
    width: 3,
    rx: 1.5,
  });
  #thinned: readonly PlacedMark[] = [];
  #shown: readonly PlacedMark[] = [];
  #thinnedFrom: Pick<PanelPicture, "runs"> & {
    readonly marks: readonly MarkPicture[];
    readonly key: string;
  } = {
    marks: [],
    runs: [],
    key: "",
  };

  /** `gaps` covers the bar, and lies below the playhead. */
  constructor(gaps: SVGElement) {
    const marks = svg("g");
    this.#marks = new ElementPool(marks, () => new MarkSign());
    this.element.append(
      this.#chapters.element,
      this.#caption,
      this.#beginning,
      this.#bar.element,
      gaps,
      this.#later,
      this.#veil,
      marks,
      this.#funnel,
      this.#brush,
    );
    this.element.append(this.#playhead);
  }

  /** The marks for which there is room. The keys lead to all of them, even while Details is off. */
  get marks(): readonly MarkPicture[] {
    return this.#thinned.map(({ mark }) => mark);
  }

  markNear(x: number): MarkPicture | undefined {
    return this.#shown.find((placed) => Math.abs(placed.x - x) <= markGap / 2)?.mark;
  }

  draw(context: TimelineOverviewContext): void {
    const { shape, window, scale, showsAllMarks } = context;
    const { left, right, band, bandHeight, isNarrow } = shape;
    setText(this.#caption, isNarrow ? "" : "leader");
    setAttributes(this.#caption, { x: left - 8, y: band + 13 });
    this.#drawForgotten(context);
    this.#chapters.draw(context);
    this.#bar.draw(context);
    this.#thin(context);
    this.#shown = this.#thinned.filter(
      ({ mark: { kind } }) => showsAllMarks || kind === "finding" || kind === "branch",
    );
    const signs = this.#shown.map(
      (placed) => [`${placed.mark.seq} ${placed.mark.kind}`, placed] as const,
    );
    this.#marks.draw(signs, (sign, { mark, x }) => sign.draw(mark, x, context));
    setVisible(this.#brush, !isNarrow);
    setVisible(this.#funnel, !isNarrow);
    if (isNarrow) return;
    const [from, to] = [clamp(scale.at(window.from), shape), clamp(scale.at(window.to), shape)];
    setAttributes(this.#brush, {
      x: from,
      y: band - 2,
      width: Math.max(to - from, 4),
      height: bandHeight + 4,
    });
    const foot = band + bandHeight + 2;
    setAttributes(this.#funnel, {
      d: `M${from} ${foot}L${left} ${foot + 9}M${to} ${foot}L${right} ${foot + 9}`,
    });
  }

  #drawForgotten({ picture, shape }: TimelineOverviewContext): void {
    const { start, forgotten } = picture.timeline;
    const { isSlim = false, left, marks } = shape;
    setVisible(this.#start, forgotten > 0 && (!shape.isNarrow || isSlim));
    if (forgotten === 0) return;
    setText(this.#start, `…${momentTime(picture.source, start, 1000)}`);
    setAttributes(this.#start, {
      x: isSlim ? left : left - 8,
      y: marks,
      "text-anchor": isSlim ? "start" : "end",
    });
    setTextSize(this.#start, 11);
    setText(this.#forgotten, `The first ${forgotten} events are no longer kept.`);
  }

  /**
   * It takes time to choose from all marks, so this is done only if the marks or their positions have
   * changed.
   */
  #thin({ picture, shape, scale, whole }: TimelineOverviewContext): void {
    const { left, right } = shape;
    const { runs, timeline } = picture;
    const { marks } = timeline;
    const bookmarks = picture.bookmarks.map(({ time }) => time);
    const key = `${whole.from} ${whole.to} ${left} ${right} ${bookmarks.join(" ")}`;
    const before = this.#thinnedFrom;
    if (marks === before.marks && runs === before.runs && key === before.key) return;
    this.#thinnedFrom = { marks, runs, key };
    const all = [...marks, ...branchMarks(runs)];
    this.#thinned = thinOutMarks(all, scale.at, { left, right, apart: markGap, bookmarks });
  }

  /** Draws what moves with the time. */
  tick(context: TimelineOverviewContext, time: number): void {
    const { picture, shape, scale } = context;
    const { band, bandHeight, right, isNarrow } = shape;
    const isLive = picture.clock.position === "live";
    this.#times.draw(context, time);
    // Above the lanes, the bar reaches into the future, which the veil hides.
    const hasFuture = !isNarrow && isRunInProgress(picture.source);
    setVisible(this.#veil, hasFuture);
    // Otherwise the present is the end of the bar.
    const x = isLive && !hasFuture ? right : clamp(scale.at(time), shape);
    const end = isLive ? x : clamp(scale.at(picture.timeline.end), shape);
    setAttributes(this.#veil, {
      x: end,
      y: band - 1,
      width: right + 1 - end,
      height: bandHeight + 2,
    });
    setVisible(this.#later, !isLive);
    if (!isLive)
      setAttributes(this.#later, {
        x,
        y: band - 1,
        width: Math.max(0, end - x) + 1,
        height: bandHeight + 2,
      });
    setAttributes(this.#playhead, { y: band - 3, height: bandHeight + 6 });
    move(this.#playhead, x, 0);
  }
}

function clamp(x: number, { left, right }: TimelineDimensions): number {
  return Math.max(left, Math.min(right, x));
}

/** An event, as a sign above the timeline. */
class MarkSign {
  readonly element = svg("g");
  readonly #area = svg("rect", { class: "head-area", x: -7, y: -8, width: 14, height: 16 });
  readonly #shape = svg("path");
  readonly #title = svg("title");
  #drawn: MarkPicture | null = null;

  constructor() {
    this.element.append(this.#title, this.#area, this.#shape);
  }

  draw(mark: MarkPicture, x: number, { picture, shape }: TimelineOverviewContext): void {
    move(this.element, x, shape.marks - 3);
    if (mark === this.#drawn) return;
    this.#drawn = mark;
    const { className, d } = markIcon(mark.kind);
    setAttributes(this.element, { class: className });
    setAttributes(this.#shape, { d });
    setText(this.#title, `${momentTime(picture.source, mark.time, 1)}: ${mark.text}`);
  }
}
