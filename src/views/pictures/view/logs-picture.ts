import { LogTableView, svg, type PanelModel } from "../../panel/view/index.ts";
import type { PictureContent } from "./picture-content.ts";
import { noOpViewContext } from "./cluster-picture.ts";

const room = { isNarrow: false, isLow: false, isPaper: true };

/** A row for each node and a column for each index, as far as there is room. */
export function logsPicture(model: PanelModel, width: number): PictureContent {
  const view = new LogTableView(noOpViewContext);
  view.resize(width, room);
  view.draw(model);
  const [drawn] = view.element.children;
  return {
    element: svg("svg", {}, ...(drawn?.childNodes ?? [])),
    height: Number(drawn?.getAttribute("height") ?? 0) + 8,
  };
}
