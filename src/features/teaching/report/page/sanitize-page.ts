import { decodeHTML } from "entities/decode";
import { isField } from "./fields.ts";
import { escapeHtmlText } from "./escape-html.ts";
import { htmlTokens, type HtmlToken, type OpeningTag } from "./html-tokens.ts";
import { pageHtml } from "./page-html.ts";

// A report may come from anybody. We never show its HTML: we write new HTML from its tokens, with only the
// elements and attributes that can neither run nor load anything.

const elements = new Set(
  `main header section div span p br hr h1 h2 h3 h4 ul ol li dl dt dd b i u em strong sub sup code pre
   blockquote table caption thead tbody tr th td figure figcaption img`.split(/\s+/),
);

const attributes = new Set(
  "class role aria-label alt width height colspan rowspan scope".split(" "),
);

/** In an `img`, even an SVG can run no script and load nothing. */
const embeddedPicture = /^data:image\/(?:svg\+xml|png|jpeg|gif|webp);base64,/;

/**
 * The harmless part of a report's body, without the files that it embeds. Each field has its number among
 * the report's fields in `data-field`.
 */
export function sanitizeReportBody(html: string, tokens = htmlTokens(html)): string {
  const pieces: string[] = [];
  let fields = 0;
  for (const [at, token] of tokens.entries()) {
    if (token.kind === "text") {
      const text = isHidden(tokens[at - 1]) ? "" : html.slice(token.start, token.end);
      pieces.push(text.replaceAll("<", "&lt;"));
    } else if (!elements.has(token.name)) continue;
    else if (token.kind === "close") pieces.push(`</${token.name}>`);
    else pieces.push(openingHtml(token, isField(token) ? fields++ : null));
  }
  return pieces.join("");
}

/** A page for a browser to print: the harmless part of a report, with our own styles. */
export function sanitizeReportPage(html: string): string {
  const tokens = htmlTokens(html);
  const root = tokens.find((token) => token.kind === "open" && token.name === "html");
  const language = root?.kind === "open" ? root.attributes.get("lang") : undefined;
  const about = { title: extractReportTitle(html, tokens), language: language ?? "en" };
  return pageHtml(about, sanitizeReportBody(html, tokens));
}

/** The text of the report's first heading. */
export function extractReportTitle(html: string, tokens = htmlTokens(html)): string {
  const at = tokens.findIndex((token) => token.kind === "open" && token.name === "h1");
  return textAfter(at, html, tokens);
}

/** The report's summary of its run; "" if it has none. */
export function extractReportSummary(html: string, tokens = htmlTokens(html)): string {
  const at = tokens.findIndex(
    (token) => token.kind === "open" && token.attributes.get("class") === "summary",
  );
  return textAfter(at, html, tokens).replace(/\s+/g, " ");
}

function textAfter(at: number, html: string, tokens: readonly HtmlToken[]): string {
  const text = at === -1 ? undefined : tokens[at + 1];
  return text?.kind === "text" ? decodeHTML(html.slice(text.start, text.end)).trim() : "";
}

/** Whether the text after this token is no part of the visible page. */
function isHidden(token: HtmlToken | undefined): boolean {
  return token?.kind === "open" && (token.name === "title" || token.attributes.has("hidden"));
}

function openingHtml({ name, attributes: given }: OpeningTag, field: number | null): string {
  const kept = [...given].flatMap(([attribute, value]) => {
    const isKept =
      attributes.has(attribute) ||
      (attribute === "tabindex" && value === "0") ||
      (attribute === "src" && name === "img" && embeddedPicture.test(value));
    return isKept ? [` ${attribute}="${escapeHtmlText(decodeHTML(value))}"`] : [];
  });
  return `<${name}${kept.join("")}${field === null ? "" : ` data-field="${field}"`}>`;
}
