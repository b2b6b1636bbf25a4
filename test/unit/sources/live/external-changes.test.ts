import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { longTest } from "../../../support/long-test.ts";
import { watchDisk, type DiskStep } from "./disk-steps.ts";
import { saveModes } from "./editors.ts";
import { folderFor } from "./folders.ts";
import { entries, logChange, voteChange } from "./logs.ts";
import {
  addressOf,
  content,
  differencesIn,
  lines,
  member,
  newNode,
  owner,
  put,
  stem,
} from "./node-folder.ts";
import { openNodeFiles } from "../../../../src/sources/live/node-files.ts";
import { replaceFileText } from "../../../../src/sources/live/raftos/whole-file.ts";
import type { Notice } from "../../../../src/trace/index.ts";

// Tests files that are read-only, or that another program keeps open, while their node runs.

function failure(code: string): Error {
  return Object.assign(new Error(`${code}: not permitted`), { code });
}

/** A node that stores the entries a=1, a=2 and so on, while the disk refuses some steps. */
async function nodeWhere(t: TestContext, isRefused: (step: DiskStep) => boolean) {
  const folder = await newNode(t);
  const failed: string[] = [];
  const told: Notice[] = [];
  watchDisk(t, folder, {
    before(step) {
      if (isRefused(step)) throw failure("EPERM");
    },
  });
  const opened = await openNodeFiles(
    member,
    {
      folder,
      cluster: owner.cluster,
      addressOf,
      fileFailed: (_node, file) => failed.push(file),
    },
    (notice) => told.push(notice),
  );
  assert(opened.kind === "opened");
  const { files } = opened;
  t.after(() => files.close());
  let index = 0;
  const store = async (): Promise<void> => {
    index++;
    await files.save([voteChange(index, null), logChange(index, `1a=${index}`)]);
    files.apply(entries(`1a=${index}`));
    await files.settled();
  };
  return { folder, failed, told, store };
}

longTest(
  "a log file that cannot be written for a while is completed with the next entry",
  async (t) => {
    let isReadOnly = false;
    const { folder, failed, told, store } = await nodeWhere(
      t,
      (step) =>
        isReadOnly && "file" in step && step.file === `${stem}.log` && step.kind !== "rename",
    );
    await store();
    isReadOnly = true;
    await store();
    await store();
    assert.deepEqual(failed, [`${stem}.log`]);
    isReadOnly = false;
    await store();
    assert.equal(await content(folder, "log"), lines("1a=1 1a=2 1a=3 1a=4"));
    assert.deepEqual(told, [{ kind: "fileCompleted", file: `${stem}.log` }]);
    assert.deepEqual(await differencesIn(folder), []);
  },
);

longTest(
  "a version that is kept aside is told, though the file cannot be written anew yet",
  async (t) => {
    let refused: readonly DiskStep["kind"][] = [];
    const { folder, told, store } = await nodeWhere(
      t,
      (step) => refused.includes(step.kind) && "file" in step && step.file === `${stem}.log`,
    );
    await store();
    refused = ["write"];
    await store();
    await put(folder, "log", "mine");
    refused = ["create"];
    await store();
    assert.deepEqual(told, [
      { kind: "fileDiffers", file: `${stem}.log`, keptAs: `${stem}.log.differs` },
    ]);
    refused = [];
    await store();
    assert.equal(await content(folder, "log"), lines("1a=1 1a=2 1a=3 1a=4"));
  },
);

test("a log file that is saved, then deleted while its node looks, is written anew", async (t) => {
  let opens = Number.NaN;
  const { folder, failed, store } = await nodeWhere(t, (step) => {
    // The file is first opened to compare it, and then to write to it.
    if (step.kind === "open" && step.file === `${stem}.log` && ++opens === 2) {
      rmSync(join(folder, step.file));
    }
    return false;
  });
  await store();
  await saveModes.byRenaming(join(folder, `${stem}.log`), lines("1a=1"));
  opens = 0;
  await store();
  assert(opens >= 2);
  assert.deepEqual(failed, []);
  assert.equal(await content(folder, "log"), lines("1a=1 1a=2"));
});

test("a file that another program lets go of and deletes is written anew", async (t) => {
  let isHeld = false;
  const { folder, failed, store } = await nodeWhere(t, (step) => {
    if (!isHeld || step.kind !== "rename" || step.to !== `${stem}.storage`) return false;
    isHeld = false;
    rmSync(join(folder, step.to));
    return true;
  });
  await store();
  isHeld = true;
  await store();
  assert(!isHeld);
  assert.deepEqual(failed, []);
  assert.equal(await content(folder, "storage"), '{"term": 2, "voted_for": null}');
});

test("a file that another program follows is written all the same", async (t) => {
  let isFollowed = false;
  // As on Windows, the file cannot be replaced, but it can be written to.
  const { folder, failed, store } = await nodeWhere(
    t,
    (step) => step.kind === "rename" && isFollowed && !step.to.endsWith(".wal"),
  );
  await store();
  isFollowed = true;
  for (let i = 0; i < 3; i++) await store();
  assert.equal(await readFile(join(folder, `${stem}.state_machine`), "utf8"), '{"a": 4}');
  assert.deepEqual(failed, []);
  assert.deepEqual(await differencesIn(folder), []);
});

longTest(
  "where a file can be neither replaced nor written, whoever writes it is told so",
  async (t) => {
    const folder = await folderFor(t);
    watchDisk(t, folder, {
      before({ kind }) {
        if (kind === "rename") throw failure("EPERM");
      },
    });
    // The file does not exist, so it cannot be overwritten either.
    await assert.rejects(replaceFileText(join(folder, "n1.storage"), "{}"), /EPERM/);
    assert.deepEqual(await readdir(folder), []);
  },
);
