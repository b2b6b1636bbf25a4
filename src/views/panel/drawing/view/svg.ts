const namespace = "http://www.w3.org/2000/svg";

export type Attributes = Readonly<Record<string, string | number | null>>;

/** Creates an element of an SVG picture. */
export function svg<Name extends keyof SVGElementTagNameMap>(
  name: Name,
  attributes: Attributes = {},
  ...children: readonly (Node | string)[]
): SVGElementTagNameMap[Name] {
  const element = document.createElementNS(namespace, name);
  setAttributes(element, attributes);
  element.append(...children);
  return element;
}

/**
 * Sets only the attributes that differ, because each one costs a new layout. Null removes an
 * attribute.
 */
export function setAttributes(element: Element, attributes: Attributes): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === null) {
      if (element.hasAttribute(name)) element.removeAttribute(name);
      continue;
    }
    const text = typeof value === "number" ? String(Math.round(value * 100) / 100) : value;
    if (element.getAttribute(name) !== text) element.setAttribute(name, text);
  }
}

/** Sets the text of an element if it differs. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

/** The values that were set last. To read them back from the style would cost more than to set them. */
const shown = new WeakMap<Element, boolean>();
const moved = new WeakMap<Element, string>();

/** Shows or hides an element without removing it from the page. */
export function setVisible(element: SVGElement | HTMLElement, isShown: boolean): void {
  if (shown.get(element) === isShown) return;
  shown.set(element, isShown);
  element.style.display = isShown ? "" : "none";
}

/** Moves an element of a picture. It uses the style, which costs less than the attribute. */
export function move(element: SVGElement, x: number, y: number, degrees = 0): void {
  const turn = degrees === 0 ? "" : ` rotate(${Math.round(degrees * 10) / 10}deg)`;
  const transform = `translate(${Math.round(x * 10) / 10}px, ${Math.round(y * 10) / 10}px)${turn}`;
  if (moved.get(element) === transform) return;
  moved.set(element, transform);
  element.style.transform = transform;
}

/** Elements by key. Elements that stay are used again, and the others are removed. */
export class ElementPool<Key, Item extends { readonly element: Element }> {
  readonly #items = new Map<Key, Item>();
  readonly #parent: Element;
  readonly #create: (key: Key) => Item;

  constructor(parent: Element, create: (key: Key) => Item) {
    this.#parent = parent;
    this.#create = create;
  }

  get(key: Key): Item | undefined {
    return this.#items.get(key);
  }

  items(): Iterable<Item> {
    return this.#items.values();
  }

  /**
   * Draws an element for each of these keys, and removes all others. New elements come last; the
   * order of older ones stays.
   */
  draw<Data>(all: Iterable<readonly [Key, Data]>, draw: (item: Item, data: Data) => void): void {
    const left = new Set(this.#items.keys());
    for (const [key, data] of all) {
      left.delete(key);
      let item = this.#items.get(key);
      if (item === undefined) {
        item = this.#create(key);
        this.#items.set(key, item);
        this.#parent.append(item.element);
      }
      draw(item, data);
    }
    for (const key of left) {
      this.#items.get(key)?.element.remove();
      this.#items.delete(key);
    }
  }
}
