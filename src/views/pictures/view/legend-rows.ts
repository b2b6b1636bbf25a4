import { svg, textWidth } from "../../panel/view/index.ts";

const [size, rowHeight, gap] = [11, 18, 14];

/** A sign and its meaning. */
export interface LegendItem {
  readonly sign: readonly Node[];
  readonly signWidth: number;
  readonly signHeight: number;
  readonly text: string;
}

/** Reads an item from a legend of the page: a little picture, then its text. */
export function legendItemOf(item: Element): LegendItem {
  const [sign] = item.children;
  const [signWidth = 12, signHeight = 12] = (sign?.getAttribute("viewBox") ?? "0 0 12 12")
    .split(" ")
    .slice(2)
    .map(Number);
  const text = item.lastChild?.textContent ?? "";
  return { sign: [...(sign?.childNodes ?? [])], signWidth, signHeight, text };
}

/** Explains the signs of a picture, in rows below it. A row that is full continues in the next one. */
export function legendRows(
  rows: readonly (readonly LegendItem[])[],
  { top, width }: { readonly top: number; readonly width: number },
): { readonly element: SVGElement; readonly height: number } {
  const element = svg("g", { class: "is-legend" });
  const broken = rows.flatMap((row) => brokenRow(row, width - 16));
  for (const [at, row] of broken.entries()) {
    let x = (width - widthOf(row)) / 2;
    for (const item of row) {
      const { signWidth, signHeight, text } = item;
      const label = svg("text", { x: signWidth + 4, y: signHeight / 2 + 4 }, text);
      const mark = svg("g", {}, ...item.sign, label);
      mark.style.transform = `translate(${x}px, ${top + at * rowHeight}px)`;
      element.append(mark);
      x += widthOf([item]) + gap;
    }
  }
  return { element, height: broken.length * rowHeight + 8 };
}

function widthOf(items: readonly LegendItem[]): number {
  return items.reduce(
    (sum, { signWidth, text }) => sum + signWidth + 4 + textWidth(text, `${size}px`) + gap,
    -gap,
  );
}

function brokenRow(
  items: readonly LegendItem[],
  width: number,
): readonly (readonly LegendItem[])[] {
  const rows: LegendItem[][] = [[]];
  for (const item of items) {
    const row = rows.at(-1) ?? [];
    if (row.length > 0 && widthOf([...row, item]) > width) rows.push([item]);
    else row.push(item);
  }
  return rows;
}
