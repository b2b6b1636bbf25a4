import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

/** A byte order mark decides, as on the web. Windows PowerShell writes UTF-16 with one. */
export function encodingOf(start: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  return getBOMEncoding(start) ?? "utf-8";
}

/**
 * Decodes a file, without its byte order mark. Invalid bytes become U+FFFD, as they do in VS Code, so never write
 * this text back. The readers of node files recognise MessagePack by that character.
 */
export function textOfBytes(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/** Decodes a file whose every letter counts, or which we may rewrite. Undefined if it has invalid bytes. */
export function strictTextOfBytes(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** What to say of such a file, after its name. It has no full stop. */
export const notUtf8 = "is not valid UTF-8, and may be in Windows-1252. Save it as UTF-8";
