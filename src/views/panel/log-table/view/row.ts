import { cellPrefix } from "../columns.ts";
import type { LogTableCell, LogTableModel, LogTableRow } from "../model.ts";
import type { LogTableSpace } from "../dimensions.ts";
import { rowNotes, stateMachineValueTexts } from "../labels.ts";
import { noOpCommand } from "../../protocol/protocol.ts";
import { fonts } from "../../drawing/fonts.ts";
import { ElementPool, move, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { cutToFit, firstThatFits, textWidth } from "../../drawing/view/text-size.ts";
import { LogCellView } from "./cell.ts";
import { RowLabel } from "./row-label.ts";
import type { LogTableContext } from "./context.ts";

const gap = 8;
/** Enough for the word "crashed". */
const minTailWidth = 50;
/** In less room, a row shows no values. */
const minCutValuesWidth = minTailWidth / 2;
/** The part of the table's width that long values may take from the entries. */
const maxValuesShare = 0.24;
/** A short name and the start of its value fit into this width. */
const cutValuesWidth = 75;
/** The newest value is not cut up to this width. An old column goes instead. */
const maxUncutValueWidth = 115;

/**
 * One node's log: its label, its entries, its commitIndex, a note if it is down or behind, and its values. Details
 * adds the leader's nextIndex and matchIndex for it.
 */
export class LogRowView {
  readonly element = svg("g");
  readonly label = new RowLabel();
  readonly cells: ElementPool<number, LogCellView>;
  readonly #note = svg("text", { class: "row-note" });
  readonly #values = svg("text", { class: "row-values mono", "text-anchor": "end" });
  readonly #valuesTitle = svg("title");
  readonly #details = svg("g", { "aria-hidden": "true" });
  readonly #commit = svg(
    "path",
    { class: "commit", "aria-hidden": "true" },
    svg("title", {}, "commitIndex"),
  );
  readonly #match = svg("circle", {}, svg("title", {}, "matchIndex"));
  readonly #next = svg("path", { class: "next" }, svg("title", {}, "nextIndex"));

  constructor() {
    const cells = svg("g");
    this.cells = new ElementPool(cells, () => new LogCellView());
    const values = svg("g", {}, this.#valuesTitle, this.#values);
    this.element.append(this.label.element, cells, this.#note, values);
    this.#details.append(this.#match, this.#next);
  }

  /** `valuesForm` is the result of `sharedValuesForm`. */
  draw(row: LogTableRow, context: LogTableContext, valuesForm: number): void {
    const leading = row.node.id === context.model.leader?.id ? " is-leading" : "";
    const down = row.node.life === "running" ? "" : " is-down";
    setAttributes(this.element, { class: `log-table-row${leading}${down}` });
    this.label.draw(row, context);
    this.#drawCells(row, context);
    this.#drawTail(row, context, valuesForm);
    this.#drawCommit(row, context);
    if (context.room.showsDetails !== true) return this.#details.remove();
    if (!this.#details.isConnected) this.element.append(this.#details);
    this.#drawProgress(row, context);
  }

  #drawCells({ cells, node }: LogTableRow, context: LogTableContext): void {
    const { model, shape, room, lefts, widths, termText, showsTerms, lesson } = context;
    const replacedUpTo = lesson?.hasSnapshots === true ? (node.replacedUpTo ?? 0) : 0;
    this.cells.draw(model.columns.entries(), (mark, column) => {
      const at = column.index - model.first;
      const held = cells[at];
      if (held === undefined) return;
      const cell: LogTableCell =
        column.index > replacedUpTo ? held : { ...held, kind: "replaced", command: "" };
      const { kind, term, command, isSaved, isBroken, isDoomed } = cell;
      // An entry from before a restart may be committed, so it is neither filled nor dashed.
      const isInDoubt = kind === "uncommitted" && column.isCommitUnknown === true;
      mark.draw({
        // A crash leaves the disk as it is.
        kind: isInDoubt ? "onDisk" : kind === "onDisk" ? "committed" : kind,
        term,
        command,
        isBroken,
        prefix: showsTerms[at] === true ? cellPrefix(cell, termText) : "",
        isDoomed,
        isUnsaved: room.showsDetails === true && !isSaved,
        width: widths[at] ?? 0,
        height: shape.cell,
      });
      move(mark.element, lefts[at] ?? 0, 0);
    });
  }

  #drawTail(row: LogTableRow, context: LogTableContext, form: number): void {
    const { x, note, isDoomed, texts, room } = tailOf(row, context);
    const y = context.shape.cell / 2 + 4;
    setText(this.#note, note);
    setAttributes(this.#note, { x, y, class: isDoomed ? "row-note is-doomed" : "row-note" });
    const text = texts[form] ?? texts.at(-1) ?? "";
    const cut = room < minCutValuesWidth ? "" : cutToFit(text, room, fonts.monoLabel);
    setText(this.#values, firstThatFits([text], room, fonts.monoLabel) ?? cut);
    const isEmpty = row.values?.texts.length === 0;
    setAttributes(this.#values, {
      x: context.right,
      y,
      class: isEmpty ? "row-values is-empty" : "row-values mono",
    });
    setText(this.#valuesTitle, texts[0] ?? "");
  }

  #drawCommit({ node, commitIndex }: LogTableRow, context: LogTableContext): void {
    const { shape, lefts, model, room } = context;
    if (room.showsDetails !== true && !showsOwnCommit(context)) return this.#commit.remove();
    if (!this.#commit.isConnected) this.element.append(this.#commit);
    const x = lefts[commitIndex + 1 - model.first];
    const isShown = node.life === "running" && commitIndex > 0 && x !== undefined;
    setAttributes(this.#commit, { d: isShown ? `M${x} -1v${shape.cell + 2}` : "" });
  }

  #drawProgress({ nextIndex, matchIndex }: LogTableRow, context: LogTableContext): void {
    const { shape, left, lefts, widths, model } = context;
    this.#details.style.setProperty("--leader", termColour(model.leader?.currentTerm ?? 0));
    // nextIndex may point just behind the last column.
    const middleOf = (index: number | null) => {
      const at = index === null ? -1 : index - model.first;
      const x = lefts[at];
      return x === undefined ? null : x + (widths[at] ?? 2 * gap) / 2;
    };
    const y = shape.cell + (shape.hasLane ? 5.5 : 0);
    const isEarlier = matchIndex !== null && matchIndex < model.first;
    const match = isEarlier ? left - 5 : middleOf(matchIndex);
    setAttributes(this.#match, {
      class: `match${isEarlier ? " is-none" : ""}`,
      cx: match,
      cy: y,
      r: shape.hasLane && match !== null ? 3.2 : 0,
    });
    // Low rows show nextIndex only for nodes that lag behind. Otherwise all rows would show the
    // same sign.
    const isLagging = matchIndex !== null && matchIndex < model.last - 2;
    const next = shape.hasLane || isLagging ? middleOf(nextIndex) : null;
    setAttributes(this.#next, { d: next === null ? "" : `M${next} ${y - 3.5}l4 7h-8z` });
  }
}

/** The note about what a lesson speaks of, longest form first. It takes the place of the row's own note. */
function lessonNotes(
  { node, commitIndex }: LogTableRow,
  { lesson }: LogTableContext,
): readonly string[] | undefined {
  if (lesson === undefined || node.life !== "running") return undefined;
  if (lesson.hasCommitIndexes) return [`commit index ${commitIndex}`, `commit ${commitIndex}`];
  return lesson.hasSnapshots ? snapshotNotes(node) : undefined;
}

/** Until its log changes again, a row says what the node has deleted. Longest form first. */
function deletionNotes(
  { node, nodes, cells }: LogTableRow,
  { picture }: LogTableContext,
): readonly string[] | undefined {
  const { deleted } = node;
  if (deleted === undefined || nodes.length > 1 || picture.beat !== null) return undefined;
  const { command, index, term } = deleted;
  // A client may have sent the same command again, and that entry may be committed.
  const name = picture.logTable.commands.includes(command) ? `${command} (term ${term})` : command;
  // Without its index, the note would seem to be about the column in which it stands.
  const isInColumn = cells.at(-1)?.kind === "missing";
  const named = isInColumn
    ? [`${name} deleted at ${index}`, `${name} was at ${index}`]
    : [`${name} deleted`];
  return [...named, "entry deleted"];
}

/** A lesson and a picture on paper show only what they are about. */
function showsOwnCommit({ lesson, room, model }: LogTableContext): boolean {
  return lesson === undefined && room.isPaper !== true && !model.isLogged;
}

/** The notes that never take the place of the values, longest form first. */
function minorNotes(
  { node, commitIndex, cells }: LogTableRow,
  context: LogTableContext,
): readonly string[] {
  const { model, shape } = context;
  const isWaiting = cells.findLast(({ kind }) => kind !== "missing")?.kind === "uncommitted";
  const isKnown = model.columns.at(-1)?.isCommitUnknown !== true && !model.isLogged;
  if (isWaiting && isKnown && !shape.hasBrackets && node.id === model.leader?.id)
    return waitingNotes(model);
  const isUnaware =
    node.life === "running" && commitIndex < Math.min(model.commitIndex, node.lastLogIndex);
  return isUnaware && showsOwnCommit(context)
    ? [`commit index ${commitIndex}`, `commit ${commitIndex}`]
    : (snapshotNotes(node) ?? []);
}

/** Counts the copies of the leader's oldest command that is not committed, or else of its no-op. */
function waitingNotes({ columns, count }: LogTableModel): readonly string[] {
  const open = columns.filter(({ isCommitted, term }) => !isCommitted && term !== null);
  const column = open.find(({ command }) => command !== noOpCommand) ?? open[0];
  if (column === undefined) return ["uncommitted"];
  const copies = `on ${column.copies} of ${count}`;
  return open.length === 1 ? [copies] : [`${column.command} ${copies}`, "uncommitted"];
}

function snapshotNotes(node: LogTableRow["node"]): readonly string[] | undefined {
  if (node.replacedUpTo === undefined) return undefined;
  return [`snapshot up to ${node.replacedUpTo}`, "snapshot"];
}

/** The note follows the last entry, and the values get the `room` that it leaves. `texts` are their forms. */
function tailOf(row: LogTableRow, context: LogTableContext) {
  const { lefts, right, hasValues } = context;
  const held = row.cells.findLastIndex(({ kind }) => kind !== "missing") + 1;
  const x = (lefts[held] ?? 0) + 6;
  const texts = row.values === null || !hasValues ? [] : stateMachineValueTexts(row.values);
  const deletion = deletionNotes(row, context);
  const notes =
    lessonNotes(row, context) ??
    deletion ??
    rowNotes(row, { namesDown: context.room.hasRing !== true });
  const isDoomed = row.cells.some((cell) => cell.isDoomed) || deletion !== undefined;
  const besideValues = right - x - gap - textWidth(texts.at(-1) ?? "", fonts.monoLabel);
  const note =
    firstThatFits(
      notes.length > 0 ? notes : minorNotes(row, context),
      besideValues,
      fonts.caption,
    ) ??
    // The red cell says the same as its note, so the values keep their room.
    (isDoomed ? undefined : firstThatFits(notes, right - x, fonts.caption)) ??
    "";
  const noteEnd = note === "" ? 0 : x + textWidth(note, fonts.caption);
  return { x, note, isDoomed, texts, room: right - Math.max(noteEnd, lefts.at(-1) ?? 0) - gap };
}

/**
 * The position of the longest form of the values that fits into every row. With different keys, the rows could not be
 * compared, and equal state machines would look different.
 */
export function sharedValuesForm(context: LogTableContext): number {
  const forms = context.model.rows.map((row) => {
    const { texts, room } = tailOf(row, context);
    if (room < minCutValuesWidth) return 0;
    const fitting = texts.findIndex((text) => textWidth(text, fonts.monoLabel) <= room);
    return fitting === -1 ? texts.length - 1 : fitting;
  });
  return Math.max(0, ...forms);
}

/** The width that stays free after the last column, for the notes and the values. */
export function tailWidth(
  { rows, isLogged }: LogTableModel,
  width: number,
  form: "longest" | "shortest" | "cut",
): number {
  const widths = rows.map((row) => {
    if (isLogged) return textWidth(rowNotes(row).at(-1) ?? "", fonts.caption);
    const texts = row.values === null ? [] : stateMachineValueTexts(row.values);
    const values = texts.at(form === "longest" ? 0 : -1) ?? "";
    const newest = textWidth(texts.at(-1) ?? "", fonts.monoLabel);
    const limit = Math.min(form === "cut" ? cutValuesWidth : Infinity, width * maxValuesShare);
    return Math.max(
      newest <= maxUncutValueWidth ? newest : 0,
      Math.min(limit, textWidth(values, fonts.monoLabel)),
    );
  });
  return gap + Math.ceil(Math.max(minTailWidth, ...widths));
}

/** The same without the values. A node that is behind has room for its note in its own row. */
export function notesWidth({ rows }: LogTableModel, { hasRing }: LogTableSpace): number {
  const hasNote = rows.some(
    ({ node, cells }) =>
      (node.life !== "running" && hasRing !== true) ||
      cells.some(({ kind, isDoomed }) => kind === "conflicting" && !isDoomed),
  );
  return hasNote ? gap + minTailWidth : 0;
}
