import { textOfBytes } from "../../platform/index.ts";

/** How a lab report was saved. `mhtml` is what a browser writes when it saves a page as one file. */
export type SavedReportFormat = "html" | "mhtml" | "markdown" | "text";

/** How many bytes at the start of a file tell what it is. */
export const formatDetectionBytes = 4096;

/**
 * Recognises a lab report by its start, because students rename what they submit; null for any other file. A
 * report quotes node output, so it would otherwise pass for a log.
 */
export function detectReportFormat(content: Uint8Array | string): SavedReportFormat | null {
  const start = startText(content);
  if (start.includes("multipart/related")) {
    return hasAny(decodeQuotedPrintable(start), pageSigns) ? "mhtml" : null;
  }
  if (hasAny(start, pageSigns)) return "html";
  // A browser that saves a page as text may break its lines anywhere.
  const words = start.split(/\s/).filter(Boolean).join(" ");
  if (hasAny(words, hints)) return "text";
  return words.startsWith("# ") && start.includes("\n**Name:**") && start.includes("\n**Date:**")
    ? "markdown"
    : null;
}

/** The HTML in a file that a browser has saved as one. The page is its first part. */
export function pageInMhtml(mhtml: string): Uint8Array {
  const start = Math.max(0, mhtml.indexOf("<html"));
  const end = mhtml.indexOf("</html>", start);
  const page = decodeQuotedPrintable(mhtml.slice(start, end === -1 ? undefined : end));
  const bytes = new Uint8Array(page.length);
  for (let at = 0; at < page.length; at++) bytes[at] = page.charCodeAt(at);
  return bytes;
}

/** Every release has written one of these near the start of the page. */
const pageSigns = [
  'name="raft-lab-checksum"',
  `content="default-src 'none'; img-src data:; style-src 'unsafe-inline'"`,
  'class="typed" role="textbox"',
];

/** The sentence below the name and the date, as each release has begun it. */
const hints = [
  "To fill in this report, open it in VS Code with Raft Lab",
  "Type your name and your answers into this page.",
];

function hasAny(text: string, signs: readonly string[]): boolean {
  return signs.some((sign) => text.includes(sign));
}

function startText(content: Uint8Array | string): string {
  if (typeof content === "string") return content.slice(0, formatDetectionBytes);
  return textOfBytes(content.subarray(0, formatDetectionBytes));
}

/** Decodes quoted-printable (RFC 2045) to one character for each byte. */
function decodeQuotedPrintable(text: string): string {
  return text.replace(/=(?:\r?\n|([\dA-F]{2}))/g, (_, hex: string | undefined) => {
    return hex === undefined ? "" : String.fromCharCode(Number.parseInt(hex, 16));
  });
}
