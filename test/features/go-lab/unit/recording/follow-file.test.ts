import assert from "node:assert/strict";
import { appendFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { followFile } from "../../../../../src/features/go-lab/recording/follow-file.ts";

test("the reader learns that it has caught up, although the file grows before each read", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-follow-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const path = join(folder, "recording");
  await writeFile(path, Buffer.alloc(300_000));
  let pieces = 0;
  const calls: string[] = [];
  await followFile(
    path,
    () => pieces >= 4,
    () => [void pieces++],
    (isIdle) => void calls.push(`${pieces} ${isIdle}`),
    () => (pieces < 4 ? appendFile(path, "more") : undefined),
  );
  assert.deepEqual(calls, ["2 false", "3 false", "4 false"]);
});

test("a piece does not change when the next one is read", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-follow-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const path = join(folder, "recording");
  const written = Buffer.alloc(600_000, "seven b");
  await writeFile(path, written);
  const pieces: Buffer[] = [];
  await followFile(
    path,
    () => true,
    (piece) => [void pieces.push(piece)],
    () => {},
  );
  assert(Buffer.concat(pieces).equals(written));
});

test("the reading ends within a piece once it is enough, and says that it has left a rest", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-follow-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const path = join(folder, "recording");
  await writeFile(path, Buffer.alloc(600_000));
  let steps = 0;
  function* take() {
    for (let step = 0; step < 10; step++) yield void steps++;
  }
  const follow = (max: number) =>
    followFile(
      path,
      () => true,
      take,
      () => {},
      () => Promise.resolve(),
      () => steps >= max,
    );
  assert.deepEqual([await follow(3), steps], [false, 3]);
  assert.equal(await follow(Infinity), true);
});
