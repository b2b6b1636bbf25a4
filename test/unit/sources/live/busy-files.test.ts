import assert from "node:assert/strict";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { findFolderLease, removeLeftovers } from "../../../../src/platform/node/index.ts";
import { readLabFile } from "../../../../src/sources/node-files/disk/index.ts";
import { AppendOnlyFile } from "../../../../src/sources/live/append-only-file.ts";
import { lockFolder } from "../../../../src/sources/live/folder-lock/folder-lock.ts";
import { thisMachine } from "../../../../src/sources/live/folder-lock/machine.ts";
import { openNodeFiles } from "../../../../src/sources/live/node-files.ts";
import { fileHolder } from "./file-holder.ts";
import { folderFor } from "./folders.ts";
import { entries, logChange, voteChange } from "./logs.ts";
import {
  addressOf,
  content,
  differencesIn,
  lines,
  member,
  newNode,
  open,
  owner,
  snapshotChange,
  snapshotOf,
  stem,
  tryToOpen,
} from "./node-folder.ts";

// Simulates Windows, where a file that another program holds cannot even be opened.

const derived = ["log", "storage", "state_machine"];

/** A node with one command in its files, which has stopped. */
async function usedNode(t: TestContext): Promise<string> {
  const folder = await newNode(t);
  const { files } = await open(t, folder);
  await files.save([voteChange(1, "n1"), logChange(1, "1a")]);
  files.apply(entries("1a"));
  await files.close();
  return folder;
}

async function hasCaughtUp(folder: string): Promise<boolean> {
  const state = await content(folder, "state_machine");
  return state.includes('"b"') && (await differencesIn(folder)).length === 0;
}

async function until(isDone: () => Promise<boolean>): Promise<void> {
  while (!(await isDone())) await new Promise((resolve) => setTimeout(resolve, 20));
}

for (const code of ["EBUSY", "EPERM", "EACCES"]) {
  test(`a node notices nothing if each of its files is held for a moment (${code})`, async (t) => {
    const folder = await usedNode(t);
    const holder = fileHolder(t, folder, code);
    for (const ending of [...derived, "wal"]) {
      holder.hold(`${stem}.${ending}`, 300);
      const { files, notices, laterNotices } = await open(t, folder);
      await files.close();
      assert.deepEqual([notices, laterNotices], [[], []]);
    }
    const { files, laterNotices } = await open(t, folder);
    files.apply(entries("1a"));
    for (const [at, ending] of derived.entries()) {
      holder.hold(`${stem}.${ending}`, 300);
      await files.save([voteChange(at + 2, "n1"), logChange(at + 2, `${at + 2}b`)]);
      files.apply(entries(`${at + 2}b`));
      await files.settled();
      assert.deepEqual([await hasCaughtUp(folder), laterNotices], [true, []]);
    }
    assert.equal(await content(folder, "log"), lines("1a 2b 3b 4b"));
  });
}

for (const ending of ["wal", "snapshot"]) {
  test(`a restart waits ten seconds for a held .${ending}`, async (t) => {
    const folder = await usedNode(t);
    const { files } = await open(t, folder);
    await files.save([snapshotChange(snapshotOf(1, 1, '{"a": 1}'), 1)]);
    await files.close();
    const holder = fileHolder(t, folder);
    const options = { folder, cluster: owner.cluster, addressOf, fileFailed: () => assert.fail() };
    const results = [];
    for (const left of [await files.leftFiles(), undefined]) {
      for (const millis of [12_000, 9000]) {
        holder.hold(`${stem}.${ending}`, millis);
        const opened = await openNodeFiles(member, options, () => {}, left);
        if (opened.kind === "opened") await opened.files.close();
        results.push(opened.kind);
      }
    }
    assert.deepEqual(results, ["failed", "opened", "failed", "opened"]);
  });
}

for (const ending of derived) {
  for (const since of ["before", "after"]) {
    for (const by of ["by itself", "when the node stops"]) {
      const name = `a .${ending} that was held for long, since ${since} the start, catches up ${by}`;
      test(name, { timeout: 60_000 }, async (t) => {
        const folder = await usedNode(t);
        const holder = fileHolder(t, folder);
        const file = `${stem}.${ending}`;
        const failed: string[] = [];
        if (since === "before") holder.hold(file, Infinity);
        const opened = await tryToOpen(folder, (_, each) => failed.push(each));
        assert(opened.kind === "opened");
        const { files } = opened;
        t.after(() => files.close());
        holder.hold(file, Infinity);
        await files.save([voteChange(2, "n1"), logChange(2, "2b")]);
        files.apply(entries("1a 2b"));
        await files.settled();
        holder.hold(file, 0);
        if (by === "by itself") await until(() => hasCaughtUp(folder));
        await files.close();
        assert(await hasCaughtUp(folder));
        assert.deepEqual(failed, [file]);
        assert(!(await readdir(folder)).some((each) => each.includes(".differs")));
      });
    }
  }
}

for (const ending of ["storage", "log"]) {
  test(`while a .${ending} is held for long, no other file runs ahead of it`, async (t) => {
    const folder = await usedNode(t);
    const holder = fileHolder(t, folder);
    const opened = await tryToOpen(folder, () => {});
    assert(opened.kind === "opened");
    const { files } = opened;
    t.after(() => files.close());
    const later = () => Promise.all(["log", "state_machine"].map((each) => content(folder, each)));
    const before = await later();
    holder.hold(`${stem}.${ending}`, Infinity, "allowsReading");
    files.apply(entries("1a"));
    for (const term of [2, 3]) {
      await files.save([voteChange(term, "n1"), logChange(term, `${term}b`)]);
      files.apply(entries(`${term}b`));
      await files.settled();
      assert.deepEqual(await later(), before);
    }
    holder.hold(`${stem}.${ending}`, 0);
    await files.settled();
    assert(await hasCaughtUp(folder));
    assert.equal(await content(folder, "log"), lines("1a 2b 3b"));
  });
}

test("a node's output loses no line while it is held", { timeout: 60_000 }, async (t) => {
  const folder = await folderFor(t);
  const path = join(folder, "node1.log");
  const holder = fileHolder(t, folder);
  let failures = 0;
  const file = new AppendOnlyFile(path, () => failures++);
  const tell = async (text: string, heldMillis: number): Promise<void> => {
    holder.hold("node1.log", heldMillis);
    file.write(text);
    await file.settled();
    holder.hold("node1.log", 0);
  };
  await tell("1\n", 300);
  assert.equal(failures, 0);
  await tell("2\n", Infinity);
  await tell("3\n", Infinity);
  await until(async () => (await readFile(path, "utf8")) === "1\n2\n3\n");
  await tell("4\n", Infinity);
  await file.close();
  assert.deepEqual([await readFile(path, "utf8"), failures], ["1\n2\n3\n4\n", 1]);
});

test("a folder stays ours while its mark is held, and is released afterwards", async (t) => {
  const folder = await folderFor(t);
  let now = Date.now();
  const machine = { ...(await thisMachine()), now: () => now };
  const holder = fileHolder(t, folder);
  holder.hold(".running.json", 4500);
  const unlock = await lockFolder(folder, { machine });
  const confirm = async (): Promise<void> => {
    now += 11_000;
    await findFolderLease(join(folder, "a.wal"))?.confirm();
  };
  holder.hold(".running.json", 4500);
  await confirm();
  // A program that lets us read does not even delay a write, although a renewal is due.
  holder.hold(".running.json", Infinity, "allowsReading");
  const before = holder.waitedMillis();
  await confirm();
  assert.equal(holder.waitedMillis(), before);
  holder.hold(".running.json", 4500);
  await unlock();
  assert.deepEqual(await readdir(folder), []);
});

test("a held leftover does not stop a start", async (t) => {
  const folder = await folderFor(t);
  const names = [".a.0123456789abcdef.raft-lab", ".b.0123456789abcdef.raft-lab"] as const;
  for (const name of names) await writeFile(join(folder, name), "");
  fileHolder(t, folder).hold(names[0], Infinity);
  await removeLeftovers(folder);
  assert.deepEqual(await readdir(folder), [names[0]]);
});

test("a reader waits for a held file, but not for one that it has no permission to read", async (t) => {
  const folder = await folderFor(t);
  const path = join(folder, "node1.log");
  await writeFile(path, "text");
  const holder = fileHolder(t, folder, "EACCES");
  holder.hold("node1.log", 300);
  assert.equal((await readLabFile(path)).kind, "text");
  holder.hold("node1.log", Infinity, "deniesAccess");
  const before = holder.waitedMillis();
  assert.deepEqual(await readLabFile(path), {
    kind: "notice",
    notice: { kind: "unreadable", error: "EACCES" },
  });
  assert.equal(holder.waitedMillis(), before);
});
