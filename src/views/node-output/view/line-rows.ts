import { html, nothing, type TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { repeat } from "lit/directives/repeat.js";
import type { NodeId } from "../../../raft/index.ts";
import { termColourStyle } from "../../frame/view/index.ts";
import type { OpenNodeOutputModel, OutputArrangement } from "../model.ts";
import type { NumberedLine } from "../protocol.ts";
import {
  mergedRows,
  sideBySideRows,
  type Cell,
  type LineInColumn,
  type NodeAfterLine,
  type Row,
} from "../rows.ts";
import { bareTimeText, timeText } from "../../wording/index.ts";
import { formatRoleOrDown } from "./header-row.ts";
import { iconOfLine } from "./icons.ts";

interface RowContext {
  readonly isMerged: boolean;
  /**
   * The moment on the panel, and the event of the last line before it. Both are null while the panel is
   * live.
   */
  readonly moment: number | null;
  readonly now: number | null;
  readonly nodes: ReadonlyMap<string, string>;
  readonly addresses: ReadonlyMap<string, string>;
}

/** Draws all lines in rows. A row that has not changed is not drawn again. */
export function lineRows(model: OpenNodeOutputModel, arrangement: OutputArrangement): unknown {
  const { metadata, lines, before } = model;
  const { nodes, closeMillis, moment } = metadata;
  const columns = { nodes: nodes.map(({ id }) => id), closeMillis, before };
  const isMerged = arrangement === "merged";
  const rows = isMerged ? mergedRows(lines, columns) : sideBySideRows(lines, columns);
  const context: RowContext = {
    isMerged,
    moment,
    now: moment === null ? null : (lines.findLast(({ seq }) => seq < moment)?.seq ?? null),
    nodes: new Map(nodes.map(({ id, name }) => [id, name])),
    addresses: new Map(nodes.map(({ address, name }) => [address, name])),
  };
  return repeat(
    rows,
    ({ key }) => `${arrangement} ${key}`,
    (row) => guard([signatureOf(row, context)], () => rowOf(row, context)),
  );
}

/** A text that changes only if the row must be drawn again. */
function signatureOf({ time, cells }: Row, { moment, now }: RowContext): string {
  const parts = cells.map(({ node, lines, lane }) => {
    const lineKeys = lines.map(({ line }) => `${line.at}${stateOf(line, moment, now)}`);
    return `${node} ${lineKeys.join(" ")} ${lane?.what} ${lane?.term}`;
  });
  return `${time} ${parts.join(" | ")}`;
}

function stateOf({ seq }: NumberedLine, moment: number | null, now: number | null): string {
  if (moment !== null && seq >= moment) return "is-future";
  return seq === now ? "is-now" : "";
}

function rowOf({ time, cells }: Row, context: RowContext): TemplateResult {
  return html`<div class=${time === null ? "row" : "row begins"} role="row">
    <div class="time" role="gridcell">${time === null ? nothing : bareTimeText(time)}</div>
    ${cells.map((cell) => cellOf(cell, context))}
  </div>`;
}

/** The lines of a node in one row. If other nodes have more lines there, the room below stays empty. */
function cellOf({ node, lines, lane }: Cell, context: RowContext): TemplateResult {
  return html`<div class="cell" role="gridcell">
    ${lines.map((line) => lineOf(node, line, context))}
    <div class=${`rest ${lookOf(lane)}`} .style=${styleOf(lane)}></div>
  </div>`;
}

function lookOf(lane: NodeAfterLine | null): string {
  return lane === null ? "" : `lane-${lane.what}`;
}

function styleOf(lane: NodeAfterLine | null): string {
  return lane === null ? "" : termColourStyle(lane.term);
}

function lineOf(
  node: NodeId,
  { line, lane, isNewTerm }: LineInColumn,
  context: RowContext,
): TemplateResult {
  const { moment, now, isMerged, nodes } = context;
  const state = stateOf(line, moment, now);
  const name = nodes.get(node) ?? node;
  const role = formatRoleOrDown(line.role);
  const head = `${name}, ${timeText(line.time)}, term ${line.term}, ${role}:`;
  const icon = iconOfLine(line);
  const look = line.isScriptEnd === true ? "ended" : (line.sign ?? "plain");
  return html`<div
    class=${`line ${lookOf(lane)} ${look} ${state}`}
    .style=${styleOf(lane)}
    role="button"
    tabindex="-1"
    data-at=${line.at}
    data-seq=${line.seq}
    data-node=${node}
    aria-current=${state === "is-now" ? "true" : nothing}
  >
    <span class="visually-hidden">${head}</span>
    ${isMerged ? html`<span class="name" aria-hidden="true">${name}</span>` : nothing}
    <i class=${icon === null ? "sign" : `sign codicon codicon-${icon}`} aria-hidden="true"></i>
    <span class="words"><span class="text">${line.text}</span>${whoOf(line, context)}</span>
    ${isNewTerm ? html`<span class="term-chip" aria-hidden="true">t${line.term}</span>` : nothing}
  </div>`;
}

/**
 * The name of the leader in a line. The line has only its address, and the name helps to find the node.
 */
function whoOf({ sign, text }: NumberedLine, { addresses }: RowContext): unknown {
  const who = sign === "leader" ? addresses.get(text.split(" ").at(-1) ?? "") : undefined;
  return who === undefined ? nothing : html` <span class="who">${who}</span>`;
}
