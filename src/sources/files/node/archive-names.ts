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
 *
 * @throws if the name is longer than a path on Linux. Thousands of such names would fill the memory.
 */
export function decodedName(bytes: Uint8Array, isUtf8: boolean): string {
  if (bytes.length > maxPathBytes) throw new RangeError("A name in the archive is too long.");
  try {
    return new TextDecoder("utf-8", { fatal: !isUtf8, ignoreBOM: true }).decode(bytes);
  } catch {
    return Array.from(bytes, (byte) =>
      byte < 0x80 ? String.fromCharCode(byte) : (codePage850[byte - 0x80] ?? "\ufffd"),
    ).join("");
  }
}

const maxPathBytes = 4096;

const codePage850 =
  "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒ" +
  "áíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐" +
  "└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀" +
  "ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0";
