import { svg, type TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { textWidth } from "../../drawing/view/text-size.ts";
import { cellWidth } from "../../log-table/columns.ts";
import type { CellLook } from "../../log-table/view/cell.ts";
import { entryFigure } from "../../log-table/view/entry-figure.ts";
import { sketchSizes } from "../sketch-layout.ts";

const scale = 1.4;

export function sketchEntryWidth(command: string): number {
  return cellWidth("", command, textWidth) * scale;
}

/** A cell of the panel, magnified for the simple picture. Its middle is the origin. */
export function sketchEntryView(
  { kind, term, command }: Pick<CellLook, "kind" | "term" | "command">,
  width = sketchSizes.cell.width,
): TemplateResult {
  const { height } = sketchSizes.cell;
  const look = { kind, term, command, prefix: "", width: width / scale, height: height / scale };
  return svg`<g transform=${`translate(${-width / 2} ${-height / 2}) scale(${scale})`}>
    ${guard(Object.values(look), () => entryFigure(look))}
  </g>`;
}
