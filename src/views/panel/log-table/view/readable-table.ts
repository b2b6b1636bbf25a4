import { cellWord, valuesTexts } from "../words.ts";
import { isEmpty, type LogTableCell, type LogTableModel, type LogTableRow } from "../model.ts";
import { isTermKnown, shownRoleText } from "../../cluster/node-look.ts";
import { isPlayedLog, type Picture } from "../../protocol/protocol.ts";
import type { Say } from "../../../wording/index.ts";
import { html } from "../../drawing/view/html.ts";

/** The table has columns for only this many of the last indexes. */
const maxColumns = 30;

export interface TableScene {
  readonly model: LogTableModel;
  readonly picture: Picture;
  readonly nameOf: (id: string) => string;
  readonly say: Say;
}

/** The nodes and their logs as a real table, for users who cannot see the picture. */
export class ReadableTable {
  readonly element = html("div", "visually-hidden");
  #written = "";

  draw({ model, picture, nameOf, say }: TableScene): void {
    const columns = model.columns.slice(-maxColumns);
    const hasValues = picture.logTable.values !== undefined;
    const heads = [
      say("Node"),
      say("Role"),
      "currentTerm",
      "commitIndex",
      ...columns.map(({ index }) => say("Index {0}", index)),
      ...(hasValues ? [say("State machine")] : []),
    ];
    const rows = model.rows.map((row) => [
      row.nodes.map(({ id }) => nameOf(id)).join(", "),
      shownRoleText(row.node, picture, say),
      isTermKnown(row.node) ? String(row.node.currentTerm) : say("unknown"),
      commitText(row, say),
      ...row.cells.slice(-maxColumns).map((cell) => cellText(cell, row, say)),
      ...(hasValues ? [stateText(row, say)] : []),
    ]);
    const isLog = isPlayedLog(picture.source);
    const copies = [
      isLog ? say("Copies seen") : say("Copies of {0}", model.count),
      "",
      "",
      isLog ? "" : String(model.commitIndex),
      ...columns.map((column) => String(column.copies)),
      ...(hasValues ? [""] : []),
    ];
    const told = JSON.stringify([heads, rows, copies]);
    if (told === this.#written) return;
    this.#written = told;
    const table = html(
      "table",
      "",
      html("caption", "", say("The nodes and their logs")),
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

function commitText({ node, commitIndex }: LogTableRow, say: Say): string {
  if (node.logged !== undefined) return String(node.logged.commitIndex ?? say("unknown"));
  return node.life === "running" ? String(commitIndex) : say("lost");
}

function stateText({ values }: LogTableRow, say: Say): string {
  return values === null ? "" : (valuesTexts(values, say)[0] ?? "");
}

function cellText(cell: LogTableCell, row: LogTableRow, say: Say): string {
  const { kind, term, command } = cell;
  if (isEmpty(cell)) return cellWord(kind, row, say);
  if (command === "") return say("term {0}, {1}", term, cellWord(kind, row, say));
  return say("{0}, term {1}, {2}", command, term, cellWord(kind, row, say));
}
