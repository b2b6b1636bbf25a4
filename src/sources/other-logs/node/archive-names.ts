import { inputLimits } from "../../file-text/index.ts";
import { LineBudget } from "./line-budget.ts";

/** Decodes the names of the files in one archive. */
export class ArchiveNames {
  #bytesLeft = inputLimits.nameBytesPerRaftLine * new LineBudget().limit;

  /** @throws NamesTooLong if the names so far exceed their limit */
  decode(bytes: Uint8Array, isUtf8: boolean): { name: string; path: string | undefined } {
    const path = pathInArchive(bytes, isUtf8);
    const folders = path === undefined ? 0 : path.split("/").length - 1;
    this.#bytesLeft -= bytes.length + folders * inputLimits.nameBytesPerFolder;
    if (this.#bytesLeft < 0) throw new NamesTooLong("The names in the archive are too long.");
    return { name: path ?? decodedName(bytes, isUtf8), path };
  }
}

export class NamesTooLong extends Error {}

/**
 * The path of a file in an archive, with slashes. Undefined for a path that leads out of its folder; no
 * ordinary program writes such a path.
 */
export function pathInArchive(bytes: Uint8Array, isUtf8: boolean): string | undefined {
  const path = decodedName(bytes, isUtf8)
    // Programs on Windows may write backslashes.
    .replaceAll("\\", "/")
    .replace(/^(?:\.\/)+/, "")
    .normalize("NFC");
  return /^(?:\/|[a-z]:)|(?:^|\/)\.\.(?:\/|$)/i.test(path) ? undefined : path;
}

/**
 * Decodes the name of a file. The zip has a flag for names in UTF-8, but macOS does not set it. So every name
 * that can be read as UTF-8 is read as UTF-8. Other names are in the code page of the machine that made the
 * zip, usually 437 or 850. We use 850 for both: it has all letters of 437 at the same positions, and more
 * letters where 437 has characters for drawing lines.
 */
function decodedName(bytes: Uint8Array, isUtf8: boolean): string {
  try {
    return new TextDecoder("utf-8", { fatal: !isUtf8, ignoreBOM: true }).decode(bytes);
  } catch {
    return Array.from(bytes, (byte) =>
      byte < 0x80 ? String.fromCharCode(byte) : (codePage850[byte - 0x80] ?? "\ufffd"),
    ).join("");
  }
}

const codePage850 =
  "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒ" +
  "áíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐" +
  "└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀" +
  "ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0";
