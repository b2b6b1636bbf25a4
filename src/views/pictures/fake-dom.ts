import { createFakeCanvas } from "./text-width.ts";

// A stand-in for the page of a browser, with only what the views of the panel need: elements that
// keep the values they are given. It has no layout and no events.

/** A text inside an element. */
export class FakeTextNode {
  readonly textContent: string;

  constructor(text: string) {
    this.textContent = text;
  }
}

/** An element of the page. It belongs to a picture, or to the text around it. */
export class FakeElement {
  readonly name: string;
  readonly attributes = new Map<string, string>();
  readonly style: FakeStyle = newStyle();
  childNodes: readonly (FakeElement | FakeTextNode)[] = [];
  parentNode: FakeElement | null = null;
  hidden = false;

  constructor(name: string) {
    this.name = name;
  }

  get classList(): ClassList {
    return new ClassList(this);
  }

  /** VS Code's menus and the tests use this data. Nothing here reads it. */
  get dataset(): Record<string, string> {
    return {};
  }

  get className(): string {
    return this.attributes.get("class") ?? "";
  }

  set className(name: string) {
    this.attributes.set("class", name);
  }

  get textContent(): string {
    return this.childNodes.map((each) => each.textContent).join("");
  }

  set textContent(text: string) {
    this.replaceChildren(text);
  }

  get children(): readonly FakeElement[] {
    return this.childNodes.filter((each) => each instanceof FakeElement);
  }

  get childElementCount(): number {
    return this.children.length;
  }

  get isConnected(): boolean {
    return this.parentNode !== null;
  }

  get lastChild(): FakeElement | FakeTextNode | null {
    return this.childNodes.at(-1) ?? null;
  }

  append(...added: readonly (FakeElement | FakeTextNode | string)[]): void {
    const nodes = added.flatMap((each) => {
      if (typeof each === "string") return each === "" ? [] : [new FakeTextNode(each)];
      if (each instanceof FakeElement) {
        each.remove();
        each.parentNode = this;
      }
      return [each];
    });
    this.childNodes = [...this.childNodes, ...nodes];
  }

  replaceChildren(...children: readonly (FakeElement | FakeTextNode | string)[]): void {
    for (const each of this.children) each.parentNode = null;
    this.childNodes = [];
    this.append(...children);
  }

  remove(): void {
    const parent = this.parentNode;
    if (parent === null) return;
    parent.childNodes = parent.childNodes.filter((each) => each !== this);
    this.parentNode = null;
  }

  hasAttribute(name: string): boolean {
    return this.attributes.has(name);
  }

  getAttribute(name: string): string | null {
    return this.attributes.get(name) ?? null;
  }

  setAttribute(name: string, value: string): void {
    this.attributes.set(name, value);
  }

  removeAttribute(name: string): void {
    this.attributes.delete(name);
  }

  addEventListener(): void {
    // Nobody can click here.
  }

  getContext(): ReturnType<typeof createFakeCanvas> {
    return createFakeCanvas();
  }
}

class ClassList {
  readonly #element: FakeElement;

  constructor(element: FakeElement) {
    this.#element = element;
  }

  contains(name: string): boolean {
    return this.#names().includes(name);
  }

  add(name: string): void {
    this.toggle(name, true);
  }

  remove(name: string): void {
    this.toggle(name, false);
  }

  toggle(name: string, isWanted = !this.contains(name)): void {
    const others = this.#names().filter((each) => each !== name);
    this.#element.className = [...others, ...(isWanted ? [name] : [])].join(" ");
  }

  #names(): readonly string[] {
    return this.#element.className.split(" ").filter((each) => each !== "");
  }
}

/**
 * The styles that were set by `style.fontSize = …` or `style.setProperty("--term", …)`, under their
 * CSS names.
 */
export interface FakeStyle {
  readonly set: ReadonlyMap<string, string>;
  getPropertyValue(name: string): string;
  setProperty(name: string, value: string): void;
}

function newStyle(): FakeStyle {
  const set = new Map<string, string>();
  const getPropertyValue = (name: string) => set.get(name) ?? "";
  const setProperty = (name: string, value: string) => {
    if (value === "") set.delete(name);
    else set.set(name, value);
  };
  return new Proxy<FakeStyle>(
    { set, getPropertyValue, setProperty },
    {
      get: (style, name) =>
        name in style ? Reflect.get(style, name) : getPropertyValue(inCss(String(name))),
      set: (_, name, value) => {
        setProperty(inCss(String(name)), String(value));
        return true;
      },
    },
  );
}

/** The CSS name of a style: `fontSize` becomes `font-size`. */
function inCss(name: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

/**
 * Puts the stand-in where code expects the page of a browser. It stays there as long as this thread
 * runs.
 */
export function installFakeDom(): void {
  const matchMedia = () => ({ matches: false });
  const document = {
    activeElement: null,
    body: new FakeElement("body"),
    documentElement: new FakeElement("html"),
    createElement: (name: string) => new FakeElement(name),
    createElementNS: (_: string, name: string) => new FakeElement(name),
  };
  Object.assign(globalThis, {
    document,
    window: { matchMedia },
    matchMedia,
    // No theme sets a font here.
    getComputedStyle: () => ({ getPropertyValue: () => "" }),
    Element: FakeElement,
    SVGElement: FakeElement,
    HTMLElement: FakeElement,
  });
}
