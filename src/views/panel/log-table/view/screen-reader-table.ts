import { formatCellKind, stateMachineValueTexts } from "../labels.ts";
import { isEmptyCell, type LogTableCell, type LogTableModel, type LogTableRow } from "../model.ts";
import { isTermKnown, shownRoleText } from "../../cluster/node-status.ts";
import { isLogPlayback, type PanelPicture } from "../../protocol/protocol.ts";
import type { Translate } from "../../../wording/index.ts";
import { html } from "../../drawing/view/html.ts";

/** The table has columns for only this many of the last indexes. */
const maxColumns = 30;

export interface ScreenReaderTableContext {
  readonly model: LogTableModel;
  readonly picture: PanelPicture;
  readonly nameOf: (id: string) => string;
  readonly t: Translate;
}

/** The nodes and their logs as a real table, for users who cannot see the picture. */
export class ScreenReaderTable {
  readonly element = html("div", "visually-hidden");
  #written = "";

  draw({ model, picture, nameOf, t }: ScreenReaderTableContext): void {
    const columns = model.columns.slice(-maxColumns);
    const hasValues = picture.logTable.values !== undefined;
    const heads = [
      t("Node"),
      t("Role"),
      "currentTerm",
      "commitIndex",
      ...columns.map(({ index }) => t("Index {0}", index)),
      ...(hasValues ? [t("State machine")] : []),
    ];
    const rows = model.rows.map((row) => [
      row.nodes.map(({ id }) => nameOf(id)).join(", "),
      shownRoleText(row.node, picture, t),
      isTermKnown(row.node) ? String(row.node.currentTerm) : t("unknown"),
      commitText(row, t),
      ...row.cells.slice(-maxColumns).map((cell) => cellText(cell, row, t)),
      ...(hasValues ? [stateText(row, t)] : []),
    ]);
    const isLog = isLogPlayback(picture.source);
    const copies = [
      isLog ? t("Copies seen") : t("Copies of {0}", model.count),
      "",
      "",
      isLog ? "" : String(model.commitIndex),
      ...columns.map((column) => String(column.copies)),
      ...(hasValues ? [""] : []),
    ];
    const key = JSON.stringify([heads, rows, copies]);
    if (key === this.#written) return;
    this.#written = key;
    const table = html(
      "table",
      "",
      html("caption", "", t("The nodes and their logs")),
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

function commitText({ node, commitIndex }: LogTableRow, t: Translate): string {
  if (node.logged !== undefined) return String(node.logged.commitIndex ?? t("unknown"));
  return node.life === "running" ? String(commitIndex) : t("lost");
}

function stateText({ values }: LogTableRow, t: Translate): string {
  return values === null ? "" : (stateMachineValueTexts(values, t)[0] ?? "");
}

function cellText(cell: LogTableCell, row: LogTableRow, t: Translate): string {
  const { kind, term, command } = cell;
  if (isEmptyCell(cell)) return formatCellKind(kind, row, t);
  if (command === "") return t("term {0}, {1}", term, formatCellKind(kind, row, t));
  return t("{0}, term {1}, {2}", command, term, formatCellKind(kind, row, t));
}
