import { Parser } from "htmlparser2";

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

/** A report has some thousand tags, attributes and texts. A page with more than this is not read to its end. */
const maxPieces = 300_000;

/** What these elements contain is no text of the page. */
const rawElements = new Set(["script", "style"]);

/**
 * Splits HTML into the tags that it really has, and text. Comments, scripts and styles are skipped. A browser may
 * read broken HTML in another way, so never show the original because its tokens look harmless.
 */
export function htmlTokens(html: string): readonly HtmlToken[] {
  const tokens: HtmlToken[] = [];
  let pieces = 0;
  const count = () => void (++pieces === maxPieces && parser.pause());
  const parser = new Parser(
    {
      onattribute: count,
      oncomment: count,
      onopentag(name, given, isImplied) {
        count();
        if (isImplied) return;
        const [start, end] = [parser.startIndex, parser.endIndex + 1];
        tokens.push({ kind: "open", name, attributes: new Map(Object.entries(given)), start, end });
      },
      onclosetag(name, isImplied) {
        if (isImplied) return;
        // The parser stops at the end of the name, and a formatter may break the line there.
        const end = html.indexOf(">", parser.endIndex) + 1 || html.length;
        tokens.push({ kind: "close", name, start: parser.startIndex, end });
      },
      ontext() {
        count();
        const last = tokens.at(-1);
        if (last?.kind === "open" && rawElements.has(last.name)) return;
        // A text with `<` comes in pieces.
        const first = last?.kind === "text" && last.end === parser.startIndex ? tokens.pop() : null;
        const start = first?.start ?? parser.startIndex;
        tokens.push({ kind: "text", start, end: parser.endIndex + 1 });
      },
    },
    { decodeEntities: false, openImpliesClose: false, detachStrings: false },
  );
  parser.end(html);
  return tokens;
}

export function hasClass({ attributes }: OpeningTag, name: string): boolean {
  return attributes.get("class")?.split(/\s/, 20).includes(name) ?? false;
}
