import { maxUngroupedRows } from "./model.ts";

/** The heights of the log table, in pixels. Its widths depend on its texts: see columns.ts. */
export interface LogTableDimensions {
  /** Where the first row begins. The terms and the indexes stand above it. */
  readonly top: number;
  readonly row: number;
  readonly cell: number;
  /** There is a lane below the cells for matchIndex and nextIndex. */
  readonly hasLane: boolean;
  readonly hasLegend: boolean;
}

/** How much room there is for the log table. */
export interface LogTableSpace {
  /** The labels of the rows are as short as they can be. */
  readonly isNarrow: boolean;
  /** The rows are as low as their cells allow, so that all nodes are visible. */
  readonly isLow: boolean;
  /** A ring shows the role and the term of each node, so the rows need no words for them. */
  readonly hasRing?: boolean;
  readonly showsDetails?: boolean;
  /** The log table is drawn for a picture file, where nobody can click or point. */
  readonly isPaper?: boolean;
}

export const maxFullHeightRows = 9;
const maxTallRows = 5;
const [headHeight, laneHeight, footHeight] = [38, 8, 18];
/** As in the style sheet. The scroll bar keeps its room while the logs are short, so that nothing moves. */
const [scrollHeight, legendHeight] = [12, 18];

export function logTableDimensions(
  nodes: number,
  { isLow, showsDetails = false }: LogTableSpace,
): LogTableDimensions {
  const { row, cell } = rowHeights(nodes, isLow);
  const hasLegend = showsDetails && !isLow;
  const hasLane = hasLegend && nodes <= maxFullHeightRows;
  return { top: headHeight, row: row + (hasLane ? laneHeight : 0), cell, hasLane, hasLegend };
}

function rowHeights(nodes: number, isLow: boolean): Pick<LogTableDimensions, "row" | "cell"> {
  if (nodes > maxUngroupedRows) return { row: 22, cell: 19 };
  if (nodes > maxFullHeightRows) return { row: 17, cell: 15 };
  if (nodes > maxTallRows) return isLow ? { row: 19, cell: 17 } : { row: 24, cell: 20 };
  return isLow ? { row: 21, cell: 18 } : { row: 29, cell: 24 };
}

/** The height of the rows with the texts above and below them. */
export function gridHeight({ top, row }: LogTableDimensions, rows: number): number {
  return top + rows * row + footHeight;
}

/** The whole height, with the scroll bar and the legend. */
export function logTableHeight(shape: LogTableDimensions, rows: number): number {
  return gridHeight(shape, rows) + scrollHeight + (shape.hasLegend ? legendHeight : 0);
}
