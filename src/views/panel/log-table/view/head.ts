import type { LogTableColumn, LogTableModel } from "../model.ts";
import type { LogTableShape } from "../shape.ts";
import { withCommand } from "../words.ts";
import type { Say } from "../../../wording/index.ts";
import { move, setText, set, show, svg } from "../../drawing/view/svg.ts";
import { textSize, textWidth } from "../../drawing/view/text-size.ts";

export interface HeadScene {
  readonly model: LogTableModel;
  readonly shape: LogTableShape;
  readonly width: number;
  readonly isSelected: boolean;
  readonly isPaper: boolean;
  readonly say: Say;
}

/** The top and the height of the stack that shows how many nodes hold an entry. */
export const stackTop = 24;
export const stackHeight = 26;
const whySize = 10;
/** Up to this many nodes, the stack has a box for each copy. With more nodes, it is a single bar. */
const mostBoxes = 9;

/** An entry from an earlier term is on a majority, and must still wait (§5.4.2). */
const hourglass = "M-3.2 -3.2h6.4v1.4l-6.4 6v1.4h6.4v-1.4l-6.4 -6z";
const warning = "M0 -4.5a4.5 4.5 0 1 1 0 9a4.5 4.5 0 1 1 0 -9M0 -2.4v2.6M0 1.9v0.4";

/** The head of a column: its index, how many nodes hold the entry, and why it is not committed. */
export class ColumnHead {
  readonly element = svg("g", { role: "button", tabindex: "-1" });
  readonly #area = svg("rect", { class: "head-area", rx: 2 });
  readonly #index = svg("text", {
    class: "head-index mono",
    "text-anchor": "middle",
    "aria-hidden": "true",
  });
  readonly #copies = svg("text", {
    class: "head-copies mono",
    "text-anchor": "middle",
    "aria-hidden": "true",
  });
  readonly #why = svg("text", { class: "head-why", "aria-hidden": "true" });
  readonly #stack = svg("g");
  readonly #sign = svg("path");
  readonly #title = svg("title");
  #boxes: readonly SVGRectElement[] = [];
  #drawn = "";

  constructor() {
    this.element.append(
      this.#title,
      this.#area,
      this.#stack,
      this.#index,
      this.#why,
      this.#copies,
      this.#sign,
    );
  }

  draw(column: LogTableColumn, scene: HeadScene): void {
    const { model, shape, width, isSelected } = scene;
    const key = JSON.stringify([column, width, isSelected, model.count, shape.density]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const { index, isCommitted, isBroken, isWaiting } = column;
    const states = [
      isCommitted ? " is-committed" : "",
      isSelected ? " is-selected" : "",
      isBroken ? " is-broken" : "",
      isWaiting ? " is-waiting" : "",
    ];
    set(this.element, {
      class: `head${states.join("")}`,
      "data-index": index,
      "data-vscode-context": JSON.stringify({
        webviewSection: "entry",
        index,
        preventDefaultContextMenuItems: true,
      }),
    });
    set(this.#area, { x: 0, y: 4, width, height: shape.top - 10 });
    this.#drawWords(column, scene);
    this.#drawStack(column, scene);
    setText(this.#title, headLabel(column, scene));
  }

  #drawWords(column: LogTableColumn, scene: HeadScene): void {
    const { index, copies, isWaiting, isBroken } = column;
    const { shape, width, model, isPaper } = scene;
    const isNarrow = shape.density === "narrow";
    const digits = String(index).length;
    const size = Math.min(shape.density === "full" ? 10.5 : 9.5, (width - 2) / (0.61 * digits));
    const hasSign = isWaiting || isBroken;
    const isBeside = hasSign && !isNarrow;
    const number = digits * size * 0.61;
    // If an entry is not committed yet, the head offers to explain why.
    const isOpen = !isPaper && column.term !== null && !column.isCommitted && !isBroken;
    const left = width - 2 - number - (isBeside ? 11 : 0);
    const why = !isOpen ? "" : left > 28 ? scene.say("why?") : left > 9 ? "?" : "";
    const whyWidth = why === "" ? 0 : textWidth(why, `${whySize}px`) + 4;
    const start = (width - number - whyWidth + (isBeside ? 11 : 0)) / 2;
    setText(this.#index, String(index));
    set(this.#index, { x: start + number / 2, y: isNarrow ? 14 : 18 });
    textSize(this.#index, size);
    setText(this.#why, why);
    set(this.#why, { x: start + number + 4, y: isNarrow ? 14 : 18 });
    textSize(this.#copies, shape.density === "full" ? 9.5 : 9);
    const full = `${copies}/${model.count}`;
    const isFull = shape.density === "full" && full.length * 5.9 < width;
    setText(this.#copies, isNarrow && hasSign ? "" : isFull ? full : String(copies));
    set(this.#copies, { x: width / 2, y: isNarrow ? 26 : stackTop + stackHeight + 12 });
    show(this.#sign, hasSign);
    if (!hasSign) return;
    set(this.#sign, {
      d: isBroken ? warning : hourglass,
      class: isBroken ? "head-broken" : "head-wait",
    });
    move(
      this.#sign,
      isNarrow ? width / 2 : start - 5.5,
      isNarrow ? (isBroken ? 23.5 : 21) : isBroken ? 14.5 : 12,
    );
  }

  #drawStack({ copies }: LogTableColumn, { model, shape, width }: HeadScene): void {
    const isNarrow = shape.density === "narrow";
    const count = isNarrow ? 0 : model.count > mostBoxes ? 2 : model.count;
    if (this.#boxes.length !== count) {
      this.#boxes = Array.from({ length: count }, () => svg("rect", { rx: 0.5 }));
      this.#stack.replaceChildren(...this.#boxes);
    }
    const wide = Math.min(12, width - 8);
    const x = width / 2 - wide / 2;
    if (model.count > mostBoxes) {
      const [all, held] = this.#boxes;
      const high = stackHeight * (copies / model.count);
      if (all === undefined || held === undefined) return;
      set(all, { x, y: stackTop, width: wide, height: stackHeight, class: "stack" });
      const y = stackTop + stackHeight - high;
      set(held, { x, y, width: wide, height: high, class: "stack is-held" });
      return;
    }
    const high = stackHeight / model.count;
    for (const [at, box] of this.#boxes.entries()) {
      const y = stackTop + stackHeight - (at + 1) * high + 0.75;
      const state = at < copies ? "stack is-held" : "stack";
      set(box, { x, y, width: wide, height: Math.max(high - 1.5, 1), class: state });
    }
  }
}

export function headLabel(column: LogTableColumn, { model, say }: HeadScene): string {
  const { index, term, copies, command, isCommitted } = column;
  const standing = standingOf(column, say);
  if (term === null && isCommitted)
    return say("index {0}: before the known part of the logs", index);
  if (term === null) return say("index {0}: not in the most up-to-date log", index);
  return say(
    "index {0}, term {1}. Copies: {2} of {3}, {4}",
    index,
    withCommand(term, command),
    copies,
    model.count,
    standing,
  );
}

function standingOf({ isCommitted, isWaiting, isBroken }: LogTableColumn, say: Say): string {
  if (isBroken) return say("a committed entry was lost");
  if (isCommitted) return say("committed");
  return isWaiting
    ? say("not committed: it is from an earlier term (§5.4.2)")
    : say("not committed");
}
