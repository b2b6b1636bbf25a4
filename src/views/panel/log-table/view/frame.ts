import { commitBrackets, type Bracket } from "../brackets.ts";
import {
  isWatchOnly,
  traitsOf,
  type ComparedEntry,
  type NodeEntry,
  type PanelPicture,
  type SourceInfo,
} from "../../protocol/protocol.ts";
import { fonts } from "../../drawing/fonts.ts";
import { firstThatFits, textWidth } from "../../drawing/view/text-size.ts";
import { ElementPool, setAttributes, setText, setVisible, svg } from "../../drawing/view/svg.ts";
import { gridMargin, type LogTableContext } from "./context.ts";

/** The parts of the log table that belong to no row: captions, brackets, and the frames around columns and cells. */
export class LogTableFrame {
  readonly below = svg("g");
  readonly above = svg("g", { class: "log-table-frame" });
  readonly #selection = svg("rect", { class: "column-outline", rx: 5 });
  readonly #cursor = svg("rect", { class: "cell-cursor", rx: 6 });
  readonly #compared = new ElementPool<number, { readonly element: SVGRectElement }>(
    this.above,
    () => ({
      element: svg("rect", { class: "cell-cursor is-compared", rx: 6 }),
    }),
  );
  readonly #index = caption("start");
  readonly #values = caption("end");
  readonly #commits = new ElementPool<number, BracketMark>(this.below, () => new BracketMark());

  constructor() {
    this.below.append(this.#index, this.#values);
    this.above.append(this.#selection, this.#cursor);
  }

  draw(context: LogTableContext): void {
    const { model, shape, left, right, lefts, hasValues, picture } = context;
    const indexLine = shape.top - 4;
    const bottom = shape.top + model.rows.length * shape.row;
    const earlier = [`‹ ${model.first - 1} earlier`, `‹ index`];
    const [texts, end] =
      model.last === 0
        ? [emptyTexts(picture.source), right]
        : [[...(model.first === 1 ? [] : earlier), "index"], left];
    write(
      this.#index,
      firstThatFits(texts, end - gridMargin, fonts.caption) ?? "",
      gridMargin,
      indexLine,
    );
    // The caption may reach over the last column, up to its index.
    const lastIndexEnd =
      ((lefts.at(-1) ?? 0) + (lefts.at(-2) ?? 0)) / 2 + 7 * String(model.last).length;
    const captions = hasValues ? ["state machine", "state"] : [];
    write(
      this.#values,
      firstThatFits(captions, right - lastIndexEnd, fonts.caption) ?? "",
      right,
      indexLine,
    );
    const brackets = shape.hasBrackets ? commitBrackets(model) : [];
    this.#commits.draw(brackets.entries(), (mark, each) => mark.draw(each, bottom, context));
    this.#drawSelection(context, bottom);
    const cursor = context.cursor && boxOf(context.cursor, context);
    setVisible(this.#cursor, cursor != null);
    if (cursor != null) setAttributes(this.#cursor, cursor);
    const compared = comparedIn(picture).flatMap((entry) => boxOf(entry, context) ?? []);
    this.#compared.draw(compared.entries(), ({ element }, box) => setAttributes(element, box));
  }

  #drawSelection({ model, lefts, widths, selection }: LogTableContext, bottom: number): void {
    const at = selection?.kind === "entry" ? selection.index - model.first : -1;
    const [width, y] = [widths[at], 2];
    setVisible(this.#selection, width !== undefined);
    if (width !== undefined)
      setAttributes(this.#selection, { x: lefts[at] ?? 0, y, width, height: bottom - y });
  }
}

/** The entries that the receiver of the selected message has compared. */
export function comparedIn({ detail }: PanelPicture): readonly ComparedEntry[] {
  return (detail?.kind === "message" && detail.receipt?.compared) || noEntries;
}

const noEntries: readonly ComparedEntry[] = [];

/** The frame around a cell. Undefined if the cell is out of sight, or has no entry or another one. */
function boxOf(
  { node, index, term }: NodeEntry & { readonly term?: number },
  { model, shape, lefts, widths }: LogTableContext,
) {
  const at = index - model.first;
  const row = model.rows.findIndex(({ nodes }) => nodes.some(({ id }) => id === node));
  const cell = model.rows[row]?.cells[at];
  if (cell === undefined || cell.kind === "missing" || cell.term !== (term ?? cell.term))
    return undefined;
  return {
    x: (lefts[at] ?? 0) - 0.5,
    y: shape.top + row * shape.row - 2,
    width: (widths[at] ?? 0) + 1,
    height: shape.cell + 4,
  };
}

function caption(anchor: "start" | "end"): SVGTextElement {
  return svg("text", { class: "log-table-caption", "text-anchor": anchor });
}

function write(element: SVGTextElement, text: string, x: number, y: number): void {
  setText(element, text);
  setAttributes(element, { x, y });
}

class BracketMark {
  readonly #title = svg("title");
  readonly #line = svg("path");
  readonly #text = svg("text", { "text-anchor": "middle" });
  readonly element = svg("g", {}, this.#title, this.#line, this.#text);

  /** The outer texts may reach to the edges of the table. */
  draw({ kind, texts, from, to }: Bracket, top: number, context: LogTableContext): void {
    const { lefts, widths, right } = context;
    const [start, end] = [(lefts[from] ?? 0) + 2, (lefts[to] ?? 0) - 2];
    const minX = from === 0 ? gridMargin : start;
    const maxX = to === widths.length ? right : end;
    const text = firstThatFits(texts, maxX - minX, fonts.caption) ?? "";
    const width = textWidth(text, fonts.caption);
    const x = Math.max(minX, Math.min(maxX - width, (start + end - width) / 2));
    setAttributes(this.element, { class: `bracket is-${kind}` });
    setAttributes(this.#line, { d: `M${start} ${top + 1.5}H${end}` });
    write(this.#text, text, x + width / 2, top + 14);
    setText(this.#title, texts[0] ?? "");
  }
}

/** What stands above empty logs, longest form first. */
function emptyTexts(source: SourceInfo): readonly string[] {
  if (!traitsOf(source).areCopiesKnown)
    return ["Each value is the last one logged up to this moment.", "As last logged"];
  const empty = "The logs are empty.";
  return isWatchOnly(source)
    ? [empty]
    : ["The logs are empty. Submitted entries appear here.", empty];
}
