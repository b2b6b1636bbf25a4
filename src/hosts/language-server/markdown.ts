import { unreachable } from "../../raft/index.ts";
import { formatPaperSection, oneLine, type HoverPart } from "../../sources/file-text/index.ts";
import { escapeMarkdown, fenceAround } from "../../views/wording/index.ts";

// Text from files may contain links, HTML or commands. Show them as plain characters: they must have no
// effect.

/** The lines of a hover as Markdown. */
export function renderHoverMarkdown(
  lines: readonly (readonly HoverPart[])[],
  uriOf: (file: string) => string,
): string {
  return lines.map((parts) => parts.map((part) => markdownPart(part, uriOf)).join("")).join("  \n");
}

/** The lines of a hover as plain text, for an editor that shows no Markdown. */
export function renderHoverPlainText(lines: readonly (readonly HoverPart[])[]): string {
  return lines.map((parts) => parts.map(plainPart).join("")).join("\n");
}

function markdownPart(part: HoverPart, uriOf: (file: string) => string): string {
  switch (part.kind) {
    case "text":
      return escaped(part.text);
    case "code":
      return codeSpan(oneLine(part.text));
    case "section":
      return `*${escaped(formatPaperSection(part.section))}*`;
    case "place": {
      const { file, range } = part.location;
      // Spaces, brackets and the like would end the link.
      const uri = uriOf(file).replace(/[\s()<>[\]\\"`]/g, percentEncoded);
      return `[${escaped(part.text)}](${uri}#L${range.start.line + 1})`;
    }
    default:
      return unreachable(part);
  }
}

function escaped(text: string): string {
  return escapeMarkdown(oneLine(text), "rendered");
}

function percentEncoded(character: string): string {
  return `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`;
}

function codeSpan(text: string): string {
  const fence = fenceAround(text);
  // Markdown removes one space on each side.
  return `${fence} ${text} ${fence}`;
}

function plainPart(part: HoverPart): string {
  switch (part.kind) {
    case "text":
    case "code":
    case "place":
      return oneLine(part.text);
    case "section":
      return formatPaperSection(oneLine(part.section));
    default:
      return unreachable(part);
  }
}
