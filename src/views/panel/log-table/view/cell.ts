import { cellFonts, cellPadding, noOpDot, prefixGap } from "../columns.ts";
import type { LogTableCell } from "../model.ts";
import { noOpCommand } from "../../protocol/protocol.ts";
import { setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { cutToFit, firstThatFits, textWidth } from "../../drawing/view/text-size.ts";

export interface CellLook extends Pick<LogTableCell, "kind" | "term" | "command"> {
  readonly width: number;
  readonly height: number;
  /** Stands before the command, in small letters. */
  readonly prefix: string;
  /** Another entry is committed at this index, so this one will be replaced. */
  readonly isStruck?: boolean;
  readonly isUnsaved?: boolean;
  readonly isBroken?: boolean;
}

/** An entry as a chip in the colour of its term: filled if it is committed, and dashed if not. */
export class LogCellView {
  readonly element = svg("g", { role: "button", tabindex: "-1" });
  /** The whole text of the cell, for screen readers and for the tooltip. Nothing is cut here. */
  readonly #title = svg("title");
  readonly #box = svg("rect", { class: "cell-box", x: 2, y: 0.5, rx: 4 });
  readonly #prefix = svg("text", { class: "cell-term mono", "aria-hidden": "true" });
  readonly #command = svg("text", { "text-anchor": "middle", "aria-hidden": "true" });
  readonly #strike = svg("path", { class: "cell-strike" });
  readonly #unsaved = svg("circle", { class: "cell-unsaved" });
  #drawn = "";

  constructor() {
    this.element.append(this.#title, this.#box, this.#strike);
    this.element.append(this.#prefix, this.#command, this.#unsaved);
  }

  get showsDot(): boolean {
    return this.#command.textContent === noOpDot;
  }

  draw(look: CellLook): void {
    const key = JSON.stringify(look);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const { kind, term, width, height, isUnsaved = false, isBroken = false } = look;
    this.element.style.setProperty("--term", termColour(term));
    setAttributes(this.element, { class: `cell is-${kind}${isBroken ? " is-broken" : ""}` });
    setAttributes(this.#box, { width: width - 4, height: height - 1 });
    setAttributes(this.#unsaved, { cx: width - 4, cy: height - 2, r: isUnsaved ? 3 : 0 });
    this.#drawTexts(look);
  }

  label(text: string): void {
    setText(this.#title, text);
  }

  #drawTexts({ command, prefix, width, height, isStruck = false }: CellLook): void {
    const isNoOp = command === noOpCommand;
    const font = isNoOp ? cellFonts.noOp : cellFonts.command;
    const gap = prefix === "" || command === "" ? 0 : prefixGap;
    const indent = textWidth(prefix, cellFonts.prefix) + gap;
    const room = Math.max(0, Math.ceil(width - cellPadding - indent));
    const text = isNoOp
      ? (firstThatFits([command], room, font) ?? noOpDot)
      : cutToFit(command, room, font);
    const commandWidth = textWidth(text, font);
    const [x, middle] = [(width - indent - commandWidth) / 2, height / 2];
    setText(this.#prefix, prefix);
    setAttributes(this.#prefix, { x, y: middle + 3.8 });
    setText(this.#command, text);
    setAttributes(this.#command, {
      class: isNoOp ? "cell-no-op" : "cell-command mono",
      x: (width + indent) / 2,
      y: middle + (isNoOp ? 3 : 4),
    });
    // A level line would turn the = of a command into another sign.
    setAttributes(this.#strike, { d: isStruck ? `M4 ${height - 2}L${width - 4} 2` : "" });
  }
}
