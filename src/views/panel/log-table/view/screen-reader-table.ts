import { formatCellKind, stateMachineValueTexts } from "../labels.ts";
import { isEmptyCell, type LogTableCell, type LogTableModel, type LogTableRow } from "../model.ts";
import { isTermKnown, shownRoleText } from "../../cluster/node-status.ts";
import { traitsOf, type PanelPicture } from "../../protocol/protocol.ts";
import { html } from "../../drawing/view/html.ts";

/** The table has columns for only this many of the last indexes. */
const maxColumns = 30;

export interface ScreenReaderTableContext {
  readonly model: LogTableModel;
  readonly picture: PanelPicture;
  readonly nameOf: (id: string) => string;
}

/** The nodes and their logs as a real table, for users who cannot see the picture. */
export class ScreenReaderTable {
  readonly element = html("div", "visually-hidden");
  #written = "";

  draw({ model, picture, nameOf }: ScreenReaderTableContext): void {
    const columns = model.columns.slice(-maxColumns);
    const hasValues = picture.logTable.values !== undefined;
    const heads = [
      "Node",
      "Role",
      "currentTerm",
      "commitIndex",
      ...columns.map(({ index }) => `Index ${index}`),
      ...(hasValues ? ["State machine"] : []),
    ];
    const rows = model.rows.map((row) => [
      row.nodes.map(({ id }) => nameOf(id)).join(", "),
      shownRoleText(row.node, picture),
      isTermKnown(row.node) ? String(row.node.currentTerm) : "unknown",
      commitText(row),
      ...row.cells.slice(-maxColumns).map((cell) => cellText(cell, row)),
      ...(hasValues ? [stateText(row)] : []),
    ]);
    const { areCopiesKnown } = traitsOf(picture.source);
    const copies = [
      areCopiesKnown ? `Copies of ${model.count}` : "Copies seen",
      "",
      "",
      areCopiesKnown ? String(model.commitIndex) : "",
      ...columns.map((column) => String(column.copies)),
      ...(hasValues ? [""] : []),
    ];
    const key = JSON.stringify([heads, rows, copies]);
    if (key === this.#written) return;
    this.#written = key;
    const table = html(
      "table",
      "",
      html("caption", "", "The nodes and their logs"),
      html("thead", "", html("tr", "", ...heads.map((text) => headCell(text, "col")))),
      html("tbody", "", ...[...rows, copies].map(tableRow)),
    );
    this.element.replaceChildren(table);
  }
}

function tableRow([name = "", ...rest]: readonly string[]): HTMLTableRowElement {
  return html("tr", "", headCell(name, "row"), ...rest.map((text) => html("td", "", text)));
}

function headCell(text: string, scope: "col" | "row"): HTMLTableCellElement {
  const cell = html("th", "", text);
  cell.scope = scope;
  return cell;
}

function commitText({ node, commitIndex }: LogTableRow): string {
  if (node.logged !== undefined) return String(node.logged.commitIndex ?? "unknown");
  return node.life === "running" ? String(commitIndex) : "lost";
}

function stateText({ values }: LogTableRow): string {
  return values === null ? "" : (stateMachineValueTexts(values)[0] ?? "");
}

function cellText(cell: LogTableCell, row: LogTableRow): string {
  const { kind, term, command } = cell;
  if (isEmptyCell(cell)) return formatCellKind(kind, row);
  if (command === "") return `term ${term}, ${formatCellKind(kind, row)}`;
  return `${command}, term ${term}, ${formatCellKind(kind, row)}`;
}
