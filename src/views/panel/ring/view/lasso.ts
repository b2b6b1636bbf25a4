import type { NodeId } from "../../../../raft/index.ts";
import { nodesInLasso } from "../group-selection.ts";
import type { Point, RingLayout } from "../ring-layout.ts";
import { capturePointer } from "../../drawing/view/capture-pointer.ts";
import { beginsDrag, isReleased } from "../../drawing/view/drag.ts";
import { setAttributes, svg } from "../../drawing/view/svg.ts";

interface Drawing {
  readonly points: Point[];
  /** The nodes that stay chosen, whatever the lasso catches. */
  readonly before: readonly NodeId[];
  /** The top left corner of the picture on the page. */
  readonly corner: Point;
}

export interface LassoOptions {
  /** Where the nodes stand; null while the user may not choose any. */
  readonly layout: () => RingLayout | null;
  /** The nodes that are already chosen. */
  readonly group: () => readonly NodeId[];
  readonly choose: (group: readonly NodeId[]) => void;
}

/** If the pointer moves less than this many pixels, it is a click and not a lasso. */
const minDragDistance = 5;

/** Lets the user choose nodes by drawing a line around them or across them. */
export class Lasso {
  readonly element = svg("path", { class: "lasso" });
  readonly #picture: SVGSVGElement;
  readonly #options: LassoOptions;
  #drawing: Drawing | null = null;

  constructor(picture: SVGSVGElement, options: LassoOptions) {
    this.#picture = picture;
    this.#options = options;
    picture.addEventListener("pointerdown", (event) => this.#begin(event));
    picture.addEventListener("pointermove", (event) => this.#move(event));
    picture.addEventListener("pointerup", () => this.#end());
    picture.addEventListener("pointercancel", () => this.#end());
  }

  #begin(event: PointerEvent): void {
    const { target } = event;
    if (!beginsDrag(event) || !(target instanceof Element) || this.#options.layout() === null)
      return;
    if (target.closest("[data-node], [data-flight]") !== null) return;
    const isAdditive = event.shiftKey || event.ctrlKey || event.metaKey;
    const before = isAdditive ? this.#options.group() : [];
    const corner = this.#picture.getBoundingClientRect();
    this.#drawing = { points: [pointOf(event, corner)], before, corner };
  }

  #move(event: PointerEvent): void {
    const drawing = this.#drawing;
    const layout = this.#options.layout();
    if (drawing === null || layout === null) return;
    if (isReleased(event)) return this.#end();
    const { points, before, corner } = drawing;
    const [start] = points;
    const here = pointOf(event, corner);
    if (start === undefined) return;
    const isBegun = points.length > 1;
    if (!isBegun && Math.hypot(here.x - start.x, here.y - start.y) < minDragDistance) return;
    // From now on, the lasso gets all events of the pointer. When the user lets go, nothing else is
    // clicked.
    if (!isBegun) capturePointer(this.#picture, event);
    points.push(here);
    setAttributes(this.element, { d: `M${points.map(({ x, y }) => `${x} ${y}`).join("L")}` });
    const caught = nodesInLasso(points, layout.positions, layout.radius);
    const group = [...new Set([...before, ...caught])];
    if (group.join() !== this.#options.group().join()) this.#options.choose(group);
  }

  #end(): void {
    const isDrawn = this.#drawing !== null && this.#drawing.points.length > 1;
    this.#drawing = null;
    setAttributes(this.element, { d: "" });
    if (!isDrawn) return;
    const swallow = (event: Event) => event.stopPropagation();
    this.#picture.addEventListener("click", swallow, { capture: true, once: true });
    // No click follows if the user let go outside the picture.
    setTimeout(() => this.#picture.removeEventListener("click", swallow, { capture: true }));
  }
}

function pointOf({ clientX, clientY }: PointerEvent, corner: Point): Point {
  return { x: clientX - corner.x, y: clientY - corner.y };
}
