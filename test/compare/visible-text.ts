import { decodeHTML } from "entities/decode";
import {
  htmlTokens,
  type OpeningTag,
} from "../../src/features/teaching/report/page/html-tokens.ts";

const inlineElements = new Set(["a", "b", "code", "em", "i", "span", "strong", "tspan"]);
const cellElements = new Set(["td", "th"]);
/** A picture's description is only for screen readers, and the report repeats its title as a caption. */
const unseenElements = new Set(["title", "desc"]);
const pictureStart = "data:image/svg+xml;base64,";

/**
 * The text that a reader sees in a report, including its pictures. Each block, each row of a table and each
 * label in a picture is one line.
 */
export function visibleText(html: string): string {
  return textIn(html)
    .split("\n")
    .map((line) => line.replaceAll(/ {2,}/g, " ").trim())
    .filter((line) => line !== "")
    .join("\n");
}

function textIn(markup: string): string {
  const tokens = htmlTokens(markup);
  if (markup.slice(tokens.at(-1)?.end).trim() !== "")
    throw new Error("the page has too many tags to be read");
  let text = "";
  let hidden: { readonly name: string; depth: number } | undefined;
  for (const token of tokens) {
    if (hidden !== undefined) {
      if (token.kind !== "text" && token.name === hidden.name)
        hidden.depth += token.kind === "open" ? 1 : -1;
      if (hidden.depth === 0) hidden = undefined;
    } else if (token.kind === "text") {
      text += decodeHTML(markup.slice(token.start, token.end).replaceAll("\n", " "));
    } else if (token.kind === "open" && isUnseen(token)) {
      hidden = { name: token.name, depth: 1 };
    } else if (token.kind === "open" && token.name === "img") {
      text += `\n${textOfPicture(token)}\n`;
    } else if (cellElements.has(token.name)) {
      text += token.kind === "close" ? " | " : "";
    } else if (!inlineElements.has(token.name)) {
      text += "\n";
    }
  }
  return text;
}

function isUnseen({ name, attributes }: OpeningTag): boolean {
  return unseenElements.has(name) || attributes.has("hidden");
}

function textOfPicture({ attributes }: OpeningTag): string {
  const source = attributes.get("src") ?? "";
  if (!source.startsWith(pictureStart)) throw new Error("a picture is not an embedded SVG");
  return textIn(Buffer.from(source.slice(pictureStart.length), "base64").toString());
}
