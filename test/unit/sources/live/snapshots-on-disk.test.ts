import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { nothingSaved, slice, type Snapshot } from "../../../../src/raft/index.ts";
import { compareFiles } from "../../../../src/sources/live/compare-files.ts";
import { openNodeFiles } from "../../../../src/sources/live/node-files.ts";
import { pathsOf } from "../../../../src/sources/live/node-paths.ts";
import { snapshotLines } from "../../../../src/sources/live/wal/snapshot-file.ts";
import { WalFile } from "../../../../src/sources/live/wal/wal-file.ts";
import { entries, log, logChange, voteChange } from "./logs.ts";
import {
  addressOf,
  content,
  differencesIn,
  lifeSteps,
  lines,
  members,
  newNode,
  open,
  owner,
  ownSnapshot,
  put,
  snapshotChange,
  snapshotOf,
  stem,
  tryToOpen,
} from "./node-folder.ts";

test("a node's own snapshot shortens its wal, and its log file keeps every entry", async (t) => {
  const folder = await newNode(t);
  const { files } = await open(t, folder);
  for (const { save, applied } of lifeSteps.slice(0, 3)) {
    await files.save(save);
    files.apply(applied ?? []);
  }
  await files.close();
  assert.doesNotMatch(await content(folder, "wal"), /"index":[12],/);
  const history = lines("1 1a 1 1b 1c 1d 1g");
  assert.equal(await content(folder, "log"), history);
  assert.deepEqual(await differencesIn(folder), []);

  const again = await open(t, folder);
  assert.deepEqual(again.notices, []);
  const { saved } = again.files;
  assert.deepEqual([saved.log.start, saved.log.startTerm, saved.snapshot], [3, 1, ownSnapshot]);
  assert.deepEqual(slice(saved.log, 1), entries("1b 1c 1d 1g"));
  await again.files.save([logChange(7, "1h")]);
  await again.files.close();
  assert.equal(await content(folder, "log"), lines("1 1a 1 1b 1c 1d 1h"));
  assert.equal(await content(folder, "state_machine"), '{"a": 1, "b": 1}');
});

test("where a snapshot brought what a node never had, its log file begins after it", async (t) => {
  const folder = await newNode(t);
  const { files, laterNotices } = await open(t, folder);
  for (const { save, restored, applied } of lifeSteps) {
    await files.save(save);
    if (restored !== undefined) files.restore(restored);
    files.apply(applied ?? []);
  }
  await files.settled();
  const begins = { kind: "logFileBegins", file: `${stem}.log`, after: 9 };
  assert.deepEqual(laterNotices, [{ ...begins, keptAs: `${stem}.log.differs` }]);
  assert.equal(await content(folder, "log"), lines("2 2x 2y"));
  assert.equal(await content(folder, "log.differs"), lines("1 1a 1 1b 1c 1d 1g"));
  assert.equal(await content(folder, "state_machine"), '{"a": 2, "b": 1, "c": 1, "x": 1, "y": 1}');
  await files.close();
  assert.deepEqual(await differencesIn(folder), []);

  // The node reports this at every start, and goes on from there with further snapshots of its own.
  const again = await open(t, folder);
  assert.deepEqual(again.notices, [{ ...begins, keptAs: null }]);
  const next = snapshotOf(11, 2, '{"a": 2, "b": 1, "c": 1, "x": 1}');
  await again.files.save([snapshotChange(next, 11), logChange(13, "2z")]);
  await again.files.close();
  assert.equal(await content(folder, "log"), lines("2 2x 2y 2z"));
  const third = await open(t, folder);
  assert.deepEqual(third.notices, [{ ...begins, keptAs: null }]);
  assert.deepEqual(slice(third.files.saved.log, 1), entries("2y 2z"));
});

/** The folder of a node that has taken a snapshot. Its files are closed. */
async function cutNode(t: TestContext): Promise<string> {
  const folder = await newNode(t);
  const { files } = await open(t, folder);
  for (const { save, applied } of lifeSteps.slice(0, 3)) {
    await files.save(save);
    files.apply(applied ?? []);
  }
  await files.close();
  return folder;
}

test("a snapshot that is gone, unrecorded, damaged or another's stops its node", async (t) => {
  const folder = await cutNode(t);
  const file = `${stem}.snapshot`;
  const text = await content(folder, "snapshot");
  const failureOf = async (): Promise<unknown> => {
    const opened = await tryToOpen(folder);
    assert(opened.kind === "failed");
    return opened.failure;
  };
  await put(folder, "snapshot", text.replace('"a', '"b').replaceAll("a", "b"));
  assert.deepEqual(await failureOf(), { kind: "damagedSnapshot", file, line: 1, index: 3 });
  const difference = { kind: "damaged", line: 1 };
  assert.deepEqual(await differencesIn(folder), [{ node: "n1", file, difference }]);

  const write = async (of: typeof owner, snapshot: Snapshot): Promise<void> => {
    await put(folder, "snapshot", [...snapshotLines(of, snapshot)].join(""));
  };
  await write(owner, snapshotOf(2, 1, "{}"));
  assert.deepEqual(await failureOf(), { kind: "missingSnapshot", file, index: 3 });
  await write({ ...owner, node: "n2" }, ownSnapshot);
  assert.deepEqual(await failureOf(), { kind: "foreignWal", file, owner: "n2" });
  // The wal has recorded none of these: a later one, and two of another past.
  const configuration = { ...ownSnapshot.configuration, learners: ["n3"] };
  for (const other of [
    snapshotOf(9, 1, "{}"),
    snapshotOf(4, 1, "{}"),
    { ...ownSnapshot, configuration },
  ]) {
    await write(owner, other);
    assert.deepEqual(await failureOf(), { kind: "missingSnapshot", file, index: 3 });
    const unrecorded = { kind: "noSnapshot", upTo: 3 };
    assert.deepEqual(await differencesIn(folder), [{ node: "n1", file, difference: unrecorded }]);
  }

  await rm(join(folder, file));
  assert.deepEqual(await failureOf(), { kind: "missingSnapshot", file, index: 3 });
  const gone = { kind: "noSnapshot", upTo: 3 };
  assert.deepEqual(await differencesIn(folder), [{ node: "n1", file, difference: gone }]);
  await put(folder, "snapshot", text);
  await open(t, folder);
});

test("a snapshot that nothing rests on is kept aside if it is damaged", async (t) => {
  const folder = await newNode(t);
  await put(folder, "snapshot", "hello");
  const { notices, files } = await open(t, folder);
  const keptAs = `${stem}.snapshot.differs`;
  assert.deepEqual(notices, [{ kind: "fileDiffers", file: `${stem}.snapshot`, keptAs }]);
  assert.deepEqual(files.saved, nothingSaved);
});

test("an older copy of a wal is told by what the other files have beyond it", async (t) => {
  const folder = await newNode(t);
  const { files } = await open(t, folder);
  await files.save([voteChange(1, "n1"), logChange(1, "1 1a")]);
  const older = await content(folder, "wal");
  await files.save([voteChange(2, null), logChange(3, "2")]);
  await files.close();
  await put(folder, "wal", older);
  const { notices } = await open(t, folder);
  const told = ["storage", "log"].map((ending) => {
    const file = `${stem}.${ending}`;
    return { kind: "fileDiffers", file, keptAs: `${file}.differs` };
  });
  assert.deepEqual(notices, told);
});

test("a log file is completed after its snapshot, and a change in its old lines is noticed", async (t) => {
  const folder = await cutNode(t);
  const whole = lines("1 1a 1 1b 1c 1d 1g");
  await put(folder, "log", whole.slice(0, -5));
  const first = await open(t, folder);
  assert.deepEqual(first.notices, [{ kind: "fileCompleted", file: `${stem}.log` }]);
  await first.files.close();
  assert.equal(await content(folder, "log"), whole);

  // Here a line differs that can be written again, after lines that cannot.
  await put(folder, "log", lines("1 1a 1 1b 1c 1x 1g"));
  const second = await open(t, folder);
  await second.files.close();
  const differs = { kind: "fileDiffers", file: `${stem}.log`, keptAs: `${stem}.log.differs` };
  assert.deepEqual(second.notices, [differs]);
  assert.equal(await content(folder, "log"), whole);

  // Here one of the lines differs that cannot be written again.
  await put(folder, "log", lines("1 1x 1 1b 1c 1d 1g"));
  const upTo = { kind: "otherBeginning", upTo: 3 };
  const file = `${stem}.log`;
  assert.deepEqual(await differencesIn(folder), [{ node: "n1", file, difference: upTo }]);
  const third = await open(t, folder);
  await third.files.close();
  const begins = { kind: "logFileBegins", file, after: 3 };
  const keptAs = `${stem}.log.differs-2`;
  assert.deepEqual(third.notices, [
    { kind: "fileDiffers", file, keptAs },
    { ...begins, keptAs },
  ]);
  assert.equal(await content(folder, "log"), lines("1b 1c 1d 1g"));
  assert.deepEqual(await differencesIn(folder), []);
  const fourth = await open(t, folder);
  assert.deepEqual(fourth.notices, [{ ...begins, keptAs: null }]);
  assert.equal(await content(folder, "log"), lines("1b 1c 1d 1g"));
});

test("a log file that is gone begins where the wal does", async (t) => {
  const folder = await cutNode(t);
  await rm(join(folder, `${stem}.log`));
  const { notices, files } = await open(t, folder);
  assert.deepEqual(notices, [
    { kind: "logFileBegins", file: `${stem}.log`, after: 3, keptAs: null },
  ]);
  await files.close();
  assert.equal(await content(folder, "log"), lines("1b 1c 1d 1g"));
  const line = { kind: "otherLine", line: 2 };
  await put(folder, "log", lines("1b 1x 1d 1g"));
  assert.deepEqual(await differencesIn(folder), [
    { node: "n1", file: `${stem}.log`, difference: line },
  ]);
});

test("what is gone from one wal is not missed beside another that has it", async (t) => {
  const folder = await cutNode(t);
  const [, other] = members;
  assert(other !== undefined);
  const past = { currentTerm: 1, votedFor: null, log: log("1 1a 1 1b 1c 1d 1g") };
  await WalFile.create(pathsOf(folder, other).wal, { ...owner, node: other.id }, past);
  const options = { folder, cluster: owner.cluster, addressOf, fileFailed: () => assert.fail() };
  const opened = await openNodeFiles(other, options, () => {});
  assert(opened.kind === "opened");
  opened.files.apply(entries("1 1a 1 1b"));
  await opened.files.close();
  const compare = async (inOrder = members): Promise<readonly unknown[]> => {
    const running = { committed: 7, lastApplied: 4 };
    const nodes = inOrder.map((each) => ({ member: each, running }));
    const { signal } = new AbortController();
    return await compareFiles({ folder, cluster: owner.cluster, nodes, addressOf, signal });
  };
  assert.deepEqual(await compare(), []);
  assert.deepEqual(await compare(members.toReversed()), []);
  const { files } = await open(t, folder);
  await files.save([logChange(7, "1h")]);
  await files.close();
  const difference = { kind: "otherEntry", index: 7, than: "n1" };
  const file = "127.0.0.1_8001.wal";
  assert.deepEqual(await compare(), [{ node: "n2", file, difference }]);
});

test("a state machine begins with what the snapshot says, and is never taken back", async (t) => {
  const folder = await cutNode(t);
  const differs = { kind: "fileDiffers", file: `${stem}.state_machine` };
  const keptAs = `${stem}.state_machine.differs`;
  const outOfDate = { kind: "fileCompleted", file: `${stem}.state_machine` };
  // The file may include the effect of entries after the snapshot, though nobody knows yet whether
  // these are committed.
  const later = '{"a": 1, "b": 1, "c": 1}';
  for (const [text, notices, shown] of [
    [later, [], later],
    ['{"a": 1, "b": 1}', [], '{"a": 1, "b": 1}'],
    ['{"b": 1}', [{ ...differs, keptAs }], '{"a": 1, "b": 1}'],
    ['{"a": 1, "b": 1, "c": 2}', [{ ...differs, keptAs: `${keptAs}-2` }], '{"a": 1, "b": 1}'],
    // A kill may leave these states, from before the snapshot.
    ['{"a": 1}', [outOfDate], '{"a": 1, "b": 1}'],
    ['{"a": 1, "b": 2}', [outOfDate], '{"a": 1, "b": 1}'],
    [`{"a": "${"long".repeat(100)}"}`, [outOfDate], '{"a": 1, "b": 1}'],
    ["", [outOfDate], '{"a": 1, "b": 1}'],
  ] as const) {
    await put(folder, "state_machine", text);
    const opened = await open(t, folder);
    assert.deepEqual(opened.notices, notices, text);
    assert.equal(await content(folder, "state_machine"), shown);
    // The driver may give the files the same snapshot once more.
    opened.files.restore(ownSnapshot);
    await opened.files.settled();
    assert.equal(await content(folder, "state_machine"), shown);
    opened.files.apply(entries("1c 1d"));
    opened.files.restore(ownSnapshot);
    await opened.files.close();
    assert.equal(await content(folder, "state_machine"), '{"a": 1, "b": 1, "c": 1, "d": 1}');
  }
});
