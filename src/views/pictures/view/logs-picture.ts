import {
  columnsThatFit,
  logTableShape,
  LogTableView,
  svg,
  type PanelModel,
} from "../../panel/view/index.ts";
import type { PictureSheet } from "./sheet.ts";
import { legendItemOf, legendRows } from "./legend-rows.ts";
import { nobody } from "./cluster-picture.ts";

type Picture = NonNullable<PanelModel["picture"]>;

const room = { isNarrow: false, isLow: false, isPaper: true };

/** A row for each node and a column for each index, as far as there is room. */
export function logsPicture(model: PanelModel, picture: Picture, width: number): PictureSheet {
  const view = new LogTableView(nobody);
  view.resize(width, room);
  view.draw({ ...model, picture: fitting(picture, width) }, 0);
  const [drawn] = view.element.children;
  const legend = [...view.element.children].find(
    ({ className }) => className === "log-table-legend",
  );
  const height = Number(drawn?.getAttribute("height") ?? 0) + 8;
  const rows = legendRows([[...(legend?.children ?? [])].map(legendItemOf)], {
    top: height,
    width,
  });
  // The colours of the terms that the legend shows.
  for (const name of ["--leader", "--term"]) {
    const colour = legend instanceof HTMLElement ? legend.style.getPropertyValue(name) : "";
    rows.element.style.setProperty(name, colour);
  }
  const className = drawn?.getAttribute("class") ?? "";
  const inside = svg("g", { class: className }, ...(drawn?.childNodes ?? []));
  return {
    element: svg("svg", {}, inside, rows.element),
    height: height + rows.height,
  };
}

/** Keeps only the columns that fit: the last ones, or the first ones if the user has scrolled back. */
function fitting(picture: Picture, width: number): Picture {
  const { logTable, members } = picture;
  const fit = columnsThatFit(logTableShape(members.length, room), width);
  const known = Math.max(0, ...Object.values(logTable.rows).map((terms) => terms.length));
  const isAtEnd = logTable.first + known > logTable.last;
  const left = isAtEnd ? Math.max(0, known - fit) : 0;
  const rows = Object.entries(logTable.rows).map(([id, terms]) => [
    id,
    terms.slice(left, left + fit),
  ]);
  return {
    ...picture,
    logTable: {
      ...logTable,
      first: logTable.first + left,
      rows: Object.fromEntries(rows),
      commands: logTable.commands.slice(left, left + fit),
    },
  };
}
