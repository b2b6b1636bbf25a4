import { hasClass, htmlTokens } from "./html-tokens.ts";

/** The HTML of a report without its appendix. It is the same text if the report has none, as an older one does. */
export function withoutAppendix(html: string): string {
  const divs = htmlTokens(html).filter((token) => token.kind !== "text" && token.name === "div");
  const first = divs.find((token) => token.kind === "open" && hasClass(token, "appendix"));
  if (first === undefined) return html;
  let depth = 0;
  for (const { kind, end } of divs.slice(divs.indexOf(first))) {
    depth += kind === "open" ? 1 : -1;
    if (depth === 0) return html.slice(0, first.start) + html.slice(end);
  }
  return html;
}
