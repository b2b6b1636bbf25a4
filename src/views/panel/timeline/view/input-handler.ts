import type { MarkPicture, PanelPicture, PrintMark } from "../../protocol/protocol.ts";
import { adjacentMark } from "../marks.ts";
import { minZoomMillis, pannedTo, zoomedBy, type Scale, type Zoom } from "../model.ts";
import { capturePointer } from "../../drawing/view/capture-pointer.ts";
import { beginsDrag, isReleased } from "../../drawing/view/drag.ts";
import { consumeEvent } from "../../drawing/view/roving-tabindex.ts";
import type { TimelineLanesContext, TimelineOverviewContext } from "./context.ts";
import type { Send } from "../../drawing/view/view.ts";

interface Timeline {
  readonly context: () => TimelineOverviewContext | null;
  readonly lanes: () => TimelineLanesContext | null;
  readonly marks: () => readonly MarkPicture[];
  readonly markNear: (x: number) => MarkPicture | undefined;
  readonly printNear: (x: number, y: number) => PrintMark | undefined;
  readonly zoom: () => Zoom | null;
  readonly setZoom: (zoom: Zoom) => void;
  /** The time that the playhead shows. */
  readonly time: () => number | undefined;
  /** Called when the pointer has moved the playhead. The host responds later. */
  readonly moved: () => void;
}

/** While the user drags the playhead, the host is asked to travel at most 30 times a second. */
const seekMillis = 1000 / 30;
/**
 * The pointer takes an edge of the brush if it is at most `edge` pixels away. A movement of more
 * than `slack` pixels is a drag and not a click.
 */
const [edge, slack] = [5, 3];
/** How long the playhead stays where the user put it if the host does not respond. */
const responseTimeoutMillis = 700;

type Drag =
  | { readonly kind: "seek"; readonly scale: Scale }
  | { readonly kind: "brush"; readonly zoom: Zoom; readonly side: "left" | "right" | "both" }
  | { readonly kind: "none" };

/** Lets the user travel with the pointer, the wheel and the keys. */
export class TimelineInputHandler {
  readonly #svg: SVGSVGElement;
  readonly #send: Send;
  readonly #timeline: Timeline;
  #drag: Drag = { kind: "none" };
  #start = 0;
  #hasMoved = false;
  /** Where the user put the playhead, the real time of that, and the host's clock at that moment. */
  #put: {
    readonly time: number;
    readonly at: number;
    readonly clock: PanelPicture["clock"];
  } | null = null;
  #waiting: ReturnType<typeof setTimeout> | undefined;
  #asked = 0;

  constructor(element: SVGSVGElement, send: Send, timeline: Timeline) {
    this.#svg = element;
    this.#send = send;
    this.#timeline = timeline;
    element.addEventListener("pointerdown", (event) => this.#down(event));
    element.addEventListener("pointermove", (event) => this.#move(event));
    element.addEventListener("pointerup", (event) => this.#up(event));
    element.addEventListener("pointercancel", () => this.#end());
    element.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
    element.addEventListener("keydown", (event) => this.#key(event));
  }

  get isDragging(): boolean {
    return this.#drag.kind !== "none";
  }

  /** The time at which the user holds the playhead; null if the playhead shows the cluster's time. */
  timeAt({ clock }: PanelPicture): number | null {
    const put = this.#put;
    if (put === null) return null;
    const isAnswered = this.#drag.kind === "none" && put.clock !== clock;
    if (
      isAnswered ||
      (this.#drag.kind === "none" && performance.now() - put.at > responseTimeoutMillis)
    ) {
      this.#put = null;
      return null;
    }
    return put.time;
  }

  #down(event: PointerEvent): void {
    const context = this.#timeline.context();
    if (context === null || !beginsDrag(event)) return;
    const { x, y } = this.#point(event);
    this.#start = x;
    this.#hasMoved = false;
    capturePointer(this.#svg, event);
    this.#drag = this.#dragAt(context, x, y);
    if (this.#drag.kind === "seek" && this.#markAt(context, x, y) === undefined) this.#seekTo(x);
  }

  #dragAt({ shape, scale, window }: TimelineOverviewContext, x: number, y: number): Drag {
    const lanes = this.#timeline.lanes();
    if (lanes !== null && y >= shape.lanes - 6) return { kind: "seek", scale: lanes.scale };
    const zoom = this.#timeline.zoom();
    const [from, to] = [scale.at(window.from), scale.at(window.to)];
    const isOnBand = y >= shape.band - 3;
    if (zoom === null || lanes === null || !isOnBand || x < from - edge || x > to + edge) {
      return { kind: "seek", scale };
    }
    // The playhead stands in front of the brush, so the pointer takes the playhead.
    const time = this.#timeline.time();
    if (time !== undefined && Math.abs(x - scale.at(time)) <= edge) return { kind: "seek", scale };
    const isWide = to - from > 4 * edge;
    const side = isWide && x < from + edge ? "left" : isWide && x > to - edge ? "right" : "both";
    return { kind: "brush", zoom, side };
  }

  #move(event: PointerEvent): void {
    if (isReleased(event)) this.#end();
    const drag = this.#drag;
    const context = this.#timeline.context();
    const { x, y } = this.#point(event);
    if (context === null) return;
    if (drag.kind === "none") return this.#showCursor(context, x, y);
    if (Math.abs(x - this.#start) > slack) this.#hasMoved = true;
    if (!this.#hasMoved) return;
    if (drag.kind === "seek") return this.#seekTo(x);
    const by = context.scale.timeAt(x) - context.scale.timeAt(this.#start);
    this.#timeline.setZoom(zoomDragged(drag.zoom, drag.side, by, context));
  }

  #up(event: PointerEvent): void {
    const drag = this.#drag;
    const context = this.#timeline.context();
    const { x, y } = this.#point(event);
    this.#drag = { kind: "none" };
    if (context === null || drag.kind === "none" || this.#hasMoved) return this.#end();
    const mark = this.#markAt(context, x, y);
    if (mark !== undefined) this.#send({ kind: "seek", seq: mark.seq });
    else if (drag.kind === "brush") this.#seekTo(x, context.scale);
    this.#end();
  }

  #end(): void {
    this.#drag = { kind: "none" };
  }

  #markAt(
    { shape }: TimelineOverviewContext,
    x: number,
    y: number,
  ): MarkPicture | PrintMark | undefined {
    return y < shape.band - 1 ? this.#timeline.markNear(x) : this.#timeline.printNear(x, y);
  }

  #showCursor(context: TimelineOverviewContext, x: number, y: number): void {
    const drag = this.#dragAt(context, x, y);
    const cursor = drag.kind !== "brush" ? "" : drag.side === "both" ? "grab" : "ew-resize";
    if (this.#svg.style.cursor !== cursor) this.#svg.style.cursor = cursor;
  }

  #seekTo(x: number, scale = this.#drag.kind === "seek" ? this.#drag.scale : null): void {
    const context = this.#timeline.context();
    if (scale === null || context === null) return;
    const { timeline, clock } = context.picture;
    const time = Math.max(timeline.start, Math.min(timeline.end, scale.timeAt(x)));
    this.#put = { time, at: performance.now(), clock };
    this.#timeline.moved();
    this.#ask(time);
  }

  /**
   * Asks the host to travel. If the last request was sent just before, it waits a little, and then
   * asks for the newest time only.
   */
  #ask(time: number): void {
    if (this.#waiting !== undefined) clearTimeout(this.#waiting);
    const left = seekMillis - (performance.now() - this.#asked);
    this.#waiting = setTimeout(
      () => {
        this.#waiting = undefined;
        this.#asked = performance.now();
        this.#send({ kind: "seekTime", time });
      },
      Math.max(0, left),
    );
  }

  #wheel(event: WheelEvent): void {
    const context = this.#timeline.context();
    const zoom = this.#timeline.zoom();
    const lanes = this.#timeline.lanes();
    if (context === null || zoom === null || lanes === null) return;
    consumeEvent(event);
    const { x, y } = this.#point(event);
    const isAlong = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
    if (isAlong) {
      const turn = event.deltaX === 0 ? event.deltaY : event.deltaX;
      const by = (turn / Math.max(1, context.shape.right - context.shape.left)) * zoom.length;
      return this.#timeline.setZoom(pannedTo(zoom, zoom.to + by, context.whole));
    }
    const scale = y >= context.shape.lanes - 6 ? lanes.scale : context.scale;
    this.#timeline.setZoom(zoomedBy(zoom, Math.exp(event.deltaY / 400), scale.timeAt(x)));
  }

  #key(event: KeyboardEvent): void {
    const context = this.#timeline.context();
    if (context === null || event.ctrlKey || event.metaKey || event.altKey) return;
    const { clock, timeline } = context.picture;
    switch (event.key) {
      case "ArrowRight":
      case "ArrowUp":
        consumeEvent(event);
        if (clock.position === "past") this.#send({ kind: "run", command: "stepForward" });
        return;
      case "ArrowLeft":
      case "ArrowDown":
        consumeEvent(event);
        return this.#send({ kind: "run", command: "stepBack" });
      case "PageUp":
        consumeEvent(event);
        return this.#toMark(adjacentMark(this.#timeline.marks(), clock.seq, 1));
      case "PageDown":
        consumeEvent(event);
        return this.#toMark(adjacentMark(this.#timeline.marks(), clock.seq, -1));
      case "Home":
        consumeEvent(event);
        return this.#send({ kind: "seekTime", time: timeline.start });
      case "End":
        consumeEvent(event);
        return this.#send({ kind: "run", command: "goLive" });
      case "+":
      case "=":
      case "-":
        consumeEvent(event);
        return this.#zoomBy(event.key === "-" ? 1.5 : 1 / 1.5, clock.time);
      default:
        return;
    }
  }

  #toMark(mark: MarkPicture | undefined): void {
    if (mark !== undefined) this.#send({ kind: "seek", seq: mark.seq });
  }

  #zoomBy(factor: number, about: number): void {
    const zoom = this.#timeline.zoom();
    if (zoom !== null) this.#timeline.setZoom(zoomedBy(zoom, factor, about));
  }

  #point(event: MouseEvent): { readonly x: number; readonly y: number } {
    const { left, top } = this.#svg.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top };
  }
}

function zoomDragged(
  zoom: Zoom,
  side: "left" | "right" | "both",
  by: number,
  { whole }: TimelineOverviewContext,
): Zoom {
  if (side === "both") return pannedTo(zoom, zoom.to + by, whole);
  const other = side === "left" ? zoom.to : zoom.to - zoom.length;
  const length = Math.max(minZoomMillis(zoom), zoom.length + (side === "left" ? -by : by));
  return pannedTo({ ...zoom, length }, side === "left" ? other : other + length, whole);
}
