import { mostSingleRows } from "./model.ts";

/** The sizes of the log table, in pixels. */
export interface LogTableShape {
  readonly density: LogTableDensity;
  /** Where the first column begins; the labels of the rows stand before it. */
  readonly left: number;
  readonly right: number;
  /** Where the first row begins; the heads of the columns stand above it. */
  readonly top: number;
  readonly row: number;
  readonly cell: number;
  readonly foot: number;
  /** `least` and `most`: the smallest and the largest width of a column without commands. */
  readonly least: number;
  readonly most: number;
  /** Room is kept for this many columns with commands; 0 if the cells are too low for commands. */
  readonly commands: number;
}

export type LogTableDensity =
  /** Up to nine nodes. */
  | "full"
  /** A low row for each node. */
  | "compact"
  /** Nodes whose logs end alike share a row. */
  | "grouped"
  /** Small column heads, for a narrow or low page. */
  | "narrow";

/** How much room there is for the log table. */
export interface LogTableRoom {
  readonly isNarrow: boolean;
  /** The rows are as low as their cells allow, so that all nodes are visible. */
  readonly isLow: boolean;
  /** The log table is drawn for a picture file, where nobody can click or point. */
  readonly isPaper?: boolean;
}

export const mostFullRows = 9;

/** So many entries, if they are short, say what they are before older ones are shown by their terms. */
const mostTold = 10;

export function logTableShape(nodes: number, { isNarrow, isLow }: LogTableRoom): LogTableShape {
  const isGrouped = nodes > mostSingleRows;
  const isMany = nodes > mostFullRows;
  if (isNarrow || (isLow && !isMany)) {
    return {
      density: "narrow",
      left: isGrouped ? 124 : 100,
      right: 12,
      top: 32,
      row: isMany ? 22 : isLow ? 24 : 34,
      cell: isMany ? 15 : 20,
      foot: 4,
      least: isNarrow ? 20 : 28,
      most: isNarrow ? 26 : 38,
      commands: isMany ? 0 : isNarrow ? 3 : mostTold,
    };
  }
  if (isGrouped) {
    const size = { left: 196, right: 16, top: 68, row: 24, cell: 17, foot: 4 };
    return { density: "grouped", ...size, least: 38, most: 46, commands: 0 };
  }
  if (isMany) {
    const size = { left: 92, right: 12, top: 68, row: 16.5, cell: 13, foot: 6 };
    return { density: "compact", ...size, least: 24, most: 30, commands: 0 };
  }
  const size = { left: 108, right: 20, top: 74, row: 36, cell: 22, foot: 0 };
  return { density: "full", ...size, least: 30, most: 38, commands: mostTold };
}

export function logTableHeight(shape: LogTableShape, rows: number): number {
  return Math.ceil(shape.top + rows * shape.row + shape.foot);
}
