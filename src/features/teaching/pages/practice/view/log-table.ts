import { html, nothing, type TemplateResult } from "lit";
import { characterWidth, commandSize } from "../../../../../views/panel/view/index.ts";
import type { Translate } from "../../../../../views/wording/index.ts";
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
export function logTable(table: LogTableOptions, t: Translate): TemplateResult {
  const { board, marked, moves, wrap = (_, content) => content } = table;
  const last = Math.max(1, ...table.indexes, ...board.nodes.map(({ log }) => log.length));
  const first = Math.min(1, ...table.indexes);
  const indexes = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  const { widthAt, scale } = columnsOf(table, indexes);
  const mark = (spot: BoardSpot) => (hasSpot(marked, spot) ? " is-marked" : "");
  const head = (index: number) => {
    const spot: BoardSpot = { kind: "index", index };
    return html`<div class=${`slot${mark(spot)}`} role="columnheader">
      ${wrap(spot, html`<span class="visually-hidden">${t("index")} </span>${index}`)}
    </div>`;
  };
  const cell = (node: BoardNode, index: number) => {
    const spot: BoardSpot = { kind: "entry", node: node.id, index };
    const classes = `slot${mark(spot)}${hasSpot(marked, { kind: "index", index }) ? " is-in-marked" : ""}${node.isUp && node.commitIndex === index ? " is-commit" : ""}`;
    return html`<div class=${classes} role="cell">
      ${wrap(spot, entryView(node, index, widthAt(index), t))}
    </div>`;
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
        ${wrap(spot, ownerView(node, table, t))}
      </div>
      ${indexes.map((index) => cell(node, index))}
      <div class="rest" role="cell">
        ${node.note === "" ? nothing : html`<span class="note">${node.note}</span>`}
      </div>
      ${moves === undefined ? nothing : html`<div role="cell">${moves(node)}</div>`}
    </div>`;
  };
  const style = `--columns: ${indexes.map((index) => `${widthAt(index) * scale}px`).join(" ")}; --high: ${designed * scale}px`;
  return html`<div
    class=${`logs${moves === undefined ? "" : " has-moves"}`}
    .style=${style}
    role="table"
    data-group
    data-name="logs"
    tabindex="-1"
    aria-label=${t("Nodes and their logs")}
  >
    <div class="log-row log-head" role="row" data-line tabindex="-1">
      <div class="owner" role="columnheader">${t("log index")}</div>
      ${indexes.map(head)}
      <div class="rest" role="columnheader">
        <span class="visually-hidden">${t("Remarks")}</span>
      </div>
      ${moves === undefined ? nothing : html`<div role="columnheader"><span class="visually-hidden">${t("Moves")}</span></div>`}
    </div>
    ${board.nodes.map(row)}
  </div>`;
}

/** What the looks of the entries and the marks mean, as far as this board has them. */
export function logLegend(
  { board: { nodes }, marked }: Pick<BoardFrame, "board" | "marked">,
  markText: string,
  t: Translate,
): TemplateResult {
  const size = { width: 26, height: 18, hasCommand: false };
  const looks = new Set(
    nodes.flatMap((node) => node.log.map((_, at) => isCommittedOn(node, at + 1))),
  );
  const term = nodes.find(({ log }) => log.length > 0)?.log[0]?.term ?? 1;
  const item = (look: boolean | null, text: string) =>
    looks.has(look)
      ? html`<span
          >${entryIconView({ term, text: "" }, look, size)}${look ? html`<i class="commit-bar"></i>` : nothing}${text}</span
        >`
      : nothing;
  return html`<p class="log-key" aria-hidden="true">
    <span>${looks.size === 0 ? t("The logs are empty.") : t("An entry shows its term.")}</span>
    ${item(true, t("committed up to here"))}${item(false, t("not known to be committed"))}
    ${marked.every(({ kind }) => kind === "message") ? nothing : html`<span><i class="mark-sign"></i>${markText}</span>`}
  </p>`;
}

/** The height for which the panel has designed an entry. */
const designed = 20;
const minWidth = 26;

/**
 * The widths of the columns, before they are magnified as far as they fit. If they do not fit in the panel's
 * size, the commands are cut.
 */
function columnsOf({ board, width, height }: LogTableOptions, indexes: readonly number[]) {
  const wantedAt = (index: number) => {
    const letters = Math.max(0, ...board.nodes.map(({ log }) => log[index - 1]?.text.length ?? 0));
    return letters === 0 ? minWidth : 31 + Math.min(letters, 16) * commandSize * characterWidth;
  };
  const wanted = indexes.reduce((sum, index) => sum + wantedAt(index), 0);
  const min = indexes.length * minWidth;
  const share = wanted <= width ? 1 : Math.max(0, width - min) / Math.max(1, wanted - min);
  return {
    widthAt: (index: number) => minWidth + (wantedAt(index) - minWidth) * share,
    scale: Math.max(1, Math.min(height / designed, width / wanted)),
  };
}

function ownerView(
  node: BoardNode,
  { board, showsState }: LogTableOptions,
  t: Translate,
): TemplateResult {
  const hasSign = node.role !== null || !node.isUp;
  const role = formatBoardRole(node, t);
  const voters = formatVoters(node, board, t);
  return html`${hasSign ? nodeIconView(node) : nothing}
    <span class="owner-words">
      <span
        ><b>${node.name}</b>
        ${showsState ? html`<span class="standing">${role}<span class="in-term">${formatTermAfterRole(node, t)}</span></span>` : nothing}</span
      >
      ${showsState ? html`<span class="vote" title=${voters}>${formatVotes(node, board, t)} <span class="visually-hidden">${voters}</span></span>` : nothing}
    </span>`;
}

function entryView(node: BoardNode, index: number, width: number, t: Translate): TemplateResult {
  const entry = node.log[index - 1];
  if (entry === undefined)
    return html`<span class="no-entry"
      ><span class="visually-hidden">${t("no entry")}</span></span
    >`;
  const size = { width, height: designed, hasCommand: width > 44 };
  const isCommitted = isCommittedOn(node, index);
  const label = [t("term {0}", entry.term), entry.text, isCommitted ? t("committed") : ""]
    .filter((part) => part !== "")
    .join(", ");
  return html`<span class="entry" role="img" aria-label=${label}
    >${entryIconView(entry, isCommitted, size, label)}</span
  >`;
}

/** Null if the board does not tell. A node that is down has forgotten its commit index. */
function isCommittedOn({ isUp, commitIndex }: BoardNode, index: number): boolean | null {
  return !isUp || commitIndex === null ? null : index <= commitIndex;
}
