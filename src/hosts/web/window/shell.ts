import { html, render } from "lit";
import { Emitter } from "../../../commands/index.ts";
import { icon } from "../ui/icon.ts";
import { extensionHintText, hideMenu, topBar, type BarItem } from "./bar.ts";
import { magnification } from "./magnify.ts";

export type ActiveFrame = "panel" | "practice" | "sheet";

/** The page around the frames: the bar, the warnings below it, and a place for each frame. */
export class Shell {
  readonly #changed = new Emitter<void>();
  readonly #header = document.createElement("header");
  readonly #items: BarItem[] = [];
  readonly #warnings = new Set<{ readonly text: string }>();
  #front: ActiveFrame = "panel";
  #isSlide = false;

  /**
   * Where a feature puts its frame. The course's outline is shown together with the practice. The lab's
   * list shows and hides itself, beside the panel or a sheet.
   */
  readonly containers = {
    list: Object.assign(createContainer("list"), { hidden: true }),
    panel: createContainer("panel"),
    sheet: createContainer("sheet"),
    outline: createContainer("outline"),
    practice: createContainer("practice"),
  };
  /** These stand above and below the panel on the landing page, in place of the bar. */
  readonly door = {
    head: Object.assign(document.createElement("header"), { className: "door-head" }),
    ways: Object.assign(document.createElement("nav"), { className: "door-ways" }),
  };
  /** Fires when another frame comes to the front, and when a slide begins or ends. */
  readonly onDidChange = this.#changed.event;

  constructor() {
    const main = document.createElement("main");
    main.ariaLabel = "Raft Lab";
    main.append(...Object.values(this.containers));
    const footer = Object.assign(document.createElement("footer"), {
      textContent: extensionHintText(),
    });
    document
      .getElementById("unready")
      ?.after(this.#header, this.door.head, main, this.door.ways, footer);
    render(this.#slideExit(), main);
    window.addEventListener("resize", () => this.#magnify());
    // The browser does not close the menu for a click in a frame.
    window.addEventListener("blur", hideMenu);
    this.#magnify();
    this.refresh();
  }

  get front(): ActiveFrame {
    return this.#front;
  }

  /** True while the page shows the picture alone, in large type. */
  get isSlide(): boolean {
    return this.#isSlide;
  }

  toFront(front: ActiveFrame): void {
    if (front === this.#front) return;
    this.#front = front;
    this.refresh();
    this.#changed.fire();
  }

  showAsSlide(isSlide: boolean): void {
    if (isSlide === this.#isSlide) return;
    this.#isSlide = isSlide;
    document.body.classList.toggle("is-slide", isSlide);
    this.#magnify();
    this.#changed.fire();
  }

  showLandingPage(isLandingPage: boolean): void {
    document.body.classList.toggle("is-door", isLandingPage);
  }

  /** The buttons of the tour or of a lesson must stay in sight, so a low window then loses the bar. */
  showBeats(hasBeats: boolean): void {
    document.body.classList.toggle("has-beats", hasBeats);
  }

  /** Adds an item after the others of its place. */
  add(item: BarItem): void {
    this.#items.push(item);
    this.refresh();
  }

  /** Shows a line below the bar, until the result is disposed. The user cannot close it. */
  warn(text: string): { dispose(): void } {
    const warning = { text };
    this.#warnings.add(warning);
    this.refresh();
    return {
      dispose: () => {
        this.#warnings.delete(warning);
        this.refresh();
      },
    };
  }

  /** Asks the items again whether they are current and offered. A change of the panel does that too. */
  refresh(): void {
    const { panel, sheet, outline, practice } = this.containers;
    panel.hidden = this.#front !== "panel";
    sheet.hidden = this.#front !== "sheet";
    outline.hidden = practice.hidden = this.#front !== "practice";
    const warnings = [...this.#warnings].map(({ text }) => {
      return html`<p class="lasting" role="alert">${icon("warning")}${text}</p>`;
    });
    render([topBar(this.#items), warnings], this.#header);
  }

  #slideExit() {
    const label = "Leave the Slide (Esc)";
    return html`<button
      class="plain slide-exit"
      title=${label}
      aria-label=${label}
      @click=${() => this.showAsSlide(false)}
    >
      ${icon("screen-normal")}
    </button>`;
  }

  #magnify(): void {
    const scale = magnification(innerWidth, innerHeight, this.#isSlide);
    document.documentElement.style.setProperty("--scale", String(scale));
  }
}

function createContainer(name: string): HTMLElement {
  return Object.assign(document.createElement("div"), { className: `place ${name}-place` });
}
