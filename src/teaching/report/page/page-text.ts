import { encodingOf, textOfBytes } from "../../../cluster/index.ts";

/** A larger file is no report of ours, and is not read. */
export const mostPageBytes = 32 * 1024 * 1024;

/**
 * The text of a report's file. An old editor on Windows may have saved it in its own encoding. If we read that
 * as UTF-8, the next change would destroy every accented letter.
 */
export function pageText(bytes: Uint8Array): string {
  if (encodingOf(bytes) !== "utf-8") return textOfBytes(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}
