import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { embedInPage, openRun } from "../../../../src/sources/saved/index.ts";
import {
  findPageDataInHtml,
  parsePageData,
} from "../../../../src/sources/saved/packed/page-data.ts";

const plain = "<body><script>main()</script></body>";
const gzipOf = (content: string | Uint8Array) => gzipSync(content).toString("base64");

async function unpacked(run: object, signal?: AbortSignal): Promise<string> {
  const json = JSON.stringify({ version: 1, run: { name: "a", ...run } });
  return new TextDecoder().decode(await parsePageData(json).run?.unpack(signal));
}

test("a stored page of version 1 gives its run and its course", async () => {
  const path = join(import.meta.dirname, "../../../fixtures/pages/version-1.html");
  const opened = await openRun(path);
  assert(opened.kind === "run" && opened.problem === null);
  assert.equal(opened.run.description.diagnoses?.[0]?.cause?.places[0]?.line, 212);
  const { run, course } = findPageDataInHtml(await readFile(path, "utf8")) ?? assert.fail();
  assert.equal(run?.name, "Prüfung <1>.rafttrace");
  assert.deepEqual(await course?.(), new Map([["lab.jsonc", "{}"]]));
});

test("no name and no text can end the element of the data, or hide its end", async () => {
  const text = '</script><!--<script> id="raft-lab-data" ü 😀';
  const course = new Map([[text, text]]);
  const page = await embedInPage(plain, { run: { name: text, text: [text, "\n"] }, course });
  assert.match(page, /^<body><script>main\(\)<\/script><script [^<]*<\/script>\n<\/body>$/);
  assert.match(page, /^[\n -~]*$/);
  const data = findPageDataInHtml(page);
  assert.equal(data?.run?.name, text);
  assert.equal(new TextDecoder().decode(await data.run.unpack()), `${text}\n`);
  assert.deepEqual(await data.course?.(), course);
  assert.equal(findPageDataInHtml(plain), undefined);
});

test("long data is read, also if its lines were broken", async () => {
  const text = Array.from({ length: 30_000 }, (_, index) => index * index).join();
  const gzip = gzipOf(text).replace(/.{75}/g, "$&\r\n");
  assert.equal(await unpacked({ bytes: text.length, gzip }), text);
});

test("damaged, newer and too large data each get a sentence", async () => {
  const gzip = gzipOf("four");
  for (const run of [
    { bytes: 5, gzip },
    { bytes: 4, gzip: gzip.slice(0, -8) },
    { bytes: 4, gzip: `%${gzip}` },
    { bytes: 4, gzip: "" },
    { bytes: -1, gzip },
    { bytes: 1000, gzip: gzipOf(new Uint8Array(20_000_000)) },
  ]) {
    await assert.rejects(unpacked(run), { name: "CannotUnpack", message: /damaged or cut off/ });
  }
  await assert.rejects(unpacked({ bytes: 2 ** 40, gzip }), /is larger than 200 MB/);
  assert.throws(() => parsePageData('{"version":1,"run":{"na'), /damaged or cut off/);
  assert.throws(() => parsePageData('{"version":2,"run":[]}'), /A newer version of Raft Lab/);
});

test("unpacking can be cancelled", async () => {
  const cancelled = unpacked({ bytes: 4, gzip: gzipOf("four") }, AbortSignal.abort());
  await assert.rejects(cancelled, { name: "AbortError" });
});

test("what a reader would refuse is not written", async () => {
  const course = new Map([["big", " ".repeat(4 * 1024 * 1024)]]);
  await assert.rejects(embedInPage(plain, { course }), { name: "TooLargeForPage" });
});
