import { isEmpty, type LogTableCell } from "./model.ts";
import type { LogTableShape } from "./shape.ts";

/** Where the columns stand, and which of them are wide enough for commands. */
export interface LogTableColumns {
  /**
   * The left edge of each column. One more column follows the last entry, because nextIndex may
   * point there.
   */
  readonly lefts: readonly number[];
  readonly widths: readonly number[];
  readonly hasCommand: readonly boolean[];
}

/** The approximate width of a character of the editor's font, as a part of the font size. */
export const characterWidth = 0.62;

/** The font sizes of the command and of the term, in a cell that shows both. */
export const commandSize = 11;
export const smallTermSize = 8.5;

/** The space in a cell that is not text: at its sides, and between term and command. */
const around = 14;
/** The width of a column for a short command like `x=1`. */
const usualCommand = 40;
/** How many letters of a command a cell can show. The largest limit that lets all columns fit is used. */
const mostLetters = [48, 24, 12] as const;

/**
 * How many columns fit, not counting the empty column after the last entry, to which nextIndex may
 * point.
 */
export function columnsThatFit(shape: LogTableShape, width: number): number {
  const { left, right, least, commands } = shape;
  const room = width - left - right - least;
  const told = Math.min(commands, Math.floor(room / usualCommand));
  const others = Math.floor((room - told * usualCommand) / least);
  return Math.max(1, Math.min(200, told + others));
}

/**
 * The width that each column wants for its commands. Long commands are cut, so that all columns fit
 * if possible. The inspector shows the whole command.
 */
export function commandWidths(
  columns: readonly (readonly LogTableCell[])[],
  { left, right, least }: LogTableShape,
  width: number,
): readonly number[] {
  let widths: readonly number[] = [];
  for (const most of mostLetters) {
    widths = columns.map((cells) => commandWidth(cells, most));
    const all = widths.reduce((sum, wide) => sum + Math.max(wide, least), left + least + right);
    if (all <= width) return widths;
  }
  return widths;
}

/** The width at which each of these cells shows up to `most` letters of its command. */
function commandWidth(cells: readonly LogTableCell[], most: number): number {
  let widest = 0;
  for (const cell of cells) {
    if (isEmpty(cell)) continue;
    const { kind, term, command } = cell;
    const letters = Math.min(command.length, most) * commandSize;
    const small = String(term).length + (kind === "conflicting" ? 1 : 0);
    widest = Math.max(widest, (letters + small * smallTermSize) * characterWidth);
  }
  return Math.ceil(widest + around);
}

/**
 * Gives each column its place. Columns get the width of their commands while there is room: first
 * the chosen column, then the others from the newest to the oldest. Columns without that width show
 * only terms.
 */
export function placeColumns(
  shape: LogTableShape,
  width: number,
  wanted: readonly number[],
  chosen: number | null = null,
): LogTableColumns {
  const { left, right, least, most, commands } = shape;
  const widths = wanted.map(() => least);
  const hasCommand = wanted.map(() => false);
  let spare = width - left - right - (wanted.length + 1) * least;
  const newestFirst = wanted.map((_, at) => wanted.length - 1 - at).filter((at) => at !== chosen);
  const order =
    chosen === null || wanted[chosen] === undefined ? newestFirst : [chosen, ...newestFirst];
  for (const at of commands === 0 ? [] : order) {
    const more = Math.max(0, (wanted[at] ?? least) - least);
    if (more > spare && at === chosen) continue;
    if (more > spare) break;
    widths[at] = least + more;
    hasCommand[at] = true;
    spare -= more;
  }
  const plain = hasCommand.filter((has) => !has).length;
  const wider = plain === 0 ? 0 : Math.max(0, Math.min(most - least, spare / (plain + 1)));
  const lefts = [left];
  for (const [at, has] of hasCommand.entries()) {
    const wide = (widths[at] ?? least) + (has ? 0 : wider);
    widths[at] = wide;
    lefts.push((lefts[at] ?? left) + wide);
  }
  return { lefts, widths: [...widths, least], hasCommand };
}
