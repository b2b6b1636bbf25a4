/** The encoding of a text file. */
export type Encoding = "utf-8" | "utf-16le" | "utf-16be";

/**
 * Decodes what a program has written, without its byte order mark. Windows PowerShell writes UTF-16, and many
 * Windows programs put a mark before UTF-8. Bytes that cannot be decoded become U+FFFD, as they do in VS Code.
 * The readers of node files recognise MessagePack by that.
 */
export function textOfBytes(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes)).decode(bytes);
}

/**
 * Decodes a whole file that a person edits, such as settings, a puzzle or a report. An old editor on Windows
 * may have saved it in Windows-1252.
 */
export function textOfUserFile(bytes: Uint8Array): string {
  // Such a file begins with an ASCII character. In UTF-16 without a mark, one of its two bytes is zero.
  const [first, second] = bytes;
  if (first !== 0 && second === 0) return new TextDecoder("utf-16le").decode(bytes);
  if (first === 0 && second !== 0) return new TextDecoder("utf-16be").decode(bytes);
  const text = textOfBytes(bytes);
  const isUtf8WithoutBom = encodingOf(bytes) === "utf-8" && !hasUtf8Bom(bytes);
  return isUtf8WithoutBom && isMostlyUndecoded(text, bytes) ? textOfWindows1252(bytes) : text;
}

function hasUtf8Bom([first, second, third]: Uint8Array): boolean {
  return first === 0xef && second === 0xbb && third === 0xbf;
}

/** A file in UTF-8 that is cut off or damaged in one place must keep its other accented letters. */
function isMostlyUndecoded(text: string, bytes: Uint8Array): boolean {
  if (!text.includes("\ufffd")) return false;
  let [undecoded, decoded] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === 0xfffd) undecoded++;
    else if (code > 0x7f) decoded++;
  }
  // The file may hold U+FFFD itself, in UTF-8.
  for (let at = bytes.indexOf(0xef); at !== -1; at = bytes.indexOf(0xef, at + 1)) {
    if (bytes[at + 1] === 0xbf && bytes[at + 2] === 0xbd) undecoded--;
  }
  return undecoded > decoded;
}

/** The characters for the bytes 0x80 to 0x9f. Every other byte is the number of its character. */
const windows1252 = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";

/** In Node 20, `TextDecoder` takes Windows-1252 for Latin-1, and makes control characters of curly quotes. */
function textOfWindows1252(bytes: Uint8Array): string {
  const codes = new Uint16Array(bytes).map((byte) =>
    byte >= 0x80 && byte <= 0x9f ? windows1252.charCodeAt(byte - 0x80) : byte,
  );
  return new TextDecoder("utf-16le").decode(codes);
}

/** The encoding of a file that begins with these bytes. VS Code uses the same rules when it opens a file. */
export function encodingOf(start: Uint8Array): Encoding {
  const [first, second] = start;
  if (first === 0xff && second === 0xfe) return "utf-16le";
  if (first === 0xfe && second === 0xff) return "utf-16be";
  return detectEncodingWithoutBom(start.subarray(0, sampleBytes));
}

const sampleBytes = 512;

/**
 * Finds the encoding of text without a mark. ASCII text in UTF-16 has a zero in every second byte. Text in
 * UTF-8 has no zeros.
 */
function detectEncodingWithoutBom(start: Uint8Array): Encoding {
  const pairs = Math.floor(start.length / 2);
  let [evenZeros, oddZeros] = [0, 0];
  for (let at = 0; at < pairs * 2; at += 2) {
    if (start[at] === 0) evenZeros++;
    if (start[at + 1] === 0) oddZeros++;
  }
  if (pairs > 0 && oddZeros === pairs && evenZeros === 0) return "utf-16le";
  if (pairs > 0 && evenZeros === pairs && oddZeros === 0) return "utf-16be";
  return "utf-8";
}
