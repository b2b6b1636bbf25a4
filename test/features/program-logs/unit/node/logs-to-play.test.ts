import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import { Run } from "../../../../../src/run/index.ts";
import { logsSource } from "../../../../../src/features/program-logs/playback/logs-source.ts";
import { logsToPlay } from "../../../../../src/features/program-logs/node/logs-to-play.ts";
import { readLineForms } from "../../../../../src/sources/node-files/disk/index.ts";
import { createZip } from "../../../../support/create-zip.ts";
import { folderFor } from "../../../../unit/sources/live/folders.ts";

const { forms } = readLineForms(
  '{ "lines": [{ "line": "zq {node} zq {term}", "says": "leads" }] }',
);
const { signal } = new AbortController();

/** The played files and the codes of the findings, or the refusal. The limit is 1,000 bytes. */
async function played(t: TestContext, files: Readonly<Record<string, string | Uint8Array>>) {
  const folder = await folderFor(t);
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  const read = await logsToPlay(folder, { forms, limit: 1_000, signal });
  if (read.kind === "tooLarge") return read;
  const { logs } = read.found;
  const { findings } = await new Run(logsSource({ name: "logs", logs, forms })).start(signal);
  return [...logs.map(({ file }) => file), ...findings.map(({ code }) => code)];
}

const wins = (node: number) => `S${node} starts election for T1\nS${node} becomes leader in T1\n`;

test("folders that each hold one node are played as one cluster, also with compressed logs", async (t) => {
  const files = { "node1/output": wins(1), "node2/out.log.gz": gzipSync(wins(2)) };
  assert.deepEqual(await played(t, files), [...Object.keys(files), "election-safety"]);
});

test("the logs in an archive are played, and count for the limit", async (t) => {
  const zipWith = (times: number) =>
    createZip([1, 2].map((node) => ({ name: `s${node}.log`, content: wins(node).repeat(times) })));
  assert.deepEqual(await played(t, { "b.zip": zipWith(1) }), [
    "b.zip/s1.log",
    "b.zip/s2.log",
    "election-safety",
  ]);
  assert.deepEqual(await played(t, { "b.zip": zipWith(100) }), { kind: "tooLarge", bytes: null });
});

test("logs are played with the forms that the editor has found", async (t) => {
  assert.deepEqual(await played(t, { "a.log": "zq 1 zq 1\nzq 2 zq 1\n" }), [
    "a.log",
    "election-safety",
  ]);
});

test("the limit counts unpacked logs, but no other files", async (t) => {
  const long = wins(1).repeat(100);
  assert.deepEqual(await played(t, { "a.log": long }), { kind: "tooLarge", bytes: long.length });
  assert.deepEqual(await played(t, { "a.log.gz": gzipSync(long) }), {
    kind: "tooLarge",
    bytes: null,
  });
  assert.deepEqual(await played(t, { "a.log": wins(1), "data.csv": "1,2\n".repeat(999) }), [
    "a.log",
  ]);
});
