import { resolveCssValue } from "./colour.ts";
import type { FakeElement } from "./fake-dom.ts";
import { lightThemeVariables, styleRules } from "./style-rules.ts";

type Values = Readonly<Record<string, string>>;

/** Properties that an element takes from the element around it, unless it has its own. */
const inherited = new Set([
  "fill",
  "stroke",
  "stroke-width",
  "stroke-dasharray",
  "stroke-linecap",
  "stroke-linejoin",
  "paint-order",
  "font-size",
  "font-weight",
  "font-family",
]);
/** Properties that an element may also have as attributes. Every rule overrides these. */
const asAttributes = ["fill", "stroke", "stroke-width"];

/** How an element of a picture looks. This depends on the elements around it. */
export class ComputedStyle {
  readonly values: Values;
  readonly #variables: Values;
  readonly #name: string;
  readonly #classes: ReadonlySet<string>;
  readonly #around: ComputedStyle | null;
  readonly #position: ChildPosition;
  /** Hundreds of cells look alike, so each look is worked out only once. */
  readonly #within = new Map<string, ComputedStyle>();

  constructor(
    element: FakeElement,
    around: ComputedStyle | null = null,
    position: ChildPosition = "middle",
  ) {
    this.#name = element.name;
    this.#classes = new Set(element.className.split(" "));
    this.#around = around;
    this.#position = position;
    const own: Record<string, string> = {};
    for (const name of asAttributes) {
      const value = element.getAttribute(name);
      if (value !== null) own[name] = value;
    }
    for (const { parts, values } of ordered) if (this.#is(parts)) Object.assign(own, values);
    Object.assign(own, Object.fromEntries(element.style.set));
    const isVariable = (name: string) => name.startsWith("--");
    const entries = Object.entries(own);
    this.#variables = {
      ...(around === null ? lightThemeVariables : around.#variables),
      ...Object.fromEntries(entries.filter(([name]) => isVariable(name))),
    };
    const valueOf = (name: string) => this.#variables[name];
    this.values = {
      ...Object.fromEntries(
        Object.entries(around?.values ?? {}).filter(([name]) => inherited.has(name)),
      ),
      ...Object.fromEntries(
        entries
          .filter(([name]) => !isVariable(name) && name !== "transform")
          .map(([name, value]) => [name, resolveCssValue(value, valueOf)]),
      ),
    };
  }

  /** The look of an element inside this one. */
  within(element: FakeElement, position: ChildPosition): ComputedStyle {
    let key = `${position} ${element.name} ${element.className}`;
    for (const name of asAttributes) key += ` ${element.getAttribute(name)}`;
    for (const [name, value] of element.style.set) {
      if (name !== "transform") key += ` ${name}:${value}`;
    }
    const known = this.#within.get(key);
    if (known !== undefined) return known;
    const look = new ComputedStyle(element, this, position);
    this.#within.set(key, look);
    return look;
  }

  /**
   * True if this element matches the last part of a selector, and elements around it match the
   * other parts in order.
   */
  #is(parts: readonly Part[]): boolean {
    const last = parts.at(-1);
    if (last === undefined || !this.#matches(last)) return false;
    let left = parts.length - 1;
    for (let around = this.#around; around !== null && left > 0; around = around.#around) {
      const part = parts[left - 1];
      if (part !== undefined && around.#matches(part)) left--;
    }
    return left === 0;
  }

  #matches({ name, classes, without, position }: Part): boolean {
    return (
      (name === "" || name === this.#name) &&
      (position === null || position === this.#position) &&
      classes.every((each) => this.#classes.has(each)) &&
      !without.some((each) => this.#classes.has(each))
    );
  }
}

/** The position of an element among the children of its parent. */
export type ChildPosition = "first" | "middle" | "last";

/** A part of a selector, such as `text.head-index:not(.is-small)`. */
interface Part {
  readonly name: string;
  readonly classes: readonly string[];
  readonly without: readonly string[];
  readonly position: ChildPosition | null;
}

function partOf(text: string): Part {
  const without = [...text.matchAll(/:not\(\.([\w-]+)\)/g)].map(([, name = ""]) => name);
  const rest = text.replaceAll(/:not\([^()]*\)/g, "");
  return {
    name: /^\w*/.exec(rest)?.[0] ?? "",
    classes: [...rest.matchAll(/\.([\w-]+)/g)].map(([, name = ""]) => name),
    without,
    position: rest.endsWith(":first-child")
      ? "first"
      : rest.endsWith(":last-child")
        ? "last"
        : null,
  };
}

/** All rules. Rules that override others come last. */
const ordered = styleRules
  .map(([selector, values]) => {
    const parts = selector.split(" ").map(partOf);
    const weight = parts.reduce(
      (sum, { name, classes, without, position }) =>
        sum +
        100 * (classes.length + without.length + (position === null ? 0 : 1)) +
        (name === "" ? 0 : 1),
      0,
    );
    return { parts, values, weight };
  })
  .toSorted((one, other) => one.weight - other.weight);
