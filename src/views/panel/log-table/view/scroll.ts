import type { LogIndex } from "../../../../raft/index.ts";
import { maxColumns } from "../columns.ts";
import { firstIndexAfterScroll, type ScrollState } from "../scrolling.ts";
import { capturePointer } from "../../drawing/view/capture-pointer.ts";
import { beginsDrag, isReleased } from "../../drawing/view/drag.ts";
import { codicon, html } from "../../drawing/view/html.ts";
import { consumeEvent } from "../../drawing/view/roving-tabindex.ts";
import type { Send } from "../../drawing/view/view.ts";
import type { LogTableContext } from "./context.ts";

/** How far the wheel must turn to scroll by one column. */
const wheelStep = 30;

/**
 * The part of the logs that is visible: the end, which the log table follows, or a position to which the
 * user has scrolled.
 */
export class LogTableScroll {
  readonly element = html("div", "log-table-scroll");
  readonly #track = html("div", "scroll-track");
  readonly #thumb = html("div", "scroll-thumb");
  readonly #jump = html("button", "scroll-jump");
  readonly #send: Send;
  readonly #redraw: () => void;
  #context: LogTableContext | null = null;
  /** The first visible index; null follows the end of the logs. */
  #first: LogIndex | null = null;
  /** The table followed the end of the logs until the cursor of a file led away from it. */
  #isLedByCursor = false;
  #asked = "";
  #turned = 0;

  constructor(send: Send, logTable: HTMLElement, redraw: () => void) {
    this.#send = send;
    this.#redraw = redraw;
    this.#track.append(this.#thumb);
    this.element.append(this.#track, this.#jump);
    this.#jump.addEventListener("click", () => this.#go(null));
    logTable.addEventListener("wheel", (event) => this.#wheel(event, logTable), { passive: false });
    this.#track.addEventListener("pointerdown", (event) => this.#grab(event));
  }

  get first(): LogIndex | null {
    return this.#first;
  }

  draw(context: LogTableContext): void {
    this.#context = context;
    const { model, left, scale } = context;
    const fit = model.columns.length;
    const hasReachedEnd = model.first + fit > model.last && model.first <= (this.#first ?? 0);
    if (hasReachedEnd) this.#first = null;
    this.#ask();
    const isLong = model.last > fit;
    this.element.classList.toggle("is-unused", !isLong);
    if (!isLong) return;
    this.element.style.marginLeft = `${left * scale}px`;
    this.#thumb.style.left = `${((model.first - 1) / model.last) * 100}%`;
    this.#thumb.style.width = `${Math.max(3, (fit / model.last) * 100)}%`;
    this.#jump.disabled = this.#first === null;
    if (this.#jump.childElementCount > 0) return;
    this.#jump.append(codicon("chevron-right"));
    this.#jump.title = "Jump to the end of the logs";
    this.#jump.setAttribute("aria-label", this.#jump.title);
  }

  /** Scrolls until the column of an index is visible. */
  reveal(index: LogIndex): void {
    if (this.#context === null) return;
    const { first, last, columns } = this.#context.model;
    const isVisible = index >= first && index < first + columns.length;
    if (!isVisible && index <= last) this.#go(index === last ? null : index);
  }

  /** Shows the entry at the cursor of a file. When the cursor leaves, new entries come into sight again. */
  followCursor(index: LogIndex | null): void {
    const wasFollowing = this.#first === null || this.#isLedByCursor;
    if (index !== null) this.reveal(index);
    else if (wasFollowing) this.#go(null);
    this.#isLedByCursor = wasFollowing;
  }

  #state(): ScrollState | null {
    if (this.#context === null) return null;
    const { last, columns } = this.#context.model;
    return { first: this.#first, last, fit: columns.length };
  }

  #go(first: LogIndex | null): void {
    this.#isLedByCursor = false;
    if (this.#context === null || first === this.#first) return;
    this.#first = first;
    // The host sends nothing if its window stays the same, which it may at both ends of the logs.
    const known = this.#context.picture.logTable;
    const hasEnd = known.first + known.commands.length > known.last;
    if (first === null ? hasEnd : first === known.first) this.#redraw();
    this.#ask();
  }

  #ask(): void {
    if (this.#context === null) return;
    const columns = maxColumns(this.#context.right);
    const wanted = `${this.#first} ${columns}`;
    if (wanted === this.#asked) return;
    this.#asked = wanted;
    this.#send({ kind: "look", first: this.#first, columns });
  }

  #wheel(event: WheelEvent, logTable: HTMLElement): void {
    const state = this.#state();
    if (state === null || event.ctrlKey || state.last <= state.fit) return;
    const region = logTable.parentElement ?? logTable;
    // If the rows themselves scroll, the wheel scrolls them. With Shift, it scrolls along the logs.
    const isTall = region.scrollHeight > region.clientHeight + 1;
    const isAlong = Math.abs(event.deltaX) > Math.abs(event.deltaY);
    const turn = isAlong ? event.deltaX : isTall && !event.shiftKey ? 0 : event.deltaY;
    if (turn === 0) return;
    consumeEvent(event);
    this.#turned += turn;
    const by = Math.trunc(this.#turned / wheelStep);
    if (by === 0) return;
    this.#turned -= by * wheelStep;
    this.#go(firstIndexAfterScroll(state, by));
  }

  #grab(event: PointerEvent): void {
    if (!beginsDrag(event)) return;
    consumeEvent(event);
    const isThumb = event.target === this.#thumb;
    const { left, width } = this.#track.getBoundingClientRect();
    const start = this.#thumb.getBoundingClientRect();
    const held = isThumb ? event.clientX - start.left : start.width / 2;
    capturePointer(this.#track, event);
    const end = () => this.#track.removeEventListener("pointermove", drag);
    const drag = (moved: PointerEvent) => {
      if (isReleased(moved)) return end();
      const state = this.#state();
      if (state === null) return;
      const wanted = Math.round(((moved.clientX - held - left) / width) * state.last) + 1;
      this.#go(firstIndexAfterScroll({ ...state, first: wanted }, 0));
    };
    drag(event);
    this.#track.addEventListener("pointermove", drag);
    this.#track.addEventListener("pointerup", end, { once: true });
    this.#track.addEventListener("pointercancel", end, { once: true });
  }
}
