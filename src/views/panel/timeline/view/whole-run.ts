import { isGoingOn, type MarkPicture, type Picture } from "../../protocol/protocol.ts";
import { branchMarks, thinned, type PlacedMark } from "../marks.ts";
import { termBands, type TermBand } from "../model.ts";
import { momentTime } from "../../cluster/moment-time.ts";
import { markSign } from "./mark-sign.ts";
import { move, Pool, setText, set, show, svg, termColour } from "../../drawing/view/svg.ts";
import { TimelineChapters } from "./chapters.ts";
import type { RunScene } from "./scene.ts";
import type { TimelineShape } from "./shape.ts";
import { textSize } from "../../drawing/view/text-size.ts";

/** The least distance between two marks, in pixels. */
const markGap = 13;

/**
 * The upper part of the timeline. It shows the whole run: its terms, what happened, and which
 * part of it the lanes show.
 */
export class WholeRun {
  readonly element = svg("g");
  readonly #caption = svg("text", { class: "timeline-caption", "text-anchor": "end" });
  /** The time at which the kept part of the run begins, if earlier events were dropped. */
  readonly #start = svg("text", { class: "timeline-caption mono" });
  readonly #forgotten = svg("title");
  readonly #beginning = svg("g", {}, this.#forgotten, this.#start);
  readonly #track = svg("rect", { class: "timeline-track", rx: 1.5 });
  readonly #bands: Pool<string, BandMark>;
  readonly #marks: Pool<string, MarkSign>;
  readonly #chapters = new TimelineChapters();
  readonly #veil = svg("rect", { class: "timeline-veil" });
  readonly #brush = svg("rect", { class: "timeline-brush", rx: 2 });
  readonly #funnel = svg("path", { class: "timeline-funnel" });
  readonly #playhead = svg("path", { class: "timeline-playhead" });
  readonly #knob = svg("circle", { class: "timeline-knob", r: 4 });
  readonly #ends = [
    svg("text", { class: "timeline-tick mono" }),
    svg("text", { class: "timeline-tick mono", "text-anchor": "end" }),
  ] as const;
  readonly #now = svg("text", { class: "timeline-now mono", "text-anchor": "middle" });
  #endText = "";
  #shown: readonly PlacedMark[] = [];
  #thinnedFrom: Pick<Picture, "runs"> & {
    readonly marks: readonly MarkPicture[];
    readonly key: string;
  } = {
    marks: [],
    runs: [],
    key: "",
  };

  /** `gaps` covers the terms, and lies below the playhead. */
  constructor(gaps: SVGElement) {
    const [bands, marks] = [svg("g"), svg("g")];
    this.#bands = new Pool(bands, () => new BandMark());
    this.#marks = new Pool(marks, () => new MarkSign());
    this.element.append(
      this.#chapters.element,
      this.#caption,
      this.#beginning,
      this.#track,
      bands,
      gaps,
      this.#veil,
      marks,
      this.#funnel,
      this.#brush,
    );
    this.element.append(this.#playhead, this.#knob, ...this.#ends, this.#now);
  }

  /** The marks for which there was room. */
  get marks(): readonly MarkPicture[] {
    return this.#shown.map(({ mark }) => mark);
  }

  markNear(x: number): MarkPicture | undefined {
    return this.#shown.find((placed) => Math.abs(placed.x - x) <= markGap / 2)?.mark;
  }

  draw(scene: RunScene): void {
    const { picture, shape, whole, window, scale, say } = scene;
    const { left, right, band, bandHeight, isNarrow } = shape;
    setText(this.#caption, isNarrow ? "" : say("run"));
    set(this.#caption, { x: left - 8, y: band + 11.5 });
    this.#drawForgotten(scene);
    this.#chapters.draw(scene);
    // While the run is live, the newest term goes beyond its end, where the veil hides it.
    const isLive = picture.clock.position === "live";
    const end = isLive ? whole.to : Math.min(whole.to, picture.timeline.end);
    const all = termBands(picture.timeline.terms, { from: whole.from, to: end });
    // Each test of a recording starts again at term 0, so a term alone is not a unique key.
    const bands = all.map((each) => [`${each.term} ${each.from}`, each] as const);
    set(this.#track, { x: left, y: band, width: right - left, height: bandHeight });
    this.#bands.draw(bands, (mark, each) => mark.draw(each, scene));
    this.#thin(scene);
    const signs = this.#shown.map(
      (placed) => [`${placed.mark.seq} ${placed.mark.kind}`, placed] as const,
    );
    this.#marks.draw(signs, (sign, { mark, x }) => sign.draw(mark, x, scene));
    const [from, to] = [clamp(scale.at(window.from), shape), clamp(scale.at(window.to), shape)];
    set(this.#brush, {
      x: from,
      y: band - 2,
      width: Math.max(to - from, 4),
      height: bandHeight + 4,
    });
    const foot = band + bandHeight + 2;
    set(this.#funnel, {
      d: isNarrow ? "" : `M${from} ${foot}L${left} ${foot + 9}M${to} ${foot}L${right} ${foot + 9}`,
    });
    this.#drawEnds(scene);
  }

  #drawForgotten({ picture, shape, say }: RunScene): void {
    const { start, forgotten } = picture.timeline;
    show(this.#beginning, forgotten > 0);
    if (forgotten === 0) return;
    setText(this.#start, `…${momentTime(picture.source, start, 1000)}`);
    const place = shape.isNarrow
      ? { x: shape.left, y: shape.height - 3, "text-anchor": "start" }
      : { x: shape.left - 8, y: shape.marks, "text-anchor": "end" };
    set(this.#start, place);
    textSize(this.#start, 10);
    setText(this.#forgotten, say("The {0} events before this time are no longer kept.", forgotten));
  }

  /**
   * It takes time to choose from all marks, so this is done only if the marks or their places have
   * changed.
   */
  #thin({ picture, shape, scale, whole, say }: RunScene): void {
    const { left, right } = shape;
    const { runs, timeline } = picture;
    const { marks } = timeline;
    const bookmarks = picture.bookmarks.map(({ time }) => time);
    const key = `${whole.from} ${whole.to} ${left} ${right} ${bookmarks.join(" ")}`;
    const before = this.#thinnedFrom;
    if (marks === before.marks && runs === before.runs && key === before.key) return;
    this.#thinnedFrom = { marks, runs, key };
    const all = [...marks, ...branchMarks(runs, say)];
    this.#shown = thinned(all, scale.at, { left, right, apart: markGap, bookmarks });
  }

  /** Draws what moves with the time. */
  tick({ picture, shape, scale }: RunScene, time: number): void {
    const { band, bandHeight, right, isNarrow } = shape;
    const x = clamp(scale.at(time), shape);
    // If the panel is live, the future is unknown, so the veil hides it. In the past, the veil only
    // makes it paler.
    const isLive = picture.clock.position === "live";
    const end = isLive ? right + 1 : clamp(scale.at(picture.timeline.end), shape);
    set(this.#veil, {
      class: `timeline-veil${isLive ? " is-unknown" : ""}`,
      x,
      y: band - 1,
      width: Math.max(0, end - x),
      height: bandHeight + 2,
    });
    set(this.#playhead, { d: `M0 ${band - (isNarrow ? 15 : 3)}V${band + bandHeight + 3}` });
    move(this.#playhead, x, 0);
    show(this.#knob, isNarrow);
    move(this.#knob, x, band + bandHeight + 4);
    show(this.#now, isNarrow);
    if (!isNarrow) return;
    const text = momentTime(picture.source, time, picture.clock.runs ? 100 : 10);
    setText(this.#now, text);
    // The text stands between the times at both ends. The later one of these is the longer.
    const aside = 24 + (this.#endText.length + text.length / 2) * 6.7;
    set(this.#now, { x: Math.max(aside, Math.min(shape.width - aside, x)), y: shape.height - 3 });
  }

  #drawEnds({ picture, shape, whole }: RunScene): void {
    const [start, end] = this.#ends;
    show(start, shape.isNarrow && picture.timeline.forgotten === 0);
    show(end, shape.isNarrow);
    if (!shape.isNarrow) return;
    const exactness = (whole.to - whole.from) / 10;
    setText(start, momentTime(picture.source, whole.from, exactness));
    set(start, { x: shape.left, y: shape.height - 3 });
    const last = isGoingOn(picture.source) ? whole.to : picture.timeline.end;
    this.#endText = momentTime(picture.source, last, exactness);
    setText(end, this.#endText);
    set(end, { x: shape.right, y: shape.height - 3 });
  }
}

function clamp(x: number, { left, right }: TimelineShape): number {
  return Math.max(left, Math.min(right, x));
}

/** A term on the timeline, with its number. */
class BandMark {
  readonly element = svg("g");
  readonly #box = svg("rect", { class: "timeline-band", rx: 1.5 });
  readonly #text = svg("text", { class: "timeline-term mono" });

  constructor() {
    this.element.append(this.#box, this.#text);
  }

  draw({ term, from, to }: TermBand, { scale, shape, say, picture }: RunScene): void {
    const x = scale.at(from);
    const width = Math.max(0.5, scale.at(to) - x - 1.5);
    this.element.style.setProperty("--term", termColour(term));
    set(this.#box, { x, y: shape.band, width, height: shape.bandHeight });
    const room = scale.at(Math.min(to, picture.timeline.end)) - x;
    const long = say("term {0}", term);
    const text = room > long.length * 6.4 + 10 ? long : `t${term}`;
    setText(this.#text, room > text.length * 6.4 + 8 ? text : "");
    set(this.#text, { x: x + 5, y: shape.band + shape.bandHeight / 2 + 3.8 });
  }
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

  draw(mark: MarkPicture, x: number, { picture, shape }: RunScene): void {
    move(this.element, x, shape.marks - 3);
    if (mark === this.#drawn) return;
    this.#drawn = mark;
    const { className, d } = markSign(mark.kind);
    set(this.element, { class: className });
    set(this.#shape, { d });
    setText(this.#title, `${momentTime(picture.source, mark.time, 1)}: ${mark.text}`);
  }
}
