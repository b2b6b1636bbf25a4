import { termColourNumber, type TermColours } from "../../../trace/index.ts";

/** The variable of a term that does not have its default colour. */
const variablePrefix = "--colour-of-term";

/** The colour of a term, as a CSS value. All pages have the same colours, and the theme or the user may change them. */
export function termColour(term: number): string {
  if (term === 0) return "var(--faint)";
  return `var(${variablePrefix}${term}, var(--term${termColourNumber(term)}))`;
}

/** The style of an HTML element that is drawn in the colour of a term. */
export function termColourStyle(term: number): string {
  return `--term: ${term === 0 ? "var(--no-term)" : termColour(term)}`;
}

/** Sets the colours for everything inside an element. Parts that are drawn already need not be drawn again. */
export function setTermColours(
  { style }: { readonly style: Pick<CSSStyleDeclaration, "setProperty"> },
  colours: TermColours,
  before: TermColours = {},
): void {
  if (colours === before) return;
  for (const term of Object.keys({ ...before, ...colours })) {
    const colour = termColourNumber(Number(term), colours);
    style.setProperty(`${variablePrefix}${term}`, `var(--term${colour})`);
  }
}
