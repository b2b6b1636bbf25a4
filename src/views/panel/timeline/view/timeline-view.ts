import type { PanelModel } from "../../model.ts";
import {
  isRunInProgress,
  traitsOf,
  type ClockPicture,
  type PanelPicture,
} from "../../protocol/protocol.ts";
import { bandScale, leaderBands } from "../leader-bands.ts";
import { momentText } from "../marks.ts";
import {
  elapsedSpan,
  initialZoom,
  resumeFollowingPlayhead,
  scaleOf,
  visibleSpan,
  wholeRunZoom,
  wholeSpan,
  zoomFollowingPlayhead,
  type TimeSpan,
  type Zoom,
} from "../model.ts";
import { hatchPatterns } from "../../drawing/view/hatch.ts";
import { html } from "../../drawing/view/html.ts";
import { setAttributes, setVisible, svg } from "../../drawing/view/svg.ts";
import { TimelineBookmarks } from "./bookmarks.ts";
import { TimelineGaps } from "./gaps.ts";
import { TimelineInputHandler } from "./input-handler.ts";
import { timelineHatch, TimelineLanes } from "./lanes.ts";
import { bandWidths } from "./leader-bar.ts";
import { TimelineLegend } from "./legend.ts";
import { TimelinePrints } from "./prints.ts";
import { TimelineOverview } from "./overview.ts";
import type { TimelineLanesContext, TimelineOverviewContext } from "./context.ts";
import {
  timelineContentSize,
  timelineDimensions,
  type TimelineDimensions,
  type TimelineForm,
} from "./dimensions.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";

/**
 * While time goes on by itself, the whole timeline is drawn at this interval of real time. Only the
 * playhead moves more often.
 */
const redrawMillis = 100;
/** Without lanes and without new events, the bar only grows, and is drawn at this interval. */
const growMillis = 1000;

interface Drawn {
  readonly picture: PanelPicture;
  readonly width: number;
  readonly form: TimelineForm;
  readonly showsDetails: boolean;
  readonly zoom: Zoom;
  readonly at: number;
  readonly run: TimelineOverviewContext;
  readonly lanes: TimelineLanesContext | null;
}

/** Shows what happened when, and lets the user go to that moment. */
export class TimelineView implements View {
  readonly element = html("div", "timeline");
  readonly #svg = svg("svg", { role: "slider", tabindex: 0, class: "timeline-picture" });
  readonly #clip = svg("rect", { y: 0 });
  readonly #gaps = new TimelineGaps();
  readonly #overview = new TimelineOverview(this.#gaps.element);
  readonly #lanes = new TimelineLanes();
  readonly #legend = new TimelineLegend();
  readonly #prints: TimelinePrints;
  readonly #bookmarks: TimelineBookmarks;
  readonly #input: TimelineInputHandler;
  #width = 0;
  #form: TimelineForm = "slim";
  #zoom: Zoom | null = null;
  #shownRun: PanelModel["run"] | undefined;
  #drawn: Drawn | null = null;
  #announced = "";
  #clock: Pick<ClockPicture, "position" | "time"> | null = null;

  constructor({ send }: ViewContext) {
    const clip = svg("clipPath", { id: "timeline-clip" }, this.#clip);
    this.#svg.append(hatchPatterns(timelineHatch, 2.4), svg("defs", {}, clip));
    this.#prints = new TimelinePrints(send);
    this.#svg.append(this.#overview.element, this.#prints.element, this.#lanes.element);
    this.#bookmarks = new TimelineBookmarks({ send });
    this.element.append(this.#svg, this.#bookmarks.element, this.#legend.element);
    this.#input = new TimelineInputHandler(this.#svg, send, {
      context: () => this.#drawn?.run ?? null,
      lanes: () => this.#drawn?.lanes ?? null,
      marks: () => this.#overview.marks,
      markNear: (x) => this.#overview.markNear(x),
      printNear: (x, y) => this.#prints.near(x, y),
      zoom: () => this.#zoom,
      setZoom: (zoom) => {
        this.#zoom = zoom;
        this.#redraw();
      },
      time: () => this.#clock?.time,
      moved: () => this.#redraw(),
    });
  }

  /** The part of the run that the lanes show; null if there is no room for lanes. */
  get lanes(): TimeSpan | null {
    return this.#drawn?.lanes?.window ?? null;
  }

  resize(width: number, form: TimelineForm): void {
    this.#width = width;
    this.#form = form;
  }

  draw(model: PanelModel, time: number): void {
    const { picture } = model;
    if (picture === null || this.#width <= 0) return;
    this.#last = { model, time };
    const shown = this.#input.timeAt(picture) ?? time;
    const whole = wholeSpan(picture.timeline, picture);
    const { isStepped } = traitsOf(picture.source);
    if (model.run !== this.#shownRun && (isStepped || this.#zoom?.isUnlimited === true))
      this.#zoom = null;
    this.#shownRun = model.run;
    const old =
      this.#zoom ?? (isStepped ? wholeRunZoom : initialZoom(picture.timing.heartbeatMillis));
    const clock = { position: picture.clock.position, time: shown };
    const before = this.#clock === null ? old : resumeFollowingPlayhead(old, this.#clock, clock);
    this.#clock = clock;
    const zoom = this.#input.isDragging
      ? before
      : zoomFollowingPlayhead(
          before,
          shown,
          picture.clock.position,
          isRunInProgress(picture.source) ? { ...whole, to: Number.POSITIVE_INFINITY } : whole,
        );
    this.#zoom = zoom;
    const isDue = this.#isDue(model, picture, zoom);
    if (isDue) this.#drawAll(model, picture, zoom);
    const drawn = this.#drawn;
    if (drawn === null) return;
    const hasPlayhead = drawn.lanes !== null || picture.clock.position === "past";
    if (isDue || hasPlayhead) this.#overview.tick(drawn.run, shown);
    if (drawn.lanes !== null) this.#lanes.tick(drawn.lanes, shown);
    this.#announce(picture, shown);
  }

  #last: { readonly model: PanelModel; readonly time: number } | null = null;

  #redraw(): void {
    if (this.#last !== null) this.draw(this.#last.model, this.#last.time);
  }

  #isDue({ showsDetails }: PanelModel, picture: PanelPicture, zoom: Zoom): boolean {
    const drawn = this.#drawn;
    if (drawn?.showsDetails !== showsDetails) return true;
    if (drawn.lanes !== null && drawn.zoom !== zoom) return true;
    if (drawn.width !== this.#width || drawn.form !== this.#form) return true;
    const isSame =
      drawn.picture.timeline === picture.timeline &&
      drawn.picture.messages === picture.messages &&
      drawn.picture.printMarks === picture.printMarks &&
      drawn.picture.nodes === picture.nodes &&
      drawn.picture.bookmarks === picture.bookmarks &&
      drawn.picture.source === picture.source &&
      drawn.picture.clock === picture.clock;
    if (isSame) return false;
    const isJump = !picture.clock.runs || drawn.picture.clock.position !== picture.clock.position;
    const onlyGrows =
      drawn.lanes === null &&
      drawn.picture.timeline.leaders === picture.timeline.leaders &&
      drawn.picture.timeline.marks === picture.timeline.marks &&
      drawn.picture.source === picture.source &&
      drawn.picture.bookmarks === picture.bookmarks;
    return isJump || performance.now() - drawn.at >= (onlyGrows ? growMillis : redrawMillis);
  }

  /** Without lanes the bar ends at the present. Above lanes it reaches into the future, as they do. */
  #barOf(
    picture: PanelPicture,
    shape: TimelineDimensions,
  ): Pick<TimelineOverviewContext, "whole" | "bands" | "scale"> {
    // The bar must not move under the pointer.
    if (this.#input.isDragging && this.#drawn !== null) return this.#drawn.run;
    const { left, right, isNarrow } = shape;
    const { timeline, clock } = picture;
    const whole = isNarrow ? elapsedSpan(timeline, clock) : wholeSpan(timeline, picture);
    const wantedWidths = bandWidths({ picture }, shape.isSlim);
    const bands = leaderBands(timeline.leaders, whole, { left, right, wantedWidths });
    return { whole, bands, scale: bandScale(bands) };
  }

  #drawAll(model: PanelModel, picture: PanelPicture, zoom: Zoom): void {
    const { showsDetails } = model;
    const [width, form] = [this.#width, this.#form];
    const shape = timelineDimensions(timelineContentSize(picture), width, form);
    const { left, right, isNarrow, pictureHeight: height } = shape;
    const window = visibleSpan(zoom);
    const run: TimelineOverviewContext = {
      ...this.#barOf(picture, shape),
      picture,
      shape,
      window,
      showsAllMarks: showsDetails || !isNarrow,
    };
    const lanes: TimelineLanesContext | null = isNarrow
      ? null
      : { picture, shape, window, scale: scaleOf(window, left, right) };
    this.#drawn = {
      picture,
      width,
      form,
      showsDetails,
      zoom,
      at: performance.now(),
      run,
      lanes,
    };
    setAttributes(this.#svg, {
      width,
      height,
      "aria-label": "Timeline",
      "aria-orientation": "horizontal",
    });
    setAttributes(this.#clip, { x: left, width: Math.max(0, right - left), height });
    this.#overview.draw(run);
    this.#bookmarks.draw(run);
    setVisible(this.#lanes.element, lanes !== null);
    setVisible(this.#legend.element, lanes !== null);
    if (lanes !== null) {
      this.#lanes.draw(lanes);
      this.#legend.draw(model);
      this.#legend.element.style.height = `${shape.height - height}px`;
    }
    this.#gaps.draw(run, lanes);
    this.#prints.draw(run, lanes);
  }

  /** Tells screen readers where the playhead is. While time goes on, it does so once a second. */
  #announce(picture: PanelPicture, time: number): void {
    const { timeline, clock } = picture;
    const shown = Math.round(clock.runs ? Math.floor(time / 1000) * 1000 : time);
    const key = `${shown} ${clock.seq && !clock.runs ? clock.seq : 0} ${clock.position}`;
    if (key === this.#announced) return;
    this.#announced = key;
    const [min, max] = [Math.round(timeline.start), Math.round(Math.max(timeline.end, clock.end))];
    setAttributes(this.#svg, {
      "aria-valuemin": min,
      "aria-valuemax": max,
      "aria-valuenow": Math.max(min, Math.min(max, shown)),
      "aria-valuetext": momentText(picture, time),
    });
  }
}
