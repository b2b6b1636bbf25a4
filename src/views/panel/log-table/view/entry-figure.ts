import { LogCellView, type CellLook } from "./cell.ts";

/** A cell of the panel's log table that is only a picture, and no button. */
export function entryFigure(look: CellLook, tip = ""): SVGElement {
  const cell = new LogCellView();
  cell.draw(look);
  cell.label(tip);
  for (const name of ["role", "tabindex"]) cell.element.removeAttribute(name);
  return cell.element;
}
