import assert from "node:assert/strict";
import { test } from "node:test";
import { textOfBytes, textOfUserFile } from "../../../src/cluster/index.ts";

const text = '{"term": 3, "voted_for": "Zoë"}\n';
const little = Buffer.from(text, "utf16le");
const big = Buffer.from(little).swap16();
const ascii = Buffer.from('{"term": 3}\n', "utf16le");

for (const [what, bytes, expected = text] of [
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a mark", Buffer.from(`\ufeff${text}`)],
  ["UTF-16 with a mark, as PowerShell writes it", Buffer.from(`\ufeff${text}`, "utf16le")],
  ["UTF-16 with a mark, the other byte first", Buffer.from([0xfe, 0xff, ...big])],
  ["UTF-16 without a mark", ascii, '{"term": 3}\n'],
  ["UTF-16 without a mark, the other byte first", Buffer.from(ascii).swap16(), '{"term": 3}\n'],
  ["nothing", Buffer.alloc(0), ""],
  ["a mark alone", Buffer.from([0xff, 0xfe]), ""],
  ["zeros, which a crash leaves", Buffer.alloc(4), "\0\0\0\0"],
  ["MessagePack", Buffer.from([0x82, 0xa4, 0x74]), "\ufffd\ufffdt"],
] as const) {
  test(`a file of ${what} is read`, () => assert.equal(textOfBytes(bytes), expected));
}

for (const [what, bytes, expected] of [
  ["Windows-1252", Buffer.from("\x93Zo\xeb\x94 \x80 \x9f", "latin1"), "“Zoë” € Ÿ"],
  [
    "Windows-1252 with a pair that is also UTF-8",
    Buffer.from("\x84gr\xf6\xdf\x93", "latin1"),
    "„größ“",
  ],
  ["UTF-8 that is cut off in a letter", Buffer.from("Zoë, Zoë").subarray(0, -1), "Zoë, Zo\ufffd"],
  ["UTF-8 with a mark and a damaged byte", Buffer.from([0xef, 0xbb, 0xbf, 0x61, 0xe9]), "a\ufffd"],
  ["UTF-8 that holds U+FFFD", Buffer.from("\ufffd\ufffd é"), "\ufffd\ufffd é"],
] as const) {
  test(`a user's file in ${what} is read`, () => assert.equal(textOfUserFile(bytes), expected));
}
