import { cellWord } from "../words.ts";
import { isEmpty, type LogTableCell, type LogTableModel } from "../model.ts";
import { shownRoleText } from "../../cluster/node-look.ts";
import type { Picture } from "../../protocol/protocol.ts";
import type { Say } from "../../../wording/index.ts";
import { html } from "../../drawing/view/html.ts";

/** The table has columns for only this many of the last indexes. */
const mostColumns = 30;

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
    const columns = model.columns.slice(-mostColumns);
    const heads = [
      say("Node"),
      say("Role"),
      "currentTerm",
      "commitIndex",
      ...columns.map(({ index }) => say("Index {0}", index)),
    ];
    const rows = model.rows.map(({ node, nodes, cells, commitIndex }) => [
      nodes.map(({ id }) => nameOf(id)).join(", "),
      shownRoleText(node, picture, say),
      String(node.currentTerm),
      node.life === "running" ? String(commitIndex) : say("lost"),
      ...cells.slice(-mostColumns).map((cell) => cellText(cell, say)),
    ]);
    const copies = [
      say("Copies of {0}", model.count),
      "",
      "",
      String(model.commitIndex),
      ...columns.map((column) => String(column.copies)),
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

function cellText(cell: LogTableCell, say: Say): string {
  const { kind, term, command } = cell;
  if (isEmpty(cell)) return cellWord(kind, say);
  if (command === "") return say("term {0}, {1}", term, cellWord(kind, say));
  return say("{0}, term {1}, {2}", command, term, cellWord(kind, say));
}
