import { termColourCount, termColourNumber, type TermColours } from "../../../../trace/index.ts";
import { svg } from "./svg.ts";

/**
 * Diagonal stripes in the colour of each term. Each picture needs stripes of its own, because the
 * stripes of a hidden picture are not drawn. The prefix keeps their ids different.
 */
export function hatchPatterns(prefix: string, width: number): SVGDefsElement {
  const patterns = Array.from({ length: termColourCount }, (_, at) =>
    svg(
      "pattern",
      {
        id: `${prefix}${at + 1}`,
        width: 6,
        height: 6,
        patternUnits: "userSpaceOnUse",
        patternTransform: "rotate(45)",
      },
      svg("path", {
        d: "M0 0v6",
        stroke: `var(--term${at + 1})`,
        "stroke-width": width,
        class: "hatch-line",
      }),
    ),
  );
  return svg("defs", {}, ...patterns);
}

/** The `fill` of an element that shows the stripes of a term. */
export function hatchOf(prefix: string, term: number, colours: TermColours): string {
  return `url(#${prefix}${Math.max(1, termColourNumber(term, colours))})`;
}
