const utf16 = (text: string) => Buffer.from(text, "utf16le");

/** The ways in which editors and shells save a text. Windows-1252 is right for Latin-1 and curly quotes. */
export const encodings = {
  "UTF-8 with a mark": (text) => Buffer.from(`\ufeff${text}`),
  "UTF-16 LE": (text) => utf16(`\ufeff${text}`),
  "UTF-16 BE": (text) => utf16(`\ufeff${text}`).swap16(),
  "UTF-16 LE with CRLF": (text) => utf16(`\ufeff${text.replaceAll("\n", "\r\n")}`),
  "UTF-8 with CRLF": (text) => Buffer.from(text.replaceAll("\n", "\r\n")),
  "Windows-1252": (text) =>
    Buffer.from(text.replaceAll("“", "\x93").replaceAll("”", "\x94"), "latin1"),
} as const satisfies Record<string, (text: string) => Buffer>;
