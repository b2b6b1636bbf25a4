// Which snapshots each version of a wal believes, and how an older wal becomes version 3.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { lastIndex, type Snapshot } from "../../../../src/raft/index.ts";
import { compareFiles } from "../../../../src/sources/live/compare-files.ts";
import { snapshotIdOf, snapshotLines } from "../../../../src/sources/live/wal/snapshot-file.ts";
import { encodeRecord } from "../../../../src/sources/live/wal/wal-record.ts";
import { encodeChanges, encodeSnapshotId } from "../../../../src/sources/live/wal/wal.ts";
import { FolderWals } from "../../../../src/sources/live/written/index.ts";
import { watchDisk } from "./disk-steps.ts";
import { folderFor } from "./folders.ts";
import { logChange, voteChange } from "./logs.ts";
import {
  addressOf,
  content,
  lines,
  member,
  open,
  owner,
  put,
  snapshotChange,
  snapshotOf,
  stem,
  tryToOpen,
} from "./node-folder.ts";
import { recovered, recoverWal } from "./wal-text.ts";

/** A wal with the entries after `start` up to 4, all of term 1. */
function walText(version: number, start: number): string {
  const logFile = { after: start, bytes: 0, crc: 0 };
  const beginning = [
    encodeRecord({ kind: "header", n: 0, version, ...owner }),
    ...(start > 0 ? [encodeRecord({ kind: "start", n: 1, index: start, term: 1, logFile })] : []),
  ];
  const entries = ["1", "1a", "1b", "1c"].slice(start).join(" ");
  const changes = [voteChange(1, null), logChange(start + 1, entries)];
  return beginning.join("") + encodeChanges(changes, beginning.length).text;
}

async function folderWith(t: TestContext, wal: string, snapshot?: Snapshot): Promise<string> {
  const folder = await folderFor(t);
  await put(folder, "wal", wal);
  if (snapshot) await put(folder, "snapshot", [...snapshotLines(owner, snapshot)].join(""));
  return folder;
}

/** The index of the snapshot with which the node starts, 0 for none, or why it does not start. */
async function startOf(folder: string): Promise<number | string> {
  const opened = await tryToOpen(folder);
  if (opened.kind === "failed") return opened.failure.kind;
  await opened.files.close();
  return opened.files.saved.snapshot?.index ?? 0;
}

const own = snapshotOf(2, 1, '{"a": 1}');
const later = snapshotOf(9, 1, '{"z": 1}');

test("version 3 believes only a recorded snapshot, and older versions one that may be theirs", async (t) => {
  const startsOf = async (version: number, start: number, isRecorded = false) => {
    const starts = [];
    for (const snapshot of isRecorded ? [own, later] : [own, later, snapshotOf(9, 2, "{}")]) {
      let text = walText(version, start);
      if (isRecorded)
        text += encodeSnapshotId(await snapshotIdOf(snapshot), recovered(text).nextNumber).text;
      starts.push(await startOf(await folderWith(t, text, snapshot)));
    }
    return starts;
  };
  const refused = "missingSnapshot";
  assert.deepEqual(await startsOf(1, 0), [2, 0, 0]);
  assert.deepEqual(await startsOf(2, 2), [2, 9, refused]);
  assert.deepEqual(await startsOf(3, 0), [0, 0, 0]);
  assert.deepEqual(await startsOf(3, 2), [refused, refused, refused]);
  assert.deepEqual(await startsOf(3, 0, true), [2, 9]);
  assert.deepEqual(await startsOf(3, 2, true), [2, 9]);
});

test("the checksum of a snapshot is the one that stored wals have", async () => {
  const id = await snapshotIdOf(snapshotOf(2, 1, `{"a": "${"é".repeat(40_000)}"}`));
  assert.deepEqual(id, { index: 2, term: 1, crc: 353091872 });
});

test("a wal of an older version cannot record a snapshot", async () => {
  const text = walText(1, 0) + encodeSnapshotId(await snapshotIdOf(own), 6).text;
  assert.deepEqual(recoverWal(text, owner), { kind: "damaged", line: 7 });
});

for (const [version, start] of [
  [1, 0],
  [2, 2],
] as const) {
  test(`version ${version} stays until the next snapshot, and a kill at any step of that leaves a node that starts`, async (t) => {
    const folder = await folderWith(t, walText(version, start), own);
    const kills = new Map<string, readonly [string, string]>();
    watchDisk(t, folder, {
      before() {
        const read = (ending: string) => readFileSync(join(folder, `${stem}.${ending}`), "utf8");
        kills.set(read("wal") + read("snapshot"), [read("wal"), read("snapshot")]);
      },
    });
    const { files } = await open(t, folder);
    await files.save([logChange(5, "1d")]);
    assert.match(await content(folder, "wal"), new RegExp(`"version":${version}`));
    kills.clear();
    await files.save([snapshotChange(later, 9)]);
    await files.close();

    const seen = [];
    for (const [wal, snapshot] of kills.values()) {
      const killed = await folderWith(t, wal);
      await put(killed, "snapshot", snapshot);
      const { saved } = (await open(t, killed)).files;
      assert(!readdirSync(killed).includes(`${stem}.snapshot.differs`));
      seen.push([
        recovered(wal).snapshots?.map(({ index }) => index),
        saved.snapshot?.index,
        lastIndex(saved.log),
      ]);
    }
    assert.deepEqual(seen, [
      [undefined, 2, 5],
      [[2], 2, 5],
      [[2, 9], 2, 5],
      [[2, 9], 9, 9],
      [[9], 9, 9],
    ]);
  });
}

test("the reader for the editor and for marking follows a wal past the record of a snapshot", async (t) => {
  const folder = await folderWith(t, walText(3, 0));
  const { files } = await open(t, folder);
  const wals = new FolderWals(folder);
  const textOf = async () => (await wals.read(new Set([stem]))).get(stem)?.text;
  assert.equal(await textOf(), lines("1 1a 1b 1c"));
  await files.save([snapshotChange(own, 0), logChange(5, "1d")]);
  assert.equal(await textOf(), lines("1 1a 1b 1c 1d"));
  await files.save([snapshotChange(snapshotOf(3, 1, '{"a": 1, "b": 1}'), 3)]);
  assert.equal(await textOf(), lines("1c 1d"));
});

test("a running node's snapshot may be newer than the wal that a comparison has read", async (t) => {
  const folder = await folderWith(t, walText(3, 2), snapshotOf(3, 1, "{}"));
  const missesSnapshot = async (running: { committed: number; lastApplied: number } | null) => {
    const { signal } = new AbortController();
    const nodes = [{ member, running }];
    const found = await compareFiles({ folder, cluster: owner.cluster, nodes, addressOf, signal });
    return found.some(({ difference }) => difference.kind === "noSnapshot");
  };
  assert.equal(await missesSnapshot({ committed: 2, lastApplied: 2 }), false);
  assert.equal(await missesSnapshot(null), true);
});
