import type { NodeId, Role, Term } from "../../raft/index.ts";
import type { NumberedLine } from "./protocol.ts";

/** The state of a node after one of its lines. */
export interface NodeAfterLine {
  readonly what: Role["kind"] | "down";
  readonly term: Term;
}

/** A line in its column. */
export interface LineInColumn {
  readonly line: NumberedLine;
  readonly lane: NodeAfterLine;
  /** Whether the line is the first of its term in this column. */
  readonly isNewTerm: boolean;
}

/** The lines of one node in one row. */
export interface Cell {
  readonly node: NodeId;
  readonly lines: readonly LineInColumn[];
  /** The state of the node after these lines; null if it is not known yet. */
  readonly lane: NodeAfterLine | null;
}

/** The lines of all nodes that stand at the same height. */
export interface Row {
  /** The number of its first line. */
  readonly key: number;
  /** The time of its first line; null if the row above shows the same time. */
  readonly time: number | null;
  readonly cells: readonly Cell[];
}

export interface OutputColumnOptions {
  readonly nodes: readonly NodeId[];
  readonly closeMillis: number;
  /** For each node, its last line before those in the rows. */
  readonly before: readonly NumberedLine[];
}

/**
 * Puts the output of the nodes side by side. Lines of the same time stand at the same height.
 *
 * A row holds lines that are close in time. Times without any line take no room. An election or a crash
 * begins a new row, so that it stands at the top, beside its time.
 */
export function sideBySideRows(
  lines: readonly NumberedLine[],
  columns: OutputColumnOptions,
): readonly Row[] {
  const lanes = lanesBefore(columns);
  return groupsOf(lines, columns.closeMillis).map((group) => ({
    key: group[0].at,
    time: group[0].time,
    cells: columns.nodes.map((node) => {
      const own = group.filter((line) => line.node === node);
      return cellOf(node, own, lanes);
    }),
  }));
}

/** Puts each line in a row of its own. The time is only shown if it differs from the row above. */
export function mergedRows(
  lines: readonly NumberedLine[],
  columns: OutputColumnOptions,
): readonly Row[] {
  const lanes = lanesBefore(columns);
  return lines.map((line, index) => ({
    key: line.at,
    time: lines[index - 1]?.time === line.time ? null : line.time,
    cells: [cellOf(line.node, [line], lanes)],
  }));
}

type Group = [NumberedLine, ...NumberedLine[]];

function groupsOf(lines: readonly NumberedLine[], closeMillis: number): readonly Group[] {
  const groups: Group[] = [];
  for (const line of lines) {
    const group = groups.at(-1);
    const passed = group === undefined ? Infinity : line.time - group[0].time;
    // All nodes start at nearly the same time. These lines must stand side by side, not in new rows.
    const isTurn = turns.has(line.sign) && passed > closeMillis / 4;
    if (group === undefined || isTurn || passed >= closeMillis) groups.push([line]);
    else group.push(line);
  }
  return groups;
}

/** Lines of these kinds begin a new row, because a reader looks for them in the output of every node. */
const turns: ReadonlySet<NumberedLine["sign"]> = new Set(["leads", "election", "down", "started"]);

function lanesBefore({ before }: OutputColumnOptions): Map<NodeId, NodeAfterLine> {
  return new Map(before.map((line) => [line.node, laneAfter(line)]));
}

/** Makes the cell of a node, and brings `lanes` up to date with its lines. */
function cellOf(
  node: NodeId,
  lines: readonly NumberedLine[],
  lanes: Map<NodeId, NodeAfterLine>,
): Cell {
  const inColumn = lines.map((line): LineInColumn => {
    const before = lanes.get(node);
    const lane = laneAfter(line, before);
    lanes.set(node, lane);
    return { line, lane, isNewTerm: before?.term !== line.term };
  });
  return { node, lines: inColumn, lane: lanes.get(node) ?? null };
}

/**
 * After a crash, the output may still say what the node left unanswered. The node stays down until it
 * starts again.
 */
function laneAfter({ sign, role, term }: NumberedLine, before?: NodeAfterLine): NodeAfterLine {
  const isDown = sign === "down" || (before?.what === "down" && sign !== "started");
  return { what: isDown ? "down" : role, term };
}
