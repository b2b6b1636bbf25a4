import type { Page } from "playwright-core";

/** A text of the page with too little contrast between its letters and its background. */
export interface LowContrastText {
  readonly text: string;
  readonly element: string;
  readonly ratio: number;
}

/**
 * Measures the contrast of every visible text, also in pictures, by the formula of WCAG 2.2 (§1.4.3). The
 * background of a text is the colour that is painted under its middle.
 *
 * Returns how many texts there are, and which ones have less contrast than `min`.
 */
export function measureContrast(
  page: Page,
  min: number,
): Promise<{
  readonly measured: number;
  readonly lowest: number;
  readonly faint: readonly LowContrastText[];
}> {
  return page.evaluate(measure, min);
}

/** Runs in the page, so it cannot use anything outside this function. */
function measure(min: number): { measured: number; lowest: number; faint: LowContrastText[] } {
  interface Colour {
    readonly rgb: readonly number[];
    readonly alpha: number;
  }
  const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  if (canvas === null) throw new Error("there is no canvas to read colours with");
  canvas.canvas.width = canvas.canvas.height = 1;
  const colours = new Map<string, Colour>();
  const read = (css: string): Colour => {
    const known = colours.get(css);
    if (known !== undefined) return known;
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillStyle = css;
    canvas.fillRect(0, 0, 1, 1);
    const [red = 0, green = 0, blue = 0, alpha = 0] = canvas.getImageData(0, 0, 1, 1).data;
    const colour = { rgb: [red, green, blue], alpha: alpha / 255 };
    colours.set(css, colour);
    return colour;
  };
  const over = (top: Colour, bottom: readonly number[]) =>
    top.rgb.map((part, at) => part * top.alpha + (bottom[at] ?? 0) * (1 - top.alpha));
  const light = (rgb: readonly number[]) => {
    const [red = 0, green = 0, blue = 0] = rgb.map((part) => {
      const value = part / 255;
      return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  };
  const page = read(getComputedStyle(document.body).backgroundColor).rgb;
  /** The colour that is painted under an element. `stack` has the elements at its middle, the top one first. */
  const under = (element: Element, stack: readonly Element[]): readonly number[] => {
    const paints: Colour[] = [];
    // A line that has scrolled under a sticky head has that head above it, not behind it.
    for (const other of stack.slice(Math.max(0, stack.indexOf(element)))) {
      // Texts in a picture have no background of their own, but elements of the page have one.
      if (other.tagName === "text" || (other !== element && element.contains(other))) continue;
      const style = getComputedStyle(other);
      const isShape = other instanceof SVGGeometryElement;
      const css = isShape ? style.fill : style.backgroundColor;
      if (css === "none" || css.startsWith("url(")) continue;
      const colour = read(css);
      paints.push(colour);
      if (colour.alpha === 1) break;
    }
    return paints.toReversed().reduce((below, paint) => [...over(paint, below)], [...page]);
  };
  /** WCAG counts an outline behind the letters as their background. */
  const hasHalo = ({ paintOrder, stroke, strokeWidth }: CSSStyleDeclaration) =>
    paintOrder.startsWith("stroke") && stroke !== "none" && Number.parseFloat(strokeWidth) >= 3;
  /**
   * True if another part of the page covers a text of a picture, as the inspector does on a small page. A
   * text ignores the pointer, so the top element may be another one of its picture.
   */
  const isCovered = (text: SVGTextElement, top: Element | undefined) =>
    top !== undefined && !top.contains(text) && text.ownerSVGElement?.contains(top) !== true;
  const faint: LowContrastText[] = [];
  let [measured, lowest] = [0, Number.POSITIVE_INFINITY];
  for (const element of document.querySelectorAll("body *")) {
    const isText = element instanceof SVGTextElement;
    const own = [...element.childNodes].some(
      (node) => node.nodeType === Node.TEXT_NODE && (node.textContent ?? "").trim() !== "",
    );
    const exempt = ".visually-hidden, [hidden], title, :disabled, [aria-disabled=true]";
    if (!own || element.closest(exempt) !== null) continue;
    const box = element.getBoundingClientRect();
    const style = getComputedStyle(element);
    if (box.width === 0 || box.height === 0 || style.visibility === "hidden") continue;
    const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
    if (x < 0 || y < 0 || x >= innerWidth || y >= innerHeight) continue;
    // Faded texts belong to lost messages. Nobody needs to read them.
    if (element.closest("[data-faded]") !== null) continue;
    const stack = document.elementsFromPoint(x, y);
    if (isText ? isCovered(element, stack[0]) : !stack.includes(element)) continue;
    const background = isText && hasHalo(style) ? read(style.stroke).rgb : under(element, stack);
    const ink = over(read(isText ? style.fill : style.color), background);
    const [one, other] = [light(ink), light(background)];
    const ratio = (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
    measured++;
    lowest = Math.min(lowest, ratio);
    if (ratio >= min) continue;
    const name = `${element.tagName.toLowerCase()}.${element.getAttribute("class") ?? ""}`;
    faint.push({ text: (element.textContent ?? "").slice(0, 40), element: name, ratio });
  }
  return { measured, lowest, faint };
}
