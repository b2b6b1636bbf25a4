import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { detectExportFormat } from "../../../../../src/sources/other-logs/node/exports/export-format.ts";
import { findExcessBySamples } from "../../../../../src/sources/other-logs/node/exports/export-samples.ts";
import { readLabLog } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";
import { LineBudget } from "../../../../../src/sources/other-logs/node/line-budget.ts";
import { longTest } from "../../../../support/long-test.ts";

const timestamp = 1_750_000_000_000;
const objectOf = (message: string) => ({ timestamp, message, logStreamName: "n1" });
const pairsOf = (text: string) =>
  Object.entries({ "@timestamp": timestamp, "@message": text }).map(([field, value]) => ({
    field,
    value,
  }));

const lists: Record<string, (texts: readonly string[]) => string> = {
  "a JSON list on one line": (texts) => JSON.stringify({ events: texts.map(objectOf) }),
  "an indented JSON list": (texts) => JSON.stringify(texts.map(objectOf), null, 2),
  "Loki's pairs": (texts) =>
    JSON.stringify({
      result: [
        { stream: { pod: "n1" }, values: texts.map((text) => [`${timestamp}000000`, text]) },
      ],
    }),
  "the pairs of Logs Insights": (texts) => JSON.stringify({ results: texts.map(pairsOf) }),
};
const formats: typeof lists = {
  ...lists,
  "JSON lines": (texts) => texts.map((text) => `${JSON.stringify(objectOf(text))}\n`).join(""),
  CSV: (texts) =>
    `timestamp,message,logStreamName\n${texts.map((text) => `${timestamp},"${text.replaceAll('"', '""')}",n1\n`).join("")}`,
};

const line = (length: number) => "2025-06-15 15:06:40 the node prints ".padEnd(length, "x");
const repeated = (count: number, text: string) => Array.from({ length: count }, () => text);
const even = repeated(30_000, line(300));

/** The limit that the samples find exceeded, if the limits are these shares of what the export has. */
async function excessOf(content: string, texts: readonly string[], rows: number, text: number) {
  const bytes = Buffer.from(content);
  const format = await detectExportFormat("export.csv", bytes.subarray(0, 256 * 1024));
  assert(format?.kind === "rows");
  const readAt = (at: number, length: number) => Promise.resolve(bytes.subarray(at, at + length));
  const limits = { maxRows: rows * texts.length, maxTextBytes: text * texts.join("").length };
  const notice = await findExcessBySamples(format, { bytes: bytes.length, readAt }, limits);
  return notice?.kind === "largeExport" ? notice.of : null;
}

for (const [name, write] of Object.entries(formats)) {
  longTest(`samples refuse ${name} at 5 % over a limit, and never at the limit`, async () => {
    const content = write(even);
    assert.equal(await excessOf(content, even, 1, 1), null);
    assert.equal(await excessOf(content, even, 1, 0.95), "bytes");
    if (name in lists) assert.equal(await excessOf(content, even, 0.95, 1), "rows");
  });

  longTest(`samples refuse no uneven export as ${name} that is within its limits`, async () => {
    const quotesRows = `${line(50)}\n${`${timestamp},${JSON.stringify(objectOf("a b"))},n1\n`.repeat(500)}.`;
    const texts = [
      ...repeated(30_000, line(40)),
      ...repeated(100, quotesRows),
      ...repeated(40, line(90_000)),
    ];
    assert.equal(await excessOf(write(texts), texts, 1, 1), null);
  });
}

test("a file with far too many rows is refused before any piece of it is parsed", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-samples-"));
  t.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "export.json");
  await writeFile(path, JSON.stringify(even.map(objectOf)));
  const shouldContinue = t.mock.fn(() => Promise.resolve(true));
  const read = await readLabLog(path, [], { budget: new LineBudget(2_000), shouldContinue });
  assert.deepEqual(read?.notice, { kind: "largeExport", limit: 20_000, of: "rows" });
  assert.equal(shouldContinue.mock.callCount(), 0);
});
