/**
 * Sets the size of a text if it differs. It uses the style, because the style sheet would override
 * an attribute.
 */
export function setTextSize(element: SVGTextElement, pixels: number): void {
  const size = `${Math.round(pixels * 10) / 10}px`;
  if (element.style.fontSize !== size) element.style.fontSize = size;
}

const context = document.createElement("canvas").getContext("2d");
const widths = new Map<string, number>();
/** How many widths are remembered. There are few texts, but some of them contain numbers. */
const maxWidths = 2000;

/**
 * The width of a text, without the cost of a layout. `font` is a weight and a size; `mono` stands
 * for the editor's font.
 */
export function textWidth(text: string, font: string): number {
  const key = `${font} ${text}`;
  const known = widths.get(key);
  if (known !== undefined) return known;
  if (widths.size > maxWidths) widths.clear();
  const width = context === null ? text.length * 7 : measured(context, text, font);
  widths.set(key, width);
  return width;
}

/** The beginning of a text, with `…` at its end, if the whole text is wider than `room`. */
export function cutToFit(text: string, room: number, font: string): string {
  if (textWidth(text, font) <= room) return text;
  let length = text.length - 1;
  while (length > 1 && textWidth(`${text.slice(0, length)}…`, font) > room) length--;
  return `${text.slice(0, length)}…`;
}

/** The first of these texts that is not wider than `room`. */
export function firstThatFits(
  texts: readonly string[],
  room: number,
  font: string,
): string | undefined {
  return texts.find((text) => textWidth(text, font) <= room);
}

function measured(canvas: CanvasRenderingContext2D, text: string, font: string): number {
  const isMono = font.endsWith(" mono");
  const style = getComputedStyle(document.documentElement);
  const family = style.getPropertyValue(
    isMono ? "--vscode-editor-font-family" : "--vscode-font-family",
  );
  canvas.font = `${font.replace(" mono", "")} ${family.trim() || (isMono ? "monospace" : "sans-serif")}`;
  return canvas.measureText(text).width;
}
