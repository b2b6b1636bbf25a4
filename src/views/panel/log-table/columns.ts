import type { LogIndex, Term } from "../../../raft/index.ts";
import { noOpCommand } from "../protocol/protocol.ts";
import { isEmptyCell, sliceColumns, type LogTableCell, type LogTableModel } from "./model.ts";
import { fonts } from "../drawing/fonts.ts";

/** The columns that fit, and where they stand. */
export interface LogTableColumns {
  /** Has only these columns. */
  readonly model: LogTableModel;
  /** The left edge of each column, and then the right edge of the last one. */
  readonly lefts: readonly number[];
  readonly widths: readonly number[];
  readonly termText: TermText;
  /** For each column, whether its cells show their terms. */
  readonly showsTerms: readonly boolean[];
}

export interface ColumnOptions {
  readonly left: number;
  readonly right: number;
  /** The first index to show; null shows the end of the logs. */
  readonly first: LogIndex | null;
  readonly measure: (text: string, font: string) => number;
  /** Nothing stands after the columns, so the room that is left shows one more column, cut to fit. */
  readonly fillsRoom?: boolean;
  readonly termText?: TermText;
  /** Without a legend, a no-op has its name in its cell while there is room. */
  readonly namesNoOps?: boolean;
  /** The cells are tight, and leave out a term that repeats the cell before them. The first column keeps its terms. */
  readonly isDense?: boolean;
}

/** How a cell writes its term. */
export type TermText = (term: Term) => string;

export const shortTermText: TermText = (term) => `t${term}`;

export const cellFonts = {
  command: fonts.boldLabel,
  prefix: fonts.caption,
  noOp: fonts.caption,
};
/** The minimum width of a cell that is not text, and the gap between its two texts. */
export const [cellPadding, prefixGap] = [10, 4];

export const minCellWidth = 26;
/** A cut column shows a few letters in this width. */
const minCutWidth = 40;
/** A cell with a command looks cramped without this much more room. */
const commandMargin = 7;

/** A command up to this width is never cut to make room for other entries. */
const maxShortCommandWidth = 110;
/** Longer commands are cut to a few letters only if fewer columns than this would fit otherwise. */
export const wantedColumns = 8;
const minColumnsBesideNewest = 3;

interface Saving {
  readonly namesNoOps: boolean;
  readonly maxCommandWidth: number;
}

/** Ways to save width, in the order in which they are used. If the last one is not enough, the table scrolls. */
const savings = [
  { namesNoOps: true, maxCommandWidth: 300 },
  { namesNoOps: false, maxCommandWidth: 300 },
  { namesNoOps: false, maxCommandWidth: 180 },
  { namesNoOps: false, maxCommandWidth: maxShortCommandWidth },
  { namesNoOps: false, maxCommandWidth: 75 },
  { namesNoOps: false, maxCommandWidth: 45 },
] as const;

/** How many columns fit if all are narrow. The page asks the host for this many. */
export function maxColumns(width: number): number {
  return Math.max(1, Math.min(200, Math.floor(width / minCellWidth)));
}

export function layOutColumns(model: LogTableModel, options: ColumnOptions): LogTableColumns {
  const { left, right, first, termText = shortTermText } = options;
  const room = Math.max(minCellWidth, right - left);
  let wanted: readonly ColumnWidth[] = [];
  for (const saving of options.namesNoOps === true ? savings : savings.slice(1)) {
    wanted = model.columns.map((_, at) => columnWidth(model, at, saving, options));
    const count = wanted.length - lastPageStart(wanted, room);
    const isTight = saving.maxCommandWidth <= maxShortCommandWidth;
    if (count === model.last || (isTight && count >= Math.min(wanted.length, wantedColumns))) break;
  }
  wanted = withNewestWidened(wanted, model, room, options);
  // No room stays empty after the last entry while earlier entries are out of sight.
  const lastPage = lastPageStart(wanted, room);
  const from = first === null ? lastPage : Math.max(0, Math.min(lastPage, first - model.first));
  const onPage = wanted
    .slice(from)
    .map(({ width, asFirst }, at) => Math.min(room, at === 0 ? asFirst : width));
  const whole = onPage.slice(0, countThatFit(onPage, room));
  const to = from + whole.length;
  const rest = whole.reduce((free, width) => free - width, room);
  const hasCut = options.fillsRoom === true && rest >= minCutWidth;
  // At the end of the logs, the newest entry stays whole.
  const after = hasCut && to < wanted.length ? [rest] : [];
  const before = hasCut && to === wanted.length && from > 0 ? [rest] : [];
  const widths = [...before, ...whole, ...after];
  const lefts = [left];
  for (const width of widths) lefts.push((lefts.at(-1) ?? left) + width);
  const [start, end] = [from - before.length, to + after.length];
  return {
    model: sliceColumns(model, start, end),
    lefts,
    widths,
    termText,
    showsTerms: wanted
      .slice(start, end)
      .map(({ hasTerms }, at) => hasTerms || at === before.length),
  };
}

/**
 * The newest entry is the one that the user looks for, so it is cut less than the others. It takes the room of older
 * columns only if the logs scroll anyway, and `minColumnsBesideNewest` stay in sight.
 */
function withNewestWidened(
  columns: readonly ColumnWidth[],
  model: LogTableModel,
  room: number,
  options: ColumnOptions,
): readonly ColumnWidth[] {
  const at = model.last - model.first;
  const newest = columns[at];
  if (newest === undefined) return columns;
  const count = columns.length - lastPageStart(columns, room);
  const kept = columns.slice(
    count === model.last ? 0 : -Math.min(count, 1 + minColumnsBesideNewest),
  );
  const free = kept.reduce(
    (rest, { width, asFirst }, k) => rest - (k === 0 ? asFirst : width),
    room,
  );
  const saving = { namesNoOps: false, maxCommandWidth: maxShortCommandWidth };
  const lacking = columnWidth(model, at, saving, options).width - newest.width;
  const added = Math.max(0, Math.min(Math.floor(free), lacking));
  return columns.with(at, {
    ...newest,
    width: newest.width + added,
    asFirst: newest.asFirst + added,
  });
}

/** The width that all columns take if nothing is cut or left out. */
export function fullWidth(model: LogTableModel, measure: ColumnOptions["measure"]): number {
  const widths = model.columns.map((_, at) => columnWidth(model, at, savings[1], { measure }));
  return widths.reduce((sum, { width }) => sum + width, 0);
}

/** The text before a command: the term of the entry. */
export function cellPrefix(cell: LogTableCell, termText = shortTermText): string {
  return isEmptyCell(cell) ? "" : termText(cell.term);
}

interface ColumnWidth {
  readonly width: number;
  readonly hasTerms: boolean;
  /** The first whole column in sight always has its terms. */
  readonly asFirst: number;
}

function columnWidth(
  model: LogTableModel,
  at: number,
  saving: Saving,
  options: Pick<ColumnOptions, "measure" | "termText" | "isDense">,
): ColumnWidth {
  const { measure, termText = shortTermText, isDense = false } = options;
  const cells = model.rows.flatMap((row) => row.cells[at] ?? []);
  const widthWith = (prefixOf: (cell: LogTableCell) => string) => {
    const margin = isDense ? 0 : commandMargin;
    const widths = cells.map((cell) =>
      cellWidth(prefixOf(cell), cell.command, measure, saving, margin),
    );
    // The index stands above the column.
    return Math.ceil(Math.max(minCellWidth, String(model.first + at).length * 7 + 5, ...widths));
  };
  const asFirst = widthWith((cell) => cellPrefix(cell, termText));
  const hasTerms = !isDense || !repeatsTerms(model, at);
  return { width: hasTerms ? asFirst : widthWith(() => ""), hasTerms, asFirst };
}

/**
 * True if the terms of a column say nothing new: it has one term, and so has the cell before each of its entries. An
 * entry without a command of the user needs its term, because its cell would be empty.
 */
function repeatsTerms({ rows }: LogTableModel, at: number): boolean {
  const terms = new Set<Term>();
  for (const { cells } of rows) {
    const [before, cell] = [cells[at - 1], cells[at]];
    if (cell === undefined || isEmptyCell(cell)) continue;
    const hasCommand = cell.command !== "" && cell.command !== noOpCommand;
    if (!hasCommand || before === undefined || isEmptyCell(before)) return false;
    terms.add(before.term).add(cell.term);
  }
  return terms.size === 1;
}

/** The position of the first column of the longest page that ends with the last one. That page has at least one. */
function lastPageStart(columns: readonly ColumnWidth[], room: number): number {
  let [start, taken] = [Math.max(0, columns.length - 1), 0];
  for (const [at, { width, asFirst }] of [...columns.entries()].toReversed()) {
    if (taken + asFirst <= room) start = at;
    taken += width;
  }
  return start;
}

/** The width that a cell needs for its two texts. */
export function cellWidth(
  prefix: string,
  command: string,
  measure: ColumnOptions["measure"],
  { namesNoOps, maxCommandWidth }: Saving = savings[0],
  margin = commandMargin,
): number {
  const width = cellPadding + measure(prefix, cellFonts.prefix);
  if (command === "") return width;
  const indent = width + (prefix === "" ? 0 : prefixGap);
  if (command !== noOpCommand) {
    const whole = measure(command, cellFonts.command);
    const isCut = whole > Math.max(maxShortCommandWidth, maxCommandWidth);
    // A cut command fills its margin with one more letter, which may be the one that tells it from the next.
    return indent + (isCut ? maxCommandWidth + commandMargin : whole + margin);
  }
  return namesNoOps ? indent + measure(command, cellFonts.noOp) + 4 : width + 3;
}

function countThatFit(widths: readonly number[], room: number): number {
  let sum = 0;
  for (const [at, width] of widths.entries()) {
    sum += width;
    if (sum > room) return at;
  }
  return widths.length;
}
