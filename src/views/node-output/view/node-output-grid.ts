import { html, render } from "lit";
import { setTermColours } from "../../frame/view/index.ts";
import { copiedText } from "../copied-text.ts";
import { arrangementFor, type OpenNodeOutputModel, type OutputArrangement } from "../model.ts";
import { timeTravelKeys, type NodeOutputCommand } from "../protocol.ts";
import { bareTimeText } from "../../wording/index.ts";
import type { NodeOutputRequest } from "../decode-request.ts";
import { listenToGridKeys, setTabStop } from "./grid-keys.ts";
import { headerRow } from "./header-row.ts";
import { lineRows } from "./line-rows.ts";

export interface GridOptions {
  readonly send: (request: NodeOutputRequest) => void;
  /** Keeps the arrangement that the user has chosen; null if it depends on the width. */
  readonly keep: (arrangement: OutputArrangement | null) => void;
  readonly arrangement: OutputArrangement | null;
}

/** If the page is within this many pixels of its end, it counts as being at the end. */
const endSlack = 30;
/** If the user scrolls within this many pixels of the first or last line, the page asks for more lines. */
const edge = 40;
/** While the user reads older lines, the page keeps about this many lines at most. */
const maxWhileReading = 700;

const commandOf: ReadonlyMap<string, NodeOutputCommand> = new Map(Object.entries(timeTravelKeys));

/** A line that the user sees, and its height on the screen. */
interface Anchor {
  readonly at: string;
  readonly top: number;
}

/** The output of all nodes: a head, the lines, and the position to which the user has scrolled. */
export class NodeOutputGrid {
  readonly element = document.createElement("main");
  readonly #options: GridOptions;
  readonly #scroller = document.createElement("div");
  readonly #grid = document.createElement("div");
  readonly #newest = document.createElement("div");
  readonly #none = document.createElement("p");
  readonly #notice = document.createElement("p");
  readonly #title = document.createElement("h1");
  #chosen: OutputArrangement | null;
  #model: OpenNodeOutputModel | null = null;
  #drawn: OutputArrangement | null = null;
  /** True if the newest line is in sight and must stay so when lines are added. */
  #follows = true;
  #top = 0;
  /** True if a key has asked for another moment that has not come yet. */
  #isStepping = false;
  /** True if the page has asked for other lines that have not come yet. */
  #isAsking = false;

  constructor(options: GridOptions) {
    this.#options = options;
    this.#chosen = options.arrangement;
    this.element.className = "node-output";
    this.#scroller.className = "scroller";
    this.#newest.className = "newest";
    this.#grid.setAttribute("role", "grid");
    this.#none.className = "no-prints";
    this.#scroller.append(this.#grid, this.#none);
    this.#title.className = "visually-hidden";
    this.#notice.className = "run-notice";
    this.element.append(this.#title, this.#notice, this.#scroller, this.#newest);
    this.#scroller.addEventListener("scroll", () => this.#scrolled());
    this.#grid.addEventListener("click", ({ target }) => {
      const line = target instanceof Element ? target.closest<HTMLElement>(".line") : null;
      // A user who has selected text wants to copy it, not to travel.
      if (line !== null && document.getSelection()?.isCollapsed !== false) this.#travel(line);
    });
    this.#grid.addEventListener("copy", (event) => this.#copy(event));
    listenToGridKeys(this.#grid, (line) => this.#travel(line));
    document.addEventListener("keydown", (event) => this.#travelByKey(event));
    selectWithinColumns(this.#grid);
    new ResizeObserver(() => this.#redraw()).observe(this.#scroller);
  }

  draw(model: OpenNodeOutputModel): void {
    const before = this.#model;
    this.#model = model;
    // `before` changes only when other lines come, so the request is answered.
    if (before?.before !== model.before) this.#isAsking = false;
    const { metadata } = model;
    const { nodes, moment } = metadata;
    const arrangement = arrangementFor(this.#chosen, nodes.length, this.#scroller.clientWidth);
    const anchor = this.#anchor();
    this.#grid.className = arrangement;
    this.#grid.style.setProperty("--columns", String(nodes.length));
    setTermColours(this.#grid, metadata.termColours, before?.metadata.termColours);
    const longest = bareTimeText(model.lines.at(-1)?.time ?? 0).length;
    this.#grid.style.setProperty("--time-length", String(longest));
    this.#title.textContent = "Node output";
    this.#grid.setAttribute("aria-label", this.#title.textContent);
    this.#notice.hidden = metadata.notice === undefined;
    this.#notice.textContent = metadata.notice ?? "";
    this.#none.hidden = metadata.prints === undefined || model.lines.length > 0;
    this.#none.textContent =
      metadata.prints === "unrecorded"
        ? "In real time, your prints are in the test output. In virtual time, they appear here."
        : "Your nodes have printed nothing.";
    const head = headerRow(metadata, arrangement, {
      arrange: (wanted) => this.#arrange(wanted),
      open: (node) => this.#options.send({ kind: "open", node }),
    });
    render(html`${head}${lineRows(model, arrangement)}`, this.#grid);
    if (this.#grid.querySelector('.line[tabindex="0"]') === null) {
      setTabStop(this.#grid, [...this.#grid.querySelectorAll<HTMLElement>(".line")].at(-1));
    }
    const hasMoved = moment !== (before?.metadata.moment ?? null);
    this.#drawn = arrangement;
    this.#scroll(hasMoved, moment, anchor);
    this.#drawNewest();
    this.#gatherLess();
  }

  #redraw(): void {
    if (this.#model === null || this.#scroller.clientWidth === 0) return;
    const { nodes } = this.#model.metadata;
    const fitting = arrangementFor(this.#chosen, nodes.length, this.#scroller.clientWidth);
    if (fitting !== this.#drawn) this.draw(this.#model);
    else if (this.#follows) this.#toEnd();
  }

  /**
   * Changes the arrangement. If the user chooses the one that fits the width, the choice is not kept, and
   * the arrangement depends on the width again.
   */
  #arrange(wanted: OutputArrangement): void {
    const model = this.#model;
    if (model === null) return;
    const { length } = model.metadata.nodes;
    const fitting = arrangementFor(null, length, this.#scroller.clientWidth);
    this.#chosen = wanted === fitting ? null : wanted;
    this.#options.keep(this.#chosen);
    this.draw(model);
  }

  #travel({ dataset }: HTMLElement): void {
    this.#options.send({ kind: "travel", seq: Number(dataset["seq"]) });
  }

  #scroll(hasMoved: boolean, moment: number | null, anchor: Anchor | null): void {
    if (moment === null) {
      // After the return from the past, the user wants to see the newest lines.
      if (hasMoved) this.#follows = true;
      if (this.#follows) return this.#toEnd();
    } else {
      this.#follows = false;
      if (hasMoved && this.#showNow()) return;
    }
    this.#keepInPlace(anchor);
  }

  /** Brings the line of the panel's moment into sight. Returns true if the page had to scroll. */
  #showNow(): boolean {
    const now = [...this.#grid.querySelectorAll<HTMLElement>(".is-now")].at(-1);
    if (now === undefined) return false;
    // The arrow keys then go on from the line of this moment, and a screen reader reads it.
    const hasFocus = this.#grid.querySelector(".line:focus") !== null;
    if (this.#isStepping && hasFocus) now.focus({ preventScroll: true });
    this.#isStepping = false;
    const { top, bottom } = now.getBoundingClientRect();
    const frame = this.#scroller.getBoundingClientRect();
    const head = this.#grid.firstElementChild?.clientHeight ?? 0;
    if (top >= frame.top + head && bottom <= frame.bottom) return false;
    now.scrollIntoView({ block: "center", inline: "nearest" });
    return true;
  }

  /** The first line that the user sees; null if the page follows the newest line. */
  #anchor(): Anchor | null {
    if (this.#follows) return null;
    const { top } = this.#scroller.getBoundingClientRect();
    for (const line of this.#grid.querySelectorAll<HTMLElement>(".line")) {
      const box = line.getBoundingClientRect();
      if (box.bottom > top + 30) return { at: line.dataset["at"] ?? "", top: box.top };
    }
    return null;
  }

  /** Keeps the line that the user reads in its place, even if lines above it change. */
  #keepInPlace(anchor: Anchor | null): void {
    if (anchor === null) return;
    const line = this.#grid.querySelector(`.line[data-at="${anchor.at}"]`);
    if (line !== null) this.#scroller.scrollTop += line.getBoundingClientRect().top - anchor.top;
  }

  #toEnd(): void {
    this.#scroller.scrollTop = this.#scroller.scrollHeight;
  }

  #scrolled(): void {
    const model = this.#model;
    if (model === null) return;
    const { scrollTop, clientHeight, scrollHeight } = this.#scroller;
    const { moment, hasEarlier, hasLater } = model.metadata;
    const isAtEnd = scrollTop + clientHeight >= scrollHeight - endSlack;
    // A page that gets smaller is no longer at its end, although the user has not scrolled up.
    const isUp = scrollTop < this.#top;
    this.#top = scrollTop;
    this.#follows = (isAtEnd || (this.#follows && !isUp)) && !hasLater && moment === null;
    this.#drawNewest();
    const first = model.lines[0]?.at ?? 0;
    const last = model.lines.at(-1)?.at ?? 0;
    if (hasEarlier && scrollTop < edge) this.#look(first);
    else if (hasLater && scrollTop + clientHeight > scrollHeight - edge) this.#look(last);
  }

  /**
   * While the user reads older lines, new ones need not be collected. Then the page asks only for the lines
   * around the visible ones.
   */
  #gatherLess(): void {
    const { lines, metadata } = this.#model ?? { lines: [], metadata: undefined };
    if (this.#follows || metadata?.hasLater !== false) return;
    if (lines.length <= maxWhileReading) return;
    const anchor = this.#anchor();
    if (anchor !== null) this.#look(Number(anchor.at));
  }

  #look(at: number): void {
    if (this.#isAsking) return;
    this.#isAsking = true;
    this.#options.send({ kind: "look", at });
  }

  #drawNewest(): void {
    const model = this.#model;
    if (model === null) return;
    const isPast = model.metadata.moment !== null;
    const label = isPast ? "Back to live" : "Newest lines";
    this.#newest.hidden = this.#follows;
    render(
      html`<button class="button" @click=${() => this.#toNewest()}>
        <i class="codicon codicon-arrow-down" aria-hidden="true"></i>${label}
      </button>`,
      this.#newest,
    );
  }

  #toNewest(): void {
    const { moment, hasLater } = this.#model?.metadata ?? {};
    this.#follows = true;
    if (moment !== null || hasLater === true) this.#options.send({ kind: "newest" });
    this.#toEnd();
    this.#drawNewest();
  }

  /**
   * A click on a line leaves the focus here, so the panel's keys for going through time must work here,
   * too.
   */
  #travelByKey(event: KeyboardEvent): void {
    if (this.element.hidden || event.ctrlKey || event.metaKey || event.altKey) return;
    const key = `${event.shiftKey ? "shift+" : ""}${event.key.toLowerCase()}`;
    const command = commandOf.get(key);
    if (command !== undefined) {
      this.#isStepping = true;
      this.#options.send({ kind: "run", command });
    } else if (key === "l") this.#toNewest();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  #copy(event: ClipboardEvent): void {
    const model = this.#model;
    const wanted = new Set(selectedLines(this.#grid));
    if (model === null || wanted.size === 0) return;
    const names = new Map(model.metadata.nodes.map(({ id, name }) => [id, name]));
    const lines = model.lines.filter(({ at }) => wanted.has(at));
    event.clipboardData?.setData(
      "text/plain",
      copiedText(lines, (id) => names.get(id) ?? id),
    );
    event.preventDefault();
  }
}

/**
 * Keeps a selection within the column in which it began. Otherwise a selection over several lines would
 * contain the lines of all other nodes, too.
 */
function selectWithinColumns(grid: HTMLElement): void {
  const rule = new CSSStyleSheet();
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, rule];
  grid.addEventListener("pointerdown", ({ target }) => {
    const cell = target instanceof Element ? target.closest(".cell") : null;
    const index = [...(cell?.parentElement?.children ?? [])].findIndex((each) => each === cell) + 1;
    void rule.replace(index === 0 ? "" : `.cell:not(:nth-child(${index})) { user-select: none; }`);
  });
}

/** The numbers of the selected lines. Empty if there is only one: then just the selected text is copied. */
function selectedLines(grid: HTMLElement): readonly number[] {
  const selection = document.getSelection();
  if (selection === null || selection.isCollapsed || selection.rangeCount === 0) return [];
  const range = selection.getRangeAt(0);
  const found = [...grid.querySelectorAll<HTMLElement>(".line")].filter(
    (line) =>
      range.intersectsNode(line) &&
      getComputedStyle(line.parentElement ?? line).userSelect !== "none",
  );
  return found.length < 2 ? [] : found.map((line) => Number(line.dataset["at"]));
}
