import { clipPath, type Clip } from "./clip.ts";
import { hatchPath, type Hatch } from "./hatch.ts";
import type { FakeElement } from "./fake-dom.ts";
import { ComputedStyle } from "./computed-style.ts";
import { sansFonts } from "./text-width.ts";

/** The values that an SVG viewer uses for attributes that are missing. */
const defaults: Readonly<Record<string, string>> = {
  fill: "#000000",
  stroke: "none",
  "stroke-width": "1",
  "stroke-dasharray": "none",
  "stroke-linecap": "butt",
  "stroke-linejoin": "miter",
  "font-weight": "400",
};
/** The attributes that describe each shape, in the order in which they are written. */
const shapes: Readonly<Record<string, readonly string[]>> = {
  path: ["d"],
  rect: ["x", "y", "width", "height", "rx"],
  circle: ["cx", "cy", "r"],
  text: ["x", "y", "text-anchor"],
};
const [painted, lettered] = [
  ["fill", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin"],
  ["font-family", "font-size", "font-weight"],
];

export interface SvgFrame {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  readonly description: string;
}

/**
 * Writes a picture of the page as an SVG file that needs no other file. Each element has its look
 * as plain attributes, and invisible elements are left out. There are no ids, so that one document
 * can hold many pictures.
 */
export function serializeSvg(
  root: FakeElement,
  { width, height, title, description }: SvgFrame,
): string {
  const look = new ComputedStyle(root);
  const writer = new Writer(root, look);
  const start = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="${sansFonts}">`;
  const metadata = `<title>${escaped(title)}</title><desc>${escaped(description)}</desc>`;
  const background = `<rect width="${width}" height="${height}" fill="#ffffff"/>`;
  return `${start}${metadata}${background}${writer.children(root, look, { opacity: 1, clip: null })}</svg>\n`;
}

/** What an element takes from the groups around it. */
interface Around {
  readonly opacity: number;
  readonly clip: Clip | null;
}

class Writer {
  readonly #hatches: ReadonlyMap<string, Hatch>;
  readonly #clips: ReadonlyMap<string, Clip>;

  constructor(root: FakeElement, look: ComputedStyle) {
    this.#hatches = hatchesIn(root, look);
    this.#clips = clipsIn(root);
  }

  children(element: FakeElement, look: ComputedStyle, around: Around): string {
    const { children } = element;
    return children
      .map((child, at) => {
        const position = at === 0 ? "first" : at === children.length - 1 ? "last" : "middle";
        return this.#element(child, look.within(child, position), around);
      })
      .join("");
  }

  #element(element: FakeElement, look: ComputedStyle, around: Around): string {
    const { name } = element;
    if (look.values["display"] === "none" || element.hidden) return "";
    const opacity = around.opacity * Number(look.values["opacity"] ?? 1);
    const clip = this.#clips.get(element.getAttribute("clip-path") ?? "") ?? around.clip;
    const transform = transformOf(element);
    if (name === "g") {
      const inside = this.children(element, look, { opacity, clip });
      return inside === "" || transform === "" ? inside : `<g${transform}>${inside}</g>`;
    }
    if (isEmpty(element)) return "";
    const strength = opacity < 1 ? ` opacity="${rounded(String(opacity))}"` : "";
    const shape = attributesOf(element, clip) + transform + strength;
    if (shape.startsWith(' d=""')) return "";
    if (name === "text") return textOf(element, look, shape);
    const hatch = this.#hatches.get(look.values["fill"] ?? "");
    if (hatch === undefined) return shapeOf(name, look.values, shape);
    const lines = hatchPath(element, hatch);
    return lines + shapeOf(name, { ...look.values, fill: "none" }, shape);
  }
}

/** Definitions that other elements refer to. They stand near the root. */
function definitionsIn(root: FakeElement, kind: string): readonly FakeElement[] {
  return [root, ...root.children]
    .flatMap(({ children }) => children.filter(({ name }) => name === "defs"))
    .flatMap(({ children }) => children.filter(({ name }) => name === kind));
}

function hatchesIn(root: FakeElement, look: ComputedStyle): ReadonlyMap<string, Hatch> {
  const hatches = definitionsIn(root, "pattern").flatMap((pattern) =>
    pattern.children.map((line): [string, Hatch] => {
      const { stroke = "", opacity = "1", ...values } = look.within(line, "first").values;
      const gap = Number(pattern.getAttribute("width"));
      return [
        referenceTo(pattern),
        { stroke, opacity, width: Number(values["stroke-width"]), gap },
      ];
    }),
  );
  return new Map(hatches);
}

function clipsIn(root: FakeElement): ReadonlyMap<string, Clip> {
  const clips = definitionsIn(root, "clipPath").flatMap((clip) =>
    clip.children.map((rect): [string, Clip] => {
      const [left, width] = [Number(rect.getAttribute("x")), Number(rect.getAttribute("width"))];
      return [referenceTo(clip), { left, right: left + width }];
    }),
  );
  return new Map(clips);
}

function referenceTo(element: FakeElement): string {
  return `url(#${element.getAttribute("id")})`;
}

function shapeOf(name: string, values: ComputedStyle["values"], shape: string): string {
  const isSeen = [values["fill"] ?? defaults["fill"], values["stroke"] ?? "none"].some(
    (colour) => colour !== "none" && colour !== "transparent",
  );
  return isSeen ? `<${name}${shape}${looks(values, painted)}/>` : "";
}

/**
 * A text with an outline is written twice: first the outline, then the letters. Otherwise some
 * viewers would draw the outline over the letters.
 */
function textOf(element: FakeElement, { values }: ComputedStyle, shape: string): string {
  const font = looks(values, lettered);
  const text = escaped(element.textContent);
  const plain = `<text${shape}${font}${looks(values, ["fill"])}>${text}</text>`;
  if ((values["stroke"] ?? "none") === "none") return plain;
  const outline = looks({ ...values, fill: values["stroke"] ?? "none" }, painted);
  return `<text${shape}${font}${outline}>${text}</text>${plain}`;
}

function looks(values: ComputedStyle["values"], names: readonly string[]): string {
  const hasLine = (values["stroke"] ?? "none") !== "none";
  return names
    .map((name) => {
      const value = (values[name] ?? defaults[name] ?? "").replace("transparent", "none");
      if (value === defaults[name] || value === sansFonts || value === "") return "";
      return name.startsWith("stroke") && !hasLine ? "" : ` ${name}="${value.replace(/px$/, "")}"`;
    })
    .join("");
}

/** True if an element draws nothing, whatever its style is. */
function isEmpty(element: FakeElement): boolean {
  switch (element.name) {
    case "path":
      return (element.getAttribute("d") ?? "") === "";
    case "rect":
      return Number(element.getAttribute("width")) <= 0 || element.getAttribute("height") === "0";
    case "circle":
      return Number(element.getAttribute("r")) <= 0;
    case "text":
      return element.textContent === "";
    default:
      // Elements such as title and defs draw nothing themselves.
      return true;
  }
}

function attributesOf(element: FakeElement, clip: Clip | null): string {
  return (shapes[element.name] ?? [])
    .map((name) => {
      const whole = element.getAttribute(name);
      const value = name === "d" && clip !== null ? clipPath(whole ?? "", clip) : whole;
      return value === null ? "" : ` ${name}="${rounded(value)}"`;
    })
    .join("");
}

/** `translate(10px, 5px) rotate(3deg)` in CSS is `translate(10 5) rotate(3)` in a file. */
function transformOf(element: FakeElement): string {
  const inStyle = element.style.set
    .get("transform")
    ?.replaceAll(/px|deg/g, "")
    .replaceAll(", ", " ");
  const transform = inStyle ?? element.getAttribute("transform") ?? "";
  return transform === "" || transform === "translate(0 0)"
    ? ""
    : ` transform="${rounded(transform)}"`;
}

function rounded(text: string): string {
  return text.replaceAll(/[\d.]+(?:e-\d+)?/g, (number) =>
    String(Math.round(Number(number) * 100) / 100),
  );
}

/** Escapes a text for XML, and replaces the characters that XML does not allow or that reverse the text. */
function escaped(text: string): string {
  return text
    .replaceAll(
      /(?![\t\n\r])[\p{Cc}\p{Bidi_Control}\p{Surrogate}\p{Noncharacter_Code_Point}]/gu,
      "\u{FFFD}",
    )
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;");
}
