/**
 * Paints one of our own SVG files and returns it as the URL of a PNG. These files have only shapes
 * and texts with plain attributes.
 *
 * A browser could show such a file as an image. But the policy of the page allows only images that
 * come from the extension.
 */
export function svgToPngUrl(svg: string, scale: number): string {
  const { documentElement } = new DOMParser().parseFromString(svg, "image/svg+xml");
  const canvas = document.createElement("canvas");
  canvas.width = Math.round(numberOf(documentElement, "width") * scale);
  canvas.height = Math.round(numberOf(documentElement, "height") * scale);
  const context = canvas.getContext("2d");
  if (context === null) throw new Error("The page cannot paint.");
  context.scale(scale, scale);
  const family = documentElement.getAttribute("font-family") ?? "sans-serif";
  for (const child of documentElement.children) paint(context, child, family);
  return canvas.toDataURL("image/png");
}

function paint(context: CanvasRenderingContext2D, element: Element, family: string): void {
  context.save();
  if (element instanceof SVGGraphicsElement) {
    const matrix = element.transform.baseVal.consolidate()?.matrix;
    if (matrix !== undefined)
      context.transform(matrix.a, matrix.b, matrix.c, matrix.d, matrix.e, matrix.f);
  }
  if (element.localName === "g") {
    for (const child of element.children) paint(context, child, family);
  } else {
    applyStyle(context, element);
    if (element.localName === "text") drawText(context, element, family);
    else drawShape(context, element);
  }
  context.restore();
}

function applyStyle(context: CanvasRenderingContext2D, element: Element): void {
  context.globalAlpha = numberOf(element, "opacity", 1);
  context.fillStyle = colourOf(element, "fill", "#000000");
  context.strokeStyle = colourOf(element, "stroke", "none");
  context.lineWidth = numberOf(element, "stroke-width", 1);
  context.lineCap = element.getAttribute("stroke-linecap") === "round" ? "round" : "butt";
  context.lineJoin = element.getAttribute("stroke-linejoin") === "round" ? "round" : "miter";
  const dashes = element.getAttribute("stroke-dasharray") ?? "";
  context.setLineDash(dashes === "" ? [] : dashes.split(/[ ,]+/).map(Number));
}

function colourOf(element: Element, name: string, fallback: string): string {
  const colour = element.getAttribute(name) ?? fallback;
  return colour === "none" ? "transparent" : colour;
}

function drawShape(context: CanvasRenderingContext2D, element: Element): void {
  const path = pathOf(element);
  if (path === null) return;
  context.fill(path);
  if ((element.getAttribute("stroke") ?? "none") !== "none") context.stroke(path);
}

function pathOf(element: Element): Path2D | null {
  const path = new Path2D(element.getAttribute("d") ?? "");
  const of = (name: string) => numberOf(element, name);
  switch (element.localName) {
    case "path":
      return path;
    case "rect":
      path.roundRect(of("x"), of("y"), of("width"), of("height"), of("rx"));
      return path;
    case "circle":
      path.arc(of("cx"), of("cy"), of("r"), 0, 2 * Math.PI);
      return path;
    default:
      // Such as a title or a description, which draw nothing.
      return null;
  }
}

const textAlignByAnchor: Readonly<Record<string, CanvasTextAlign>> = {
  middle: "center",
  end: "right",
};

function drawText(context: CanvasRenderingContext2D, element: Element, family: string): void {
  const of = (name: string, fallback: string) => element.getAttribute(name) ?? fallback;
  context.font = `${of("font-weight", "400")} ${of("font-size", "11")}px ${of("font-family", family)}`;
  context.textAlign = textAlignByAnchor[of("text-anchor", "start")] ?? "left";
  const [x, y] = [numberOf(element, "x"), numberOf(element, "y")];
  if (of("stroke", "none") !== "none") context.strokeText(element.textContent, x, y);
  context.fillText(element.textContent, x, y);
}

function numberOf(element: Element, name: string, fallback = 0): number {
  const value = element.getAttribute(name);
  return value === null ? fallback : Number(value);
}
