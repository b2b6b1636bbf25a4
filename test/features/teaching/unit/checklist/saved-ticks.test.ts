import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import {
  readSavedTicks,
  saveTicks,
  ticksFileName,
} from "../../../../../src/features/teaching/checklist/node/index.ts";
import { archiveCluster } from "../../../../../src/sources/live/archive-cluster.ts";
import { folderOf } from "../../../../unit/sources/live/lab.ts";

const ticks = { tour: true, seenLogs: ["127.0.0.1_8000.log"] };

test("Start Over clears all ticks but the tour's", async (context) => {
  const folder = await folderOf(context);
  await writeFile(join(folder, "cluster.json"), "{}");
  assert.deepEqual(await readSavedTicks(folder, "aaaaaaaa"), { tour: false, seenLogs: [] });
  await saveTicks(folder, "aaaaaaaa", ticks);
  assert.deepEqual(await readSavedTicks(folder, "aaaaaaaa"), ticks);
  await archiveCluster(folder);
  assert.deepEqual(await readSavedTicks(folder, "bbbbbbbb"), { tour: true, seenLogs: [] });
});

test("ticks with CRLF are read, and a newer or damaged file is not", async (context) => {
  const folder = await folderOf(context);
  await saveTicks(folder, "aaaaaaaa", ticks);
  const path = join(folder, ticksFileName);
  const text = await readFile(path, "utf8");
  for (const [changed, expected] of [
    [text.replaceAll("\n", "\r\n"), ticks],
    [text.replace('"version": 1', '"version": 2'), undefined],
    [`<<<<<<< HEAD\n${text}`, undefined],
  ] as const) {
    await writeFile(path, changed);
    assert.deepEqual(await readSavedTicks(folder, "aaaaaaaa"), expected);
  }
});
