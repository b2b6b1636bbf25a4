import assert from "node:assert/strict";
import { test } from "node:test";
import {
  CannotUnpack,
  embeddedFiles,
  embedFileAsHtml,
} from "../../../../src/sources/saved/index.ts";

const files = {
  "run.rafttrace": '{"rafttrace":2}\n'.repeat(500),
  "nöde 1.storage": "",
  "a.log": "ü\r\n",
};
const elements = Object.entries(files).map(([name, text]) =>
  embedFileAsHtml(name, Buffer.from(text)),
);
const page = `<!DOCTYPE html>\n<body>\n${(await Promise.all(elements)).join("\n")}\n</body>\n`;

async function unpackedFrom(bytes: Uint8Array): Promise<Record<string, string>> {
  const found: Record<string, string> = {};
  for (const { name, bytes: size, unpack } of embeddedFiles(bytes)) {
    const data = await unpack();
    assert.equal(data.length, size);
    found[name] = Buffer.from(data).toString();
  }
  return found;
}

test("embedded files survive what editors and browsers do to a page", async () => {
  const utf16 = Buffer.from(`\ufeff${page}`, "utf16le");
  const forms = {
    unchanged: Buffer.from(page),
    "CRLF and a BOM": Buffer.from(`\ufeff${page.replaceAll("\n", "\r\n")}`),
    "UTF-16": utf16,
    "UTF-16, big end first": Buffer.from(utf16).swap16(),
    "saved by a browser": Buffer.from(page.replaceAll("<div hidden", '<div hidden=""')),
    formatted: Buffer.from(
      page.replaceAll(" data-", "\n    data-").replace(/[\w+/]{40}/g, "$&\r\n    "),
    ),
  };
  for (const [form, bytes] of Object.entries(forms)) {
    assert.deepEqual(await unpackedFrom(bytes), files, form);
  }
});

test("a page embeds nothing just because its text speaks of embedded files", () => {
  const said = '<p>&lt;div data-raft-lab-file="a.log" data-version="1"&gt;</p>';
  for (const html of ["", "<p>Hello", "<<<<", said]) {
    assert.deepEqual(embeddedFiles(Buffer.from(html)), [], html);
  }
});

test("a file that cannot be unpacked says why", async () => {
  const cases: readonly (readonly [html: string, says: RegExp])[] = [
    [page.replace('data-version="1"', 'data-version="2"'), /^A newer version of Raft Lab/],
    [page.replace(/(>H4sI.{30})..../, "$1AAAA"), /run\.rafttrace is damaged\.$/],
    [page.slice(0, page.indexOf("H4sI") + 40), /is damaged/],
    [page.replace('data-bytes="8000"', 'data-bytes="10"'), /larger than the report declares/],
    [page.replace('data-bytes="8000"', 'data-bytes="8001"'), /is damaged/],
    [page.replace('data-bytes="8000"', 'data-bytes="99999999999"'), /larger than 50 MB/],
    [page.replace("run.rafttrace", "..%2Frun.rafttrace"), /copy of unnamed is damaged/],
    [page.replace("run.rafttrace", "%"), /copy of unnamed is damaged/],
  ];
  for (const [html, says] of cases) {
    const [file = assert.fail()] = embeddedFiles(Buffer.from(html));
    await assert.rejects(file.unpack(), (error) => {
      assert(error instanceof CannotUnpack);
      assert.match(error.message, says);
      return true;
    });
  }
});
