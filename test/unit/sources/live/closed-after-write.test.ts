import assert from "node:assert/strict";
import fs, { type FileHandle } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { basename } from "node:path";
import { test } from "node:test";
import { lifeSteps, newNode, open, stem } from "./node-folder.ts";

test("each write to a file that users watch ends with a close, because macOS reports it only then", async (t) => {
  const folder = await newNode(t);
  const writers = new Map<FileHandle, string>();
  const realOpen = fs.open;
  const { mock } = t.mock.method(fs, "open", async (...all: Parameters<typeof realOpen>) => {
    const [path, flags] = all;
    const file = await realOpen(...all);
    const isWriter = typeof flags === "number" && (flags & fs.constants.O_RDWR) !== 0;
    if (isWriter) writers.set(file, basename(String(path)));
    return file;
  });
  syncBuiltinESMExports();
  t.after(() => {
    mock.restore();
    syncBuiltinESMExports();
  });
  const { files } = await open(t, folder);
  for (const { save, restored, applied = [] } of lifeSteps) {
    await files.save(save);
    if (restored !== undefined) files.restore(restored);
    files.apply(applied);
    await files.settled();
    const stillOpen = [...writers].filter(([{ fd }]) => fd !== -1).map(([, name]) => name);
    assert.deepEqual(stillOpen, [`${stem}.wal`]);
  }
});
