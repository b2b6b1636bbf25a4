import assert from "node:assert/strict";
import { test } from "node:test";
import { strictTextOfBytes, textOfBytes } from "../../../src/platform/index.ts";

const text = '{"term": 3, "voted_for": "Zoë"}\n';
const little = Buffer.from(`\ufeff${text}`, "utf16le");

for (const [what, bytes, expected = text] of [
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a mark", Buffer.from(`\ufeff${text}`)],
  ["UTF-16 with a mark, as PowerShell writes it", little],
  ["UTF-16 with a mark, the other byte first", Buffer.from(little).swap16()],
  ["nothing", Buffer.alloc(0), ""],
  ["a mark alone", Buffer.from([0xff, 0xfe]), ""],
  ["zeros, which a crash leaves", Buffer.alloc(4), "\0\0\0\0"],
  ["UTF-8 that holds U+FFFD", Buffer.from("\ufffd é"), "\ufffd é"],
] as const) {
  test(`a file of ${what} is read`, () => {
    assert.deepEqual([textOfBytes(bytes), strictTextOfBytes(bytes)], [expected, expected]);
  });
}

for (const [what, bytes, expected] of [
  ["Windows-1252", Buffer.from("Zoë.", "latin1"), "Zo\ufffd."],
  ["MessagePack", Buffer.from([0x82, 0xa4, 0x74]), "\ufffd\ufffdt"],
  ["UTF-8 that is cut off in a letter", Buffer.from("Zoë, Zoë").subarray(0, -1), "Zoë, Zo\ufffd"],
  ["UTF-16 that is cut off in a letter", little.subarray(0, 5), "{\ufffd"],
] as const) {
  test(`a file of ${what} is read only leniently`, () => {
    assert.deepEqual([textOfBytes(bytes), strictTextOfBytes(bytes)], [expected, undefined]);
  });
}
