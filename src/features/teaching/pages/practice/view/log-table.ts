import { html, nothing, type TemplateResult } from "lit";
import {
  cellWidth,
  minCellWidth,
  shortTermText,
  textWidth,
  type TermText,
} from "../../../../../views/panel/view/index.ts";
import type { Board, BoardFrame, BoardNode, BoardSpot } from "../board.ts";
import { formatBoardRole, formatTermAfterRole, formatVoters, formatVotes } from "../node-labels.ts";
import { hasSpot, spotKey } from "../spots.ts";
import { entryIconView, nodeIconView } from "./icons.ts";

export interface LogTableOptions {
  readonly board: Board;
  readonly marked: readonly BoardSpot[];
  /** The width for all entries of a row, and the height of one entry, in pixels. */
  readonly width: number;
  readonly height: number;
  /** The indexes that have a column, also beyond the logs. */
  readonly indexes: readonly number[];
  /** A row also tells the role, the term and the vote of its node. */
  readonly showsState: boolean;
  /** The buttons at the end of a node's row. */
  readonly moves?: (node: BoardNode) => TemplateResult;
  /** Makes a spot something to click. */
  readonly wrap?: (spot: BoardSpot, content: TemplateResult) => TemplateResult;
}

/** The logs as rows, with the entries of one index in one column. */
export function logTable(table: LogTableOptions): TemplateResult {
  const { board, marked, moves, wrap = (_, content) => content } = table;
  const last = Math.max(1, ...table.indexes, ...board.nodes.map(({ log }) => log.length));
  const first = Math.min(1, ...table.indexes);
  const indexes = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  const { columns, scale } = columnsOf(table, indexes);
  const mark = (spot: BoardSpot) => (hasSpot(marked, spot) ? " is-marked" : "");
  const head = (index: number) => {
    const spot: BoardSpot = { kind: "index", index };
    return html`<div class=${`slot${mark(spot)}`} role="columnheader">
      ${wrap(spot, html`<span class="visually-hidden">${"index"} </span>${index}`)}
    </div>`;
  };
  const cell = (node: BoardNode, column: Column) => {
    const { index } = column;
    const spot: BoardSpot = { kind: "entry", node: node.id, index };
    const classes = `slot${mark(spot)}${hasSpot(marked, { kind: "index", index }) ? " is-in-marked" : ""}`;
    return html`<div class=${classes} role="cell">${wrap(spot, entryView(node, column))}</div>`;
  };
  const row = (node: BoardNode) => {
    const spot: BoardSpot = { kind: "node", node: node.id };
    return html`<div
      class="log-row"
      role="row"
      data-line
      data-name=${`row ${node.id}`}
      data-spot=${spotKey(spot)}
      tabindex="-1"
    >
      <div class=${`owner${mark(spot)}`} role="rowheader">
        ${wrap(spot, ownerView(node, table))}
      </div>
      ${columns.map((column) => cell(node, column))}
      <div class="rest" role="cell">
        ${node.note === "" ? nothing : html`<span class="note">${node.note}</span>`}
      </div>
      ${moves === undefined ? nothing : html`<div role="cell">${moves(node)}</div>`}
    </div>`;
  };
  const style = `--columns: ${columns.map(({ width }) => `${width * scale}px`).join(" ")}; --high: ${designed * scale}px`;
  return html`<div
    class=${`logs${moves === undefined ? "" : " has-moves"}`}
    .style=${style}
    role="table"
    data-group
    data-name="logs"
    tabindex="-1"
    aria-label="Nodes and their logs"
  >
    <div class="log-row log-head" role="row" data-line tabindex="-1">
      <div class="owner" role="columnheader">index</div>
      ${indexes.map(head)}
      <div class="rest" role="columnheader">
        <span class="visually-hidden">Remarks</span>
      </div>
      ${moves === undefined ? nothing : html`<div role="columnheader"><span class="visually-hidden">${"Moves"}</span></div>`}
    </div>
    ${board.nodes.map(row)}
  </div>`;
}

/** What the looks of the entries and the marks mean, as far as this board has them. */
export function logLegend(
  { board: { nodes }, marked }: Pick<BoardFrame, "board" | "marked">,
  markText: string,
): TemplateResult {
  const looks = new Set(
    nodes.flatMap((node) => node.log.map((_, at) => isCommittedOn(node, at + 1))),
  );
  const term = nodes.find(({ log }) => log.length > 0)?.log[0]?.term ?? 1;
  const sample = { term, prefix: "", command: "", width: 26, height: 16 };
  const item = (look: boolean | null, text: string) =>
    looks.has(look) ? html`<span>${entryIconView(sample, look)}${text}</span>` : nothing;
  return html`<p class="log-key" aria-hidden="true">
    ${looks.size === 0 ? html`<span>The logs are empty.</span>` : nothing}
    ${item(true, "committed")}${item(false, "not known to be committed")}
    ${marked.every(({ kind }) => kind === "message") ? nothing : html`<span><i class="mark-sign"></i>${markText}</span>`}
  </p>`;
}

/** The height for which the panel has designed an entry. */
const designed = 20;
/** A term is written as a word only if the entries can still be magnified by this much. */
const minScaleForWords = 1.1;

interface Column {
  readonly index: number;
  readonly termText: TermText;
  /** Before the column is magnified. */
  readonly width: number;
}

/** The columns, and how far they can be magnified. If they do not fit in the panel's size, the commands are cut. */
function columnsOf(table: LogTableOptions, indexes: readonly number[]) {
  const { width, height } = table;
  const columnsWith = (termText: TermText) =>
    indexes.map((index) => columnAt(index, termText, table));
  const inWords = columnsWith((term) => `term ${term}`);
  const columns =
    widthOf(inWords) * minScaleForWords <= width ? inWords : columnsWith(shortTermText);
  const [wanted, min] = [widthOf(columns), indexes.length * minCellWidth];
  const share = wanted <= width ? 1 : Math.max(0, width - min) / Math.max(1, wanted - min);
  return {
    columns: columns.map((each) => ({
      ...each,
      width: minCellWidth + (each.width - minCellWidth) * share,
    })),
    scale: Math.max(1, Math.min(height / designed, width / wanted)),
  };
}

function widthOf(columns: readonly Column[]): number {
  return columns.reduce((sum, { width }) => sum + width, 0);
}

function columnAt(index: number, termText: TermText, { board }: LogTableOptions): Column {
  const entries = board.nodes.flatMap(({ log }) => log[index - 1] ?? []);
  const widths = entries.map((entry) => cellWidth(termText(entry.term), entry.text, textWidth));
  // In a question, a check box may stand in the corner of an entry.
  const margin = entries.some(({ text }) => text === "") ? 7 : 2;
  return { index, termText, width: Math.ceil(Math.max(minCellWidth, ...widths)) + margin };
}

function ownerView(node: BoardNode, { board, showsState }: LogTableOptions): TemplateResult {
  const hasSign = node.role !== null || !node.isUp;
  const role = formatBoardRole(node);
  const voters = formatVoters(node, board);
  return html`${hasSign ? nodeIconView(node) : nothing}
    <span class="owner-words">
      <span
        ><b>${node.name}</b>
        ${showsState ? html`<span class="standing">${role}<span class="in-term">${formatTermAfterRole(node)}</span></span>` : nothing}</span
      >
      ${showsState ? html`<span class="vote" title=${voters}>${formatVotes(node, board)} <span class="visually-hidden">${voters}</span></span>` : nothing}
    </span>`;
}

function entryView(node: BoardNode, column: Column): TemplateResult {
  const { index, width } = column;
  const entry = node.log[index - 1];
  if (entry === undefined)
    return html`<span class="no-entry"><span class="visually-hidden">no entry</span></span>`;
  const look = {
    term: entry.term,
    prefix: column.termText(entry.term),
    command: entry.text,
    width,
    height: designed,
  };
  const isCommitted = isCommittedOn(node, index);
  const label = [`term ${entry.term}`, entry.text, isCommitted ? "committed" : ""]
    .filter((part) => part !== "")
    .join(", ");
  return html`<span class="entry" role="img" aria-label=${label}
    >${entryIconView(look, isCommitted, label)}</span
  >`;
}

/** Null if the board does not tell. A node that is down has forgotten its commit index. */
function isCommittedOn({ isUp, commitIndex }: BoardNode, index: number): boolean | null {
  return !isUp || commitIndex === null ? null : index <= commitIndex;
}
