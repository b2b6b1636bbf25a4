import { LogTableView, svg, type PanelModel } from "../../panel/view/index.ts";
import type { PictureSheet } from "./sheet.ts";
import { nobody } from "./cluster-picture.ts";

const room = { isNarrow: false, isLow: false, isPaper: true };

/** A row for each node and a column for each index, as far as there is room. */
export function logsPicture(model: PanelModel, width: number): PictureSheet {
  const view = new LogTableView(nobody);
  view.resize(width, room);
  view.draw(model);
  const [drawn] = view.element.children;
  return {
    element: svg("svg", {}, ...(drawn?.childNodes ?? [])),
    height: Number(drawn?.getAttribute("height") ?? 0) + 8,
  };
}
