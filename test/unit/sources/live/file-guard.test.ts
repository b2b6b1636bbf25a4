// The order of the steps with which a node writes a changed wal or snapshot again.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { appendFile, chmod, open, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { test, type TestContext } from "node:test";
import { nothingSaved, simpleConfiguration } from "../../../../src/raft/index.ts";
import { FolderListing } from "../../../../src/sources/live/folder-listing.ts";
import { snapshotBeside } from "../../../../src/sources/live/node-paths.ts";
import { isSameWalContent } from "../../../../src/sources/live/wal/same-content.ts";
import { readSnapshot, writeSnapshot } from "../../../../src/sources/live/wal/snapshot-file.ts";
import { WalReader } from "../../../../src/sources/live/wal/wal.ts";
import { WalFile } from "../../../../src/sources/live/wal/wal-file.ts";
import { modeOf, needsFileModes } from "../../../support/file-modes.ts";
import { folderOf } from "./lab.ts";
import { logChange, voteChange } from "./logs.ts";
import { snapshotChange, snapshotOf } from "./node-folder.ts";
import { owner } from "./wal-text.ts";

async function openWal(context: TestContext, entries = "1 1a") {
  const folder = await folderOf(context);
  const path = join(folder, "127.0.0.1_8000.wal");
  await WalFile.create(path, owner, nothingSaved);
  const opened = await WalFile.open(path, owner);
  assert(opened.kind === "opened");
  const { wal } = opened;
  context.after(() => wal.close());
  await wal.append([voteChange(1, "n1"), logChange(1, entries)]);
  return { folder, path, wal };
}

test("two wals of equal length differ by a term, a vote or a command", async (context) => {
  const [{ wal }, other] = [await openWal(context), await openWal(context, "1 1b")];
  const { saved } = wal;
  assert.equal(await isSameWalContent(saved, { ...saved }), true);
  for (const changed of [
    { ...saved, currentTerm: 2 },
    { ...saved, votedFor: "n2" },
    other.wal.saved,
  ])
    assert.equal(await isSameWalContent(saved, changed), false);
  await Promise.all([wal.close(), other.wal.close()]);
});

test("on a full disk, a changed wal keeps its name", async (context) => {
  const { folder, path, wal } = await openWal(context);
  await wal.settled();
  await appendFile(path, "an edit\n");
  const handle = await open(path);
  await handle.close();
  const full = Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  context.mock.method(Object.getPrototypeOf(handle), "appendFile", () => Promise.reject(full));
  await assert.rejects(wal.restore(FolderListing.empty), full);
  assert.deepEqual(await readdir(folder), [basename(path)]);
});

test("an edit that the stamps miss is found when the wal is closed", async (context) => {
  const { path, wal } = await openWal(context);
  // The first look after our own write takes any time for ours.
  writeFileSync(path, readFileSync(path, "utf8").replace('"n1"', '"n9"'), { flag: "r+" });
  await wal.close();
  const opened = await WalFile.open(path, owner);
  assert(opened.kind === "opened");
  await opened.wal.close();
  assert.deepEqual(opened.saved, wal.saved);
});

test(
  "a read-only copy of a wal is replaced by a file that the node can write",
  needsFileModes,
  async (context) => {
    const { path, wal } = await openWal(context);
    await wal.settled();
    const text = await readFile(path);
    await rm(path);
    await writeFile(path, text);
    await chmod(path, 0o444);
    await wal.restore(FolderListing.empty);
    assert.equal(await modeOf(path), "644");
  },
);

test(
  "a read-only snapshot is replaced by a file that the node can write",
  needsFileModes,
  async (context) => {
    const { path, wal } = await openWal(context);
    await wal.append([snapshotChange(snapshotOf(1, 1, "{}"), 1)]);
    await chmod(snapshotBeside(path), 0o444);
    await wal.append([snapshotChange(snapshotOf(2, 1, '{"a": 1}'), 2)]);
    assert.equal(await modeOf(snapshotBeside(path)), "644");
  },
);

test("the last checks parse a wal only if its bytes have changed", async (context) => {
  const { folder, path, wal: created } = await openWal(context);
  await created.close();
  const feed = context.mock.method(WalReader.prototype, "feed");
  // The checksum must follow a start, an append and a cut.
  for (const changes of [[], [logChange(3, "1b")], [snapshotChange(snapshotOf(2, 1, "{}"), 2)]]) {
    const opened = await WalFile.open(path, owner);
    assert(opened.kind === "opened");
    await opened.wal.append(changes);
    feed.mock.resetCalls();
    await opened.wal.close();
    const left = await opened.wal.leftFiles();
    const findLoss = async () => await left.findLoss(await FolderListing.read(folder), "last");
    assert.deepEqual([await findLoss(), feed.mock.callCount()], [undefined, 0]);
    await writeFile(path, (await readFile(path, "utf8")).replaceAll(/\r?\n/g, "\r\n"));
    assert.deepEqual([await findLoss(), feed.mock.callCount()], [undefined, 1]);
  }
});

test("a snapshot may end with blank lines, but with no other text", async (context) => {
  const path = join(await folderOf(context), "127.0.0.1_8000.snapshot");
  await writeSnapshot(path, owner, {
    index: 1,
    term: 1,
    configuration: simpleConfiguration(["n1"]),
    data: "{}",
  });
  await appendFile(path, "\r\n ");
  assert.equal((await readSnapshot(path, owner)).kind, "snapshot");
  await appendFile(path, "x");
  assert.equal((await readSnapshot(path, owner)).kind, "damaged");
});
