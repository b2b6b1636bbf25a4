import { characterWidth, commandSize, smallTermSize } from "../columns.ts";
import { isEmpty, type LogTableCell } from "../model.ts";
import { hatchOf } from "../../drawing/view/hatch.ts";
import { circle } from "../../drawing/view/shapes.ts";
import { move, setText, set, svg, termColour } from "../../drawing/view/svg.ts";
import { textSize } from "../../drawing/view/text-size.ts";

export const logTableHatch = "log-table-hatch-";

export interface CellSize {
  readonly width: number;
  readonly height: number;
  /** The cell is wide enough to show a command. */
  readonly hasCommand: boolean;
}

/** How long a cell takes to fill with colour when its entry is committed. */
const fillMillis = 120;

/**
 * One cell of a row. When the window moves on, the cell shows another index. It usually looks the
 * same then, so it need not be drawn again for each new entry.
 */
export class CellMark {
  readonly element = svg("g", { role: "button", tabindex: "-1" });
  /** The whole text of the cell, for screen readers and for the tooltip. Nothing is cut here. */
  readonly #title = svg("title");
  readonly #box = svg("rect");
  readonly #plate = svg("rect", { class: "cell-plate" });
  readonly #text = svg("text", {
    class: "cell-term mono",
    "text-anchor": "middle",
    "aria-hidden": "true",
  });
  readonly #command = svg("text", { class: "cell-command mono", "aria-hidden": "true" });
  readonly #corner = svg("path", { class: "cell-applied" });
  readonly #unsaved = svg("path", { class: "cell-unsaved" });
  readonly #broken = svg("rect", { class: "cell-broken", rx: 3.5 });
  #drawn: LogTableCell | null = null;
  #size: CellSize = { width: 0, height: 0, hasCommand: false };
  #label = "";

  constructor() {
    this.element.append(this.#title, this.#box, this.#plate, this.#text, this.#command);
    this.element.append(this.#corner, this.#unsaved);
  }

  /** `isCommittedNow`: the entry was committed since the last call, so the cell fills with colour. */
  draw(cell: LogTableCell, size: CellSize, isCommittedNow: boolean): void {
    if (isCommittedNow) this.#fill();
    const before = this.#drawn;
    if (isSameSize(size, this.#size) && before !== null && isAlike(before, cell)) return;
    this.#drawn = cell;
    this.#size = size;
    this.element.style.setProperty("--term", termColour(cell.term));
    set(this.element, { class: `cell is-${cell.kind}` });
    this.#drawBox(cell, size);
    this.#drawText(cell, size);
    this.#drawSigns(cell, size);
  }

  label(text: string): void {
    if (text === this.#label) return;
    this.#label = text;
    this.#title.textContent = text;
  }

  #fill(): void {
    if (!mayMove()) return;
    const frames = { clipPath: ["inset(0 100% 0 0)", "inset(0)"] };
    this.#box.animate(frames, { duration: fillMillis, easing: "linear" });
  }

  #drawBox(cell: LogTableCell, { width, height }: CellSize): void {
    const { kind, term } = cell;
    const isSmall = height < 17;
    const rx = isSmall ? 1.5 : 2.5;
    const hatch =
      kind === "uncommitted" || kind === "conflicting" ? hatchOf(logTableHatch, term) : null;
    // The style sheet sets the `fill` of all other kinds of cells, and it would override an
    // attribute.
    this.#box.style.fill = hatch ?? "";
    if (kind === "missing") {
      const line = { x: 3.5, y: height - 1.75, width: Math.max(width - 7, 1), height: 1.5 };
      set(this.#box, { ...line, rx: null, class: "cell-box" });
      return;
    }
    const inset = kind === "committed" ? 0 : kind === "uncommitted" ? 0.75 : 0.5;
    set(this.#box, {
      class: "cell-box",
      x: 1.5 + inset,
      y: inset,
      width: Math.max(width - 3 - 2 * inset, 1),
      height: height - 2 * inset,
      rx,
    });
  }

  /** Writes the term in small letters, then the command. If there is no room, writes only the term. */
  #drawText(cell: LogTableCell, { width, height, hasCommand }: CellSize): void {
    const { kind, term } = cell;
    const isSmall = height < 17;
    const sign = kind === "conflicting" && !isSmall ? "≠" : "";
    const text = isEmpty(cell) ? "" : `${sign}${term}`;
    const room = width - 13 - text.length * smallTermSize * characterWidth;
    const most = Math.floor(room / (commandSize * characterWidth) + 0.2);
    const command = hasCommand && !isEmpty(cell) ? cut(cell.command, most) : "";
    const isPlain = command === "";
    const least = (width - 5) / (characterWidth * Math.max(text.length, 1));
    const size = isPlain ? Math.min(isSmall ? 9 : 11, least) : smallTermSize;
    const termWidth = text.length * size * characterWidth;
    const gap = isPlain ? 0 : 4;
    const wide = termWidth + gap + command.length * commandSize * characterWidth;
    const left = (width - wide) / 2;
    setText(this.#text, text);
    set(this.#text, { x: left + termWidth / 2, y: height / 2 + (isPlain ? size * 0.36 : 4) });
    textSize(this.#text, size);
    setText(this.#command, command);
    set(this.#command, { x: left + termWidth + gap, y: height / 2 + 4 });
    const isStriped = kind === "uncommitted" || kind === "conflicting";
    const plate = Math.min(wide + 7, width - 5);
    const high = isSmall ? 9 : 14;
    set(this.#plate, {
      x: width / 2 - plate / 2,
      y: height / 2 - high / 2,
      width: isStriped ? plate : 0,
      height: high,
      rx: isSmall ? 0 : 2,
    });
  }

  #drawSigns(cell: LogTableCell, { width, height }: CellSize): void {
    const { isApplied, isSaved, isBroken } = cell;
    const isSmall = height < 17;
    const right = width - 1.5;
    const hasCorner = isApplied && !isSmall && !isEmpty(cell);
    set(this.#corner, { d: hasCorner ? `M${right - 6} 0h4q2 0 2 2v4z` : "" });
    const isUnsaved = !isSaved && !isEmpty(cell);
    set(this.#unsaved, { d: isUnsaved ? circle(isSmall || width < 28 ? 2.4 : 3) : "" });
    // It sits on the lower right corner, where it covers neither the term nor the command.
    if (isUnsaved) move(this.#unsaved, right - 2.5, height - 2);
    if (!isBroken) return this.#broken.remove();
    set(this.#broken, { x: 0.5, y: -1.5, width: width - 1, height: height + 3 });
    this.element.append(this.#broken);
  }
}

function mayMove(): boolean {
  return (
    !document.body.classList.contains("vscode-reduce-motion") &&
    !matchMedia("(prefers-reduced-motion: reduce)").matches
  );
}

/** A command that is longer than its cell ends in an ellipsis. */
function cut(command: string, most: number): string {
  return command.length <= most ? command : `${command.slice(0, Math.max(0, most - 1))}…`;
}

function isSameSize(one: CellSize, other: CellSize): boolean {
  return (
    one.width === other.width && one.height === other.height && one.hasCommand === other.hasCommand
  );
}

function isAlike(one: LogTableCell, other: LogTableCell): boolean {
  return (
    one.kind === other.kind &&
    one.term === other.term &&
    one.command === other.command &&
    one.isApplied === other.isApplied &&
    one.isSaved === other.isSaved &&
    one.isBroken === other.isBroken
  );
}
