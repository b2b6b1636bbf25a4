import { textOfBytes } from "../../../../platform/index.ts";
import { withLineFeeds } from "../../../../sources/file-text/index.ts";

/**
 * A text of JSON lines without the blank lines between its records, and with each indented record on one line. An editor
 * or `jq` may have changed the form of the file. Returns the same text if there is nothing to change.
 */
export function withOneRecordPerLine(text: string): string {
  const body = text.trimEnd();
  if (!body.trimStart().startsWith("{")) return text;
  const records: string[] = [];
  const lines = body.split("\n");
  /** The lines since a `{` that stands alone. */
  let open: string[] = [];
  for (const line of lines) {
    if (line.trim() === "") continue;
    if (open.length === 0 && line.trimEnd() !== "{") records.push(line);
    else open.push(line.trim());
    if (open.length > 0 && line.trimEnd() === "}") {
      records.push(open.join(" "));
      open = [];
    }
  }
  if (open.length > 0) records.push(open.join(" "));
  return records.length === lines.length ? text : records.join("\n") + text.slice(body.length);
}

/** The same for a saved run. It may be large, so it is decoded only if it is indented or has no LF. */
export function runWithOneRecordPerLine(bytes: Uint8Array): Uint8Array {
  const start = textOfBytes(bytes.subarray(0, 16));
  const isIndented = /^\{[\r\n]/.test(start);
  if (!isIndented && (!start.startsWith("{") || bytes.includes(0x0a))) return bytes;
  return new TextEncoder().encode(withOneRecordPerLine(withLineFeeds(textOfBytes(bytes))));
}
