import {
  isComment,
  isPrintedEvent,
  isPrompt,
  maxPastedTextLength,
  mayNameNode,
  nodeInName,
  promptLength,
  readPartHeading,
  withoutOverlap,
  type PartHeading,
  type HighlightSpan,
} from "../../file-text/index.ts";
import { nodeSpan } from "./node-spans.ts";

/** Text around what the nodes have printed: a prompt, the heading of a file, a comment or a caption. */
export interface FramingText {
  /** A line without its newline leaves the prompt behind its last word. */
  readonly start: number;
  readonly heading: PartHeading | undefined;
}

export function findFramingText(text: string): FramingText | undefined {
  if (text.startsWith("{")) return undefined;
  const leader = /^LEADER (?:=>|->) (?:None|[\d.]{7,15}:\d{4})(?!\d)/.exec(text)?.[0] ?? "";
  const rest = text.slice(leader.length, maxPastedTextLength).trim();
  if (isPrompt(rest) && !isPrintedEvent(rest.slice(0, promptLength(rest) - 1)))
    return { start: leader.length, heading: readPartHeading(rest) };
  if (leader !== "" || rest.startsWith("{")) return undefined;
  if (caption.test(rest)) return { start: 0, heading: undefined };
  const heading =
    rest.length <= maxHeadingLength && /\.[a-z.]{2}|…/i.test(rest)
      ? readPartHeading(rest)
      : undefined;
  // The tester begins a line with an ellipsis, too.
  const isHeading = heading !== undefined && !isPrintedEvent(rest) && !rest.includes(" Passed");
  // Syslog writes a colour code as `#033[`.
  const isNote = isComment(rest) && !rest.startsWith("#033[");
  return isHeading || isNote ? { start: 0, heading } : undefined;
}

const maxHeadingLength = 120;
const caption = /^(?:[*_]{0,2}(?:Figure|Fig\.|Table|Listing|Screenshot) \d{1,3}\b|```)/i;

/** The text recedes. Of each printed file, the part of its path that tells the node stands out. */
export function framingSpans(
  text: string,
  { start, heading }: FramingText,
): readonly HighlightSpan[] {
  const names = (heading?.names ?? []).flatMap((path) => {
    const steps = path.split(/[\\/]/);
    const node = steps.findLast((step) => nodeInName.test(step)) ?? steps.findLast(mayNameNode);
    const name = node ?? steps.at(-1) ?? path;
    const inPath = text.lastIndexOf(path);
    const at = inPath === -1 ? text.lastIndexOf(name) : inPath + path.lastIndexOf(name);
    if (at < start) return [];
    const span = { start: at, end: at + name.length };
    return node === undefined
      ? { kind: "name" as const, ...span }
      : nodeSpan(text, span, Math.max(start, text.lastIndexOf(" ", at) + 1));
  });
  return withoutOverlap([...names, { kind: "muted", start, end: text.length }]);
}

/** A comma, a comment or the next prompt may follow JSON in its line. */
export function spansAfterJson(text: string, end: number): readonly HighlightSpan[] {
  if (end >= text.length) return [];
  const rest = text.slice(end, end + maxPastedTextLength).trim();
  return framingSpans(text, {
    start: end,
    heading: isPrompt(rest) ? readPartHeading(rest) : undefined,
  });
}
