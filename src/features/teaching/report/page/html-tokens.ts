/** A piece of an HTML text. `start` and `end` are its offsets there. */
export type HtmlToken = { readonly start: number; readonly end: number } & (
  | { readonly kind: "text" }
  | OpeningTag
  | { readonly kind: "close"; readonly name: string }
);

export interface OpeningTag {
  readonly kind: "open";
  readonly name: string;
  /** The values still have their character references. */
  readonly attributes: ReadonlyMap<string, string>;
}

/** A report has a few thousand tags. A page with more than this is not read to its end. */
const maxTokens = 200_000;

/** What these elements contain is no markup, and no text of the page. */
const rawElements = new Map([
  ["script", /<\/script/gi],
  ["style", /<\/style/gi],
]);

/**
 * Splits HTML into tags and text, in time that grows only with its length. Comments, scripts and styles are
 * skipped. A browser may read broken HTML in another way, so never show the original because its tokens look
 * harmless.
 */
export function htmlTokens(html: string): readonly HtmlToken[] {
  const tokens: HtmlToken[] = [];
  const starts = /<(?:!--|[!?]|(\/?)([a-z][a-z\d-]{0,40}))/gi;
  let at = 0;
  for (let count = 0; at < html.length && count < maxTokens; count += 2) {
    starts.lastIndex = at;
    const found = starts.exec(html);
    const start = found?.index ?? html.length;
    if (start > at) tokens.push({ kind: "text", start: at, end: start });
    if (found === null) break;
    const [whole, slash, tagName] = found;
    if (tagName === undefined) {
      at = after(whole === "<!--" ? "-->" : ">", html, starts.lastIndex);
      continue;
    }
    const name = tagName.toLowerCase();
    const { attributes, end } = restOfTag(html, starts.lastIndex);
    at = end;
    if (slash === "/") tokens.push({ kind: "close", name, start, end });
    else tokens.push({ kind: "open", name, attributes, start, end });
    const closing = slash === "/" ? undefined : rawElements.get(name);
    if (closing === undefined) continue;
    closing.lastIndex = end;
    at = closing.exec(html)?.index ?? html.length;
  }
  return tokens;
}

function after(mark: string, html: string, from: number): number {
  const at = html.indexOf(mark, from);
  return at === -1 ? html.length : at + mark.length;
}

const maxAttributes = 32;

function restOfTag(html: string, from: number) {
  const attributes = new Map<string, string>();
  const next = /[\s/]*([^\s/>=]+)(?:\s{0,9}=\s{0,9}(?:"([^"]*)"|'([^']*)'|([^\s>]*)))?/y;
  let at = from;
  for (let count = 0; count < maxAttributes; count++) {
    next.lastIndex = at;
    const found = next.exec(html);
    if (found === null) break;
    const [, name = "", double, single, bare] = found;
    attributes.set(name.toLowerCase(), double ?? single ?? bare ?? "");
    at = next.lastIndex;
  }
  return { attributes, end: after(">", html, at) };
}

export function hasClass({ attributes }: OpeningTag, name: string): boolean {
  return attributes.get("class")?.split(/\s/, 20).includes(name) ?? false;
}

/** The references that browsers write when they save a page. */
const named = new Map(
  Object.entries({ amp: "&", lt: "<", gt: ">", quot: '"', apos: "'", nbsp: "\u00a0" }),
);

/** Replaces character references by their characters. Unknown ones stay as they are. */
export function decodeHtmlEntities(html: string): string {
  return html.replace(/&(?:#(\d{1,7}|x[\da-f]{1,6})|([a-z]{2,4}));/gi, (whole, number, name) => {
    if (number === undefined) return named.get(name) ?? whole;
    const code = Number(`0${number}`);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });
}
