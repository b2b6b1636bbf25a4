import type { LogIndex } from "../../../../raft/index.ts";
import type { LogTableModel } from "../model.ts";
import { placeAfter, type LogTablePlace } from "../scrolling.ts";
import { used } from "../../drawing/view/rove.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

interface LogTable {
  readonly model: () => LogTableModel | null;
  /** Row -1 holds the heads of the columns; place -1 is the label of a row. */
  readonly elementAt: (row: number, at: number) => SVGElement | undefined;
  readonly scrollTo: (index: LogIndex) => void;
  readonly select: ViewContext["select"];
  readonly send: ViewContext["send"];
}

/**
 * Lets the user move through the log table and select in it with the keyboard. The Tab key stops at
 * only one part of the log table. The host learns which entry has the pointer or the focus.
 */
export class LogTableKeys {
  readonly #svg: SVGSVGElement;
  readonly #logTable: LogTable;
  #place: LogTablePlace = { row: -1, index: null };
  #stop: SVGElement | undefined;
  /** True while the log table has the focus, even if the focused element was removed from the picture. */
  #hasFocus = false;
  #hovered: EventTarget | null = null;
  /** The index that the host was told last. */
  #pointed: LogIndex | null = null;

  constructor(element: SVGSVGElement, logTable: LogTable) {
    this.#svg = element;
    this.#logTable = logTable;
    element.addEventListener("keydown", (event) => this.#key(event));
    element.addEventListener("click", ({ target }) => this.#choose(this.#placeOf(target)));
    element.addEventListener("focusin", ({ target }) => {
      const place = this.#placeOf(target);
      if (place !== null) this.#place = place;
      this.#hasFocus = true;
      this.#inContext(place);
      this.#point();
    });
    element.addEventListener("focusout", ({ target, relatedTarget }) => {
      const isTakenOut = relatedTarget === null && target instanceof Element && !target.isConnected;
      if (!isTakenOut) this.#hasFocus = false;
      const staysInside = relatedTarget instanceof Element && element.contains(relatedTarget);
      if (!staysInside) this.#point();
    });
    element.addEventListener("pointerover", ({ target }) => {
      this.#inContext(this.#placeOf(target));
      this.#hovered = target;
      this.#point();
    });
    element.addEventListener("pointerleave", () => {
      this.#hovered = null;
      this.#point();
    });
  }

  /** The focus that a click leaves behind points at nothing, so the highlight goes with the pointer. */
  #point(): void {
    const hasKeyboard = this.#hasFocus && this.#svg.querySelector(":focus-visible") !== null;
    const index = this.#placeOf(this.#hovered)?.index ?? (hasKeyboard ? this.#place.index : null);
    if (index === this.#pointed) return;
    this.#pointed = index;
    this.#logTable.send({ kind: "point", index });
  }

  /** Call this after the log table was drawn, because the window may have moved under the focus. */
  draw(selected: LogIndex | null): void {
    const model = this.#logTable.model();
    if (model === null) return;
    this.#point();
    const chosen = this.#hasFocus ? null : (selected ?? model.columns.at(-1)?.index ?? null);
    const index = this.#place.index ?? chosen;
    const row = Math.max(index === null ? 0 : -1, Math.min(this.#place.row, model.rows.length - 1));
    const element = this.#elementFor({ row, index });
    if (element === undefined) {
      // The place is outside the window until the log table has scrolled there. Until then, the Tab
      // key must lead to another part.
      if (this.#stop?.isConnected !== true) this.#stopAt(this.#logTable.elementAt(0, -1));
      return;
    }
    if (element !== this.#stop) this.#stopAt(element);
    if (this.#hasFocus && document.activeElement !== element) element.focus();
  }

  #stopAt(element: SVGElement | undefined): void {
    this.#stop?.setAttribute("tabindex", "-1");
    element?.setAttribute("tabindex", "0");
    this.#stop = element;
  }

  #elementFor({ row, index }: LogTablePlace): SVGElement | undefined {
    const model = this.#logTable.model();
    if (model === null) return undefined;
    if (index === null) return this.#logTable.elementAt(row, -1);
    return index < model.first ? undefined : this.#logTable.elementAt(row, index - model.first);
  }

  #key(event: KeyboardEvent): void {
    const model = this.#logTable.model();
    if (model === null || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Enter" || event.key === " ") {
      used(event);
      return this.#choose(this.#placeOf(event.target));
    }
    const { first, last, columns, rows } = model;
    const size = { rows: rows.length, first, last, columns: columns.length };
    const next = placeAfter(event.key, this.#place, size);
    if (next === null) return;
    used(event);
    this.#place = next;
    this.#hovered = null;
    if (next.index !== null) this.#logTable.scrollTo(next.index);
    const element = this.#elementFor(next);
    // A place that is not in the window yet gets the focus when it is drawn.
    if (element === undefined) return;
    this.#stopAt(element);
    element.focus();
    element.scrollIntoView({ block: "nearest", inline: "nearest" });
  }

  #choose(place: LogTablePlace | null): void {
    const model = this.#logTable.model();
    if (place === null || model === null) return;
    if (place.index !== null) return this.#logTable.select({ kind: "entry", index: place.index });
    const node = model.rows[place.row]?.node.id;
    if (node !== undefined) this.#logTable.select({ kind: "node", node });
  }

  #placeOf(target: EventTarget | null): LogTablePlace | null {
    const model = this.#logTable.model();
    const element = target instanceof Element ? target.closest("[tabindex]") : null;
    if (model === null || element === null) return null;
    for (let row = -1; row < model.rows.length; row++) {
      for (let at = row < 0 ? 0 : -1; at < model.columns.length; at++) {
        if (this.#logTable.elementAt(row, at) !== element) continue;
        return { row, index: at < 0 ? null : model.first + at };
      }
    }
    return null;
  }

  /**
   * VS Code's context menu asks the page what was clicked. The heads of the columns tell it
   * themselves; this tells it for the cells.
   */
  #inContext(place: LogTablePlace | null): void {
    const node = place === null ? undefined : this.#logTable.model()?.rows[place.row]?.node.id;
    const about =
      place === null || place.index === null
        ? {}
        : { webviewSection: "entry", index: place.index, node };
    const context = JSON.stringify({ ...about, preventDefaultContextMenuItems: true });
    if (this.#svg.dataset["vscodeContext"] !== context)
      this.#svg.dataset["vscodeContext"] = context;
  }
}
