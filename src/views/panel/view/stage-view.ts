import { lessonParts } from "../lesson-parts.ts";
import type { PanelModel } from "../model.ts";
import { isDebuggingLayout, traitsOf, type PanelPicture } from "../protocol/protocol.ts";
import {
  computePageLayout,
  narrowBreakpoint,
  type PageLayout,
  type PageLayoutOptions,
  type RunKind,
} from "../page-layout.ts";
import { GroupView } from "../ring/view/group-view.ts";
import { html } from "../drawing/view/html.ts";
import { LogTableView } from "../log-table/view/log-table-view.ts";
import { LegendView } from "../ring/view/legend-view.ts";
import { RingView } from "../ring/view/ring-view.ts";
import { setText } from "../drawing/view/svg.ts";
import { StatusView } from "../toolbar/view/status-view.ts";
import { timelineContentSize } from "../timeline/view/dimensions.ts";
import { TimelineView } from "../timeline/view/timeline-view.ts";
import { ToolbarView } from "../toolbar/view/toolbar-view.ts";
import type { ViewContext, View } from "../drawing/view/view.ts";
import { StoryView } from "./story-view.ts";
import { FutureLinks } from "./future-links.ts";

interface StageHandlers {
  readonly onResize: () => void;
  readonly toggleDetails: () => void;
  readonly raiseStory: (isRaised: boolean) => void;
}

/** The page while there is a run to show. It has six bands: headline, actions, picture, logs, story and player. */
export class StageView implements View {
  readonly element = html("main", "stage");
  readonly #toolbar: ToolbarView;
  readonly #status: StatusView;
  readonly #ring: RingView;
  readonly #logTable: LogTableView;
  readonly #timeline: TimelineView;
  readonly #story: StoryView;
  readonly #futureLinks: FutureLinks;
  readonly #legend = new LegendView();
  readonly #heading = html("h1", "visually-hidden");
  readonly #parts: readonly View[];
  readonly #regions: Readonly<Record<"ring" | "logTable" | "timeline", HTMLElement>>;
  readonly #resizeObserver: ResizeObserver;
  /** The bands above the picture. The layout is made for the height that they leave. */
  readonly #headers: readonly HTMLElement[];
  #model: PanelModel | null = null;
  #layout: PageLayout | null = null;
  #layoutKey = "";
  #size = { width: 0, height: 0, headHeight: 0, buttonHeight: 0 };

  constructor(context: ViewContext, { onResize, toggleDetails, raiseStory }: StageHandlers) {
    this.#ring = new RingView(context);
    this.#logTable = new LogTableView(context);
    this.#timeline = new TimelineView(context);
    this.#story = new StoryView(context, raiseStory);
    const group = new GroupView(context, this.element);
    this.#toolbar = new ToolbarView(context, { toggleDetails, groupBar: group.element });
    const status = new StatusView(context, this.#toolbar.switches, () => this.#story.showsEvents);
    this.#status = status;
    this.#futureLinks = new FutureLinks(status.element, this.#story.element, context.send);
    // The parts that measure sizes come first, because nothing has changed yet in this frame. The
    // ring, which moves, comes last.
    this.#parts = [
      this.#story,
      this.#toolbar,
      status,
      this.#logTable,
      this.#timeline,
      this.#legend,
      this.#ring,
      group,
    ];
    this.#regions = {
      ring: html("section", "region ring-region", this.#ring.element),
      logTable: html("section", "region log-table-region", this.#logTable.element),
      timeline: html("section", "region timeline-region", this.#timeline.element),
    };
    const { ring, logTable, timeline } = this.#regions;
    const pictures = [
      [ring, "cluster"],
      [logTable, "logs"],
      [timeline, "time"],
    ] as const;
    for (const [region, picture] of pictures) {
      region.dataset["vscodeContext"] = JSON.stringify({ webviewSection: "picture", picture });
    }
    this.#headers = [status.element, this.#toolbar.element];
    const logs = html("div", "logs-band", this.#legend.element, logTable);
    const player = html("div", "player", timeline, this.#toolbar.player);
    this.element.append(this.#heading, ...this.#headers, ring, logs, this.#story.element, player);
    this.#resizeObserver = new ResizeObserver(() => {
      this.#resize();
      onResize();
    });
    for (const part of [this.element, ...this.#headers, ring, logTable, timeline])
      this.#resizeObserver.observe(part);
  }

  /** The part of the run that the lanes of the timeline show, if there are any. */
  get lanes(): TimelineView["lanes"] {
    return this.#timeline.lanes;
  }

  /** Puts another stage in the place of this one. */
  replaceWith({ element }: StageView): void {
    this.#resizeObserver.disconnect();
    this.#futureLinks.dispose();
    this.element.replaceWith(element);
  }

  draw(model: PanelModel, time: number): void {
    const { picture } = model;
    if (picture === null) return;
    if (model !== this.#model) {
      this.#model = model;
      this.#futureLinks.draw(model);
      setText(this.#heading, "Raft cluster");
      const focus = picture.beat?.focus ?? null;
      for (const [name, region] of Object.entries(this.#regions)) {
        region.classList.toggle("is-pointed-at", name === focus);
      }
      this.element.classList.toggle("is-guided", focus !== null);
      const lesson = lessonParts(model);
      this.element.classList.toggle("is-lesson", lesson !== undefined);
      this.element.classList.toggle("hides-messages", lesson?.hasMessages === false);
      this.element.classList.toggle("has-details", model.showsDetails);
      this.element.classList.toggle("is-past", picture.clock.position === "past");
      // A new layout need not change the size of any region, so the observer may miss it.
      if (this.#updateLayout()) this.#resizeParts();
    }
    for (const part of this.#parts) part.draw(model, time);
  }

  /** Call this before the selection ends. Its text and its buttons would take the focus with them. */
  leaveInspector(): void {
    if (document.activeElement?.closest(".inspector, .target-tools") == null) return;
    const nodes = this.element.querySelectorAll<SVGElement>("[data-node][tabindex='0']");
    [...nodes].find((node) => node.getClientRects().length > 0)?.focus();
  }

  drawRing(model: PanelModel, time: number): void {
    this.#ring.draw(model, time);
  }

  /** Moves the messages on the ring, and leaves the rest of the page as it is. */
  drawMessages(model: PanelModel, time: number): void {
    this.#ring.drawMessages(model, time);
  }

  /** Makes a new layout if anything has changed that it depends on. Returns whether it has. */
  #updateLayout(): boolean {
    const model = this.#model;
    if (model?.picture == null || this.#size.height === 0) return false;
    const { picture, showsDetails, isStoryRaised } = model;
    const { nodes, hasChapters = false } = timelineContentSize(picture);
    const kind = runKindOf(model, picture);
    const room: PageLayoutOptions = {
      ...this.#size,
      nodes,
      hasChapters,
      showsDetails,
      isStoryRaised,
      kind,
    };
    const layoutKey = JSON.stringify(room);
    if (layoutKey === this.#layoutKey) return false;
    this.#layoutKey = layoutKey;
    const layout = computePageLayout(room);
    this.#layout = layout;
    const { dataset, classList, style } = this.element;
    style.setProperty("--logs-height", `${layout.logsHeight}px`);
    style.setProperty("--story-height", `${layout.storyHeight}px`);
    const { lowPicture: low } = layout;
    style.setProperty("--low-picture-height", low ? `${low.height}px` : null);
    dataset["arrangement"] = layout.arrangement;
    dataset["story"] = layout.story;
    dataset["timeline"] = layout.timeline ?? "none";
    classList.toggle("has-picture", layout.hasPicture);
    classList.toggle("has-logs", layout.hasLogs);
    classList.toggle("has-large-logs", (layout.maxLogsScale ?? 1) > 1);
    classList.toggle("has-legend", layout.hasLegend);
    classList.toggle("has-one-row-player", layout.isPlayerInOneRow);
    classList.toggle("has-scrolling-timeline", low?.takesTimelineRoom === true);
    return true;
  }

  #resize(): void {
    const { offsetWidth: width, clientHeight: height } = this.element;
    this.#toolbar.resize(this.element.clientWidth);
    this.#status.resize();
    const headHeight = this.#headers.reduce((sum, head) => sum + head.offsetHeight, 0);
    const buttonHeight = Number.parseFloat(
      getComputedStyle(this.element).getPropertyValue("--button-height"),
    );
    this.#size = { width, height, headHeight, buttonHeight };
    this.#updateLayout();
    this.#resizeParts();
  }

  /** Draws each part in the size of its region. */
  #resizeParts(): void {
    if (this.#layout === null) return;
    const { ring, timeline } = this.#regions;
    const { rowSize, hasPicture, story, maxLogsScale: maxScale = 1 } = this.#layout;
    this.#ring.resize(ring.clientWidth, ring.clientHeight);
    const { clientWidth } = this.#logTable.element;
    // The logs of a lesson are short, so they have their full form in little room too.
    const isLesson = story === "none" && this.#model?.picture?.beat != null;
    const isNarrow = clientWidth / maxScale < narrowBreakpoint && !isLesson;
    this.#logTable.resize(clientWidth, {
      isNarrow,
      rowSize,
      isLesson,
      hasRing: hasPicture,
      maxScale,
    });
    this.#legend.parts = { hasRing: hasPicture, hasLogs: true };
    this.#timeline.resize(timeline.clientWidth, this.#layout.timeline ?? "slim");
    this.#story.resize(this.#layout);
  }
}

function runKindOf(model: PanelModel, { beat, source }: PanelPicture): RunKind {
  const lesson = lessonParts(model);
  if (lesson !== undefined) return lesson.hasLogs ? "pictureAndLogs" : "picture";
  if (beat?.focus != null)
    return ({ ring: "picture", logTable: "logs", timeline: "pictureAndLanes" } as const)[
      beat.focus
    ];
  // The web page sets this class, as VS Code sets those of its themes.
  if (document.body.classList.contains("is-slide"))
    return beat === null ? "slide" : "pictureAndLogs";
  if (isDebuggingLayout(source)) return "debugged";
  if (!traitsOf(source).areCopiesKnown) return "log";
  return source.isObserved ? "observed" : "ours";
}
