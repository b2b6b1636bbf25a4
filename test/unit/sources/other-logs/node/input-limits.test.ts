import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { defaultQueryLimits } from "../../../../../src/sources/other-logs/node/exports/export-query.ts";
import { maxBytesToPlay } from "../../../../../src/features/program-logs/node/logs-to-play.ts";
import { maxLabFileBytes, maxLabFiles } from "../../../../../src/sources/node-files/disk/index.ts";
import { byteLimitText, inputLimits } from "../../../../../src/sources/file-text/input-limits.ts";
import { linesThatFit } from "../../../../../src/sources/other-logs/node/line-budget.ts";
import { maxLogsToLearnFrom } from "../../../../../src/features/program-logs/node/sampled-logs.ts";

const manual = await readFile(
  join(import.meta.dirname, "../../../../../docs/logs-reference.md"),
  "utf8",
);
const count = (limit: number) => limit.toLocaleString("en-US");

function assertInManual(text: string): void {
  assert.ok(manual.includes(text), `docs/logs-reference.md must say "${text}"`);
}

/** The `heap_size_limit` that each version reports with `--max-old-space-size` 4096 and 512. */
const heaps = [
  { node: 20, v8: "11.3", large: 4_345_298_944, small: 587_202_560 },
  { node: 24, v8: "13.6", large: 4_496_293_888, small: 738_197_504 },
  { node: 25, v8: "14.1", large: 4_496_293_888, small: 738_197_504 },
  { node: 26, v8: "14.6", large: 4_395_630_592, small: 637_534_208 },
];

for (const { node, v8, large, small } of heaps) {
  test(`the manual has the limits on lines of Node ${node}`, () => {
    assertInManual(
      `| ${count(linesThatFit(large, v8))} lines about Raft with a heap of 4 GB, and ${count(linesThatFit(small, v8))} with 512 MB`,
    );
  });

  test(`the manual has the limits on file names of Node ${node}`, () => {
    const namesIn = (heap: number) =>
      byteLimitText(inputLimits.nameBytesPerRaftLine * linesThatFit(heap, v8));
    assertInManual(
      `| ${namesIn(large)} in all with a heap of 4 GB, and ${namesIn(small)} with 512 MB`,
    );
  });
}

test("the manual has the limits of exports", () => {
  const { rowsPerRaftLine, maxExportTextBytes, maxStreams, maxRowBytes } = inputLimits;
  assertInManual(
    `| ${rowsPerRaftLine} times as many rows, ${byteLimitText(maxExportTextBytes)} of log text, ${count(maxStreams)} streams, and ${byteLimitText(maxRowBytes)} in one row`,
  );
  const limits = defaultQueryLimits.map(count);
  assertInManual(`exactly ${limits.slice(0, -1).join(", ")} or ${limits.at(-1)} rows`);
});

test("the manual has the limits of archives", () => {
  const { maxArchiveFiles, maxArchiveBytes, maxArchivedLogBytes } = inputLimits;
  assertInManual(
    `| ${count(maxArchiveFiles)} files, ${byteLimitText(maxArchiveBytes)} of logs, and ${byteLimitText(maxArchivedLogBytes)} in one log`,
  );
  assertInManual(`each folder counts as ${inputLimits.nameBytesPerFolder} more bytes`);
});

test("the manual has the limits of a line, of teach and of the editor", () => {
  assertInManual(`lines over ${byteLimitText(inputLimits.maxLineBytes)}`);
  assertInManual(`learns from at most ${maxLogsToLearnFrom} logs`);
  assertInManual(`up to ${maxLabFiles} files of ${maxLabFileBytes / 2 ** 20} MB`);
  assertInManual(`shows up to ${byteLimitText(maxBytesToPlay)} of logs`);
});
