import { circle } from "./shapes.ts";
import { move, setAttributes, svg } from "./svg.ts";

/** An exclamation mark on the node that a diagnosis blames. The label of the node says the same. */
export class BlameMark {
  readonly #holder: SVGElement;
  readonly #element: SVGElement;

  constructor(holder: SVGElement, radius: number) {
    const [top, end, dot] = [-0.55 * radius, 0.1 * radius, 0.52 * radius];
    const sign = svg("path", { class: "blame-sign", d: `M0 ${top}V${end}M0 ${dot}v0.01` });
    this.#holder = holder;
    this.#element = svg("g", {}, svg("path", { class: "blame-disc", d: circle(radius) }), sign);
  }

  draw(blame: "certain" | "likely" | undefined, x: number, y: number): void {
    if (blame === undefined) return this.#element.remove();
    setAttributes(this.#element, { class: `blame is-${blame}` });
    move(this.#element, x, y);
    this.#holder.append(this.#element);
  }
}
