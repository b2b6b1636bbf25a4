import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { draw, slice, type Change, type Persistent } from "../../../../src/raft/index.ts";
import { logLine } from "../../../../src/sources/live/raftos/raftos-format.ts";
import { removeLeftovers } from "../../../../src/platform/node/write-atomically.ts";
import { Disk } from "../../../../src/sources/simulator/disk.ts";
import { caseCount } from "../../../support/case-count.ts";
import { watchDisk, type DiskStep } from "./disk-steps.ts";
import { folderFor } from "./folders.ts";
import { logChange, voteChange } from "./logs.ts";
import {
  content,
  differencesIn,
  installedSnapshot,
  lifeSteps,
  newNode,
  open,
  snapshotChange,
  snapshotOf,
  stem,
  tryToOpen,
} from "./node-folder.ts";
import { PowerCutDisk, type CoinFlip } from "./power-cut-disk.ts";
import { longTest } from "../../../support/long-test.ts";

test("a snapshot is synced before it has its name, and the wal is cut after that", async (t) => {
  const folder = await newNode(t);
  const steps: string[] = [];
  watchDisk(t, folder, { before: (step) => void steps.push(nameOf(step)) });
  const { files } = await open(t, folder);
  await files.save([voteChange(1, null), logChange(1, "1 1a 1b")]);
  await files.settled();
  steps.length = 0;
  await files.save([
    voteChange(2, null),
    logChange(4, "1c"),
    snapshotChange(snapshotOf(2, 1, '{"a": 1}'), 2),
  ]);
  assert.deepEqual(
    steps.filter((step) => /^(?:sync|rename)|write log/.test(step)),
    [
      "sync wal", // What comes before it …
      "rename storage",
      "write log",
      "sync log", // … and the lines that only this file will hold.
      "sync wal", // The record of the snapshot.
      "sync new",
      "rename snapshot",
      "syncFolder",
      "sync new",
      "rename wal",
      "syncFolder",
    ],
  );
});

function nameOf(step: DiskStep): string {
  if (step.kind === "syncFolder") return step.kind;
  const name = step.kind === "rename" ? step.to : step.file;
  return `${step.kind} ${name.startsWith(".") ? "new" : name.replace(`${stem}.`, "")}`;
}

const needsFolderSyncs = "it cuts the power between syncs of a folder, which Windows does not have";

/** The files that were on the disk when the node was killed or the power failed. */
interface Left {
  readonly when: string;
  readonly files: ReturnType<PowerCutDisk["left"]>;
  /** The states that the node may have saved by then. */
  readonly possible: readonly Persistent[];
}

longTest(
  "whatever a power cut leaves at any step of the disk, the node goes on from it",
  async (t) => {
    if (process.platform === "win32") return t.skip(needsFolderSyncs);
    const folder = await newNode(t);
    const powerCutDisk = await PowerCutDisk.of(folder);
    const disk = new Disk();
    // Many steps leave the same files as others, so each result is tested once.
    const left = new Map<string, Left>();
    let possible: readonly Persistent[] = [disk.saved];
    let seed = 0;
    const stop = watchDisk(t, folder, {
      before(step) {
        const look = (what: string, coinFlip: CoinFlip): void => {
          const files = powerCutDisk.left(coinFlip);
          const when = `${what}, before ${nameOf(step)}`;
          left.set(JSON.stringify([files, possible]), { when, files, possible });
        };
        look("the process killed", () => true);
        look("only what was synced", () => false);
        for (let n = 0; n < caseCount(4); n++) look(`seed ${++seed}`, createCoinFlip(seed));
      },
      done: (step) => powerCutDisk.done(step),
    });
    const { files } = await open(t, folder);
    for (const { save, restored, applied } of lifeSteps) {
      possible = prefixesOf(disk.saved, save);
      await files.save(save);
      disk.write(save);
      disk.sync();
      possible = [disk.saved];
      if (restored !== undefined) files.restore(restored);
      files.apply(applied ?? []);
      await files.settled();
    }
    stop();
    const everything = powerCutDisk.left(() => true);
    assert.deepEqual(
      everything,
      (await PowerCutDisk.of(folder)).left(() => false),
    );
    assert(left.size > 100, `only ${left.size}`);
    for (const each of left.values()) await assertGoesOn(t, each);
  },
);

function createCoinFlip(seed: number): CoinFlip {
  let generator = seed;
  return () => {
    const { value, next } = draw(generator);
    generator = next;
    return value < 0.5;
  };
}

async function folderWith(t: TestContext, files: Left["files"]): Promise<string> {
  const folder = await folderFor(t);
  for (const [name, text] of Object.entries(files)) {
    await writeFile(join(folder, name), text, "latin1");
  }
  return folder;
}

async function assertGoesOn(t: TestContext, { when, files, possible }: Left): Promise<void> {
  const folder = await folderWith(t, files);
  await removeLeftovers(folder);
  // The first start mends whatever was left. The second finds nothing more to mend.
  for (const turn of ["first", "second"]) {
    const opened = await tryToOpen(folder);
    assert(opened.kind === "opened", `${when}: ${JSON.stringify(opened)}`);
    const { saved } = opened.files;
    assertPossible(saved, possible, when);
    await opened.files.close();
    assert.deepEqual(await differencesIn(folder), [], `${when}, ${turn} start`);
    await assertHistory(folder, saved);
  }
}

function assertPossible(saved: Persistent, possible: readonly Persistent[], when: string): void {
  const isPossible = possible.some((state) => isSame(saved, state));
  assert(isPossible, `${when}: ${JSON.stringify(saved)}\n${JSON.stringify(possible)}`);
}

/** All states that a disk may have while it writes these changes. */
function prefixesOf(before: Persistent, changes: readonly Change[]): readonly Persistent[] {
  const states: Persistent[] = [];
  for (let kept = 0; ; kept++) {
    let max = 0;
    const disk = new Disk(before);
    disk.write(changes);
    disk.crash((pieces) => {
      max = pieces;
      return kept;
    });
    states.push(disk.saved);
    if (kept >= max) return states;
  }
}

/** Entries that the snapshot replaces may still be in the log. */
function isSame(one: Persistent, other: Persistent): boolean {
  const of = ({ currentTerm, votedFor, snapshot, log: held }: Persistent): string =>
    JSON.stringify([currentTerm, votedFor, snapshot, slice(held, other.log.start + 1)]);
  return of(one) === of(other) && one.log.start <= other.log.start;
}

/** The log file has every entry of the node, or begins where a snapshot ended. */
async function assertHistory(folder: string, saved: Persistent): Promise<void> {
  const text = await content(folder, "log");
  const { start, length } = saved.log;
  const end = slice(saved.log, 1).map(logLine).join("");
  assert(text.endsWith(end));
  const count = text.split("\n").length - 1;
  const isInstalled = saved.snapshot?.index === installedSnapshot.index;
  assert.equal(count, isInstalled ? length : start + length);
}

const errors = ["EIO", "ENOSPC", "EMFILE", "EACCES"] as const;

longTest(
  "whichever call to the disk fails, the node keeps what it promised, and stops if it cannot",
  async (t) => {
    if (process.platform === "win32") return t.skip(needsFolderSyncs);
    // Lets each call fail, with each error; quick runs use one error for each call.
    for (let turn = 0; turn < caseCount(errors.length); turn++) {
      let calls = 0;
      while (await failsWell(t, calls, errors[(calls + turn) % errors.length] ?? "EIO")) calls++;
      assert(calls > 30, `only ${calls} calls`);
    }
  },
);

/** A shorter life, with the node's own snapshot and one from a leader. */
const shortLife = lifeSteps.filter((_, at) => at < 2 || at === 3);

/**
 * Whether a node needs this step to keep its promises. The other files are written from the files
 * that it concerns.
 */
function isVital(step: DiskStep): boolean {
  return /wal|snapshot|syncFolder|sync log/.test(`${step.kind} ${"file" in step ? step.file : ""}`);
}

/** Lets one call fail, after `calls` others. Returns false if there are not so many calls. */
async function failsWell(t: TestContext, calls: number, code: string): Promise<boolean> {
  const folder = await newNode(t);
  const powerCutDisk = await PowerCutDisk.of(folder);
  let [left, failed] = [calls, ""];
  const stop = watchDisk(t, folder, {
    before(step) {
      if (!isVital(step) || left-- !== 0) return;
      failed = `${code} at ${nameOf(step)}`;
      if (step.kind === "sync") powerCutDisk.syncFailed(step.file);
      throw Object.assign(new Error(failed), { code });
    },
    done: (step) => powerCutDisk.done(step),
  });
  const possible = await liveUntilFailure(folder);
  if (failed === "") {
    stop();
    return false;
  }

  // The node starts again at once. So it sees what the system has in memory, and goes on from that.
  const again = await tryToOpen(folder);
  assert(again.kind === "opened", `${failed}: ${JSON.stringify(again)}`);
  const { saved } = again.files;
  assertPossible(saved, possible, failed);
  const atStart = powerCutDisk.left(() => false);
  const vote = { currentTerm: saved.currentTerm + 1, votedFor: "n2" };
  await again.files.save([{ vote, log: null }]);
  await again.files.close();
  stop();
  // Then the power fails, either before the node saves anything more or after.
  for (const [files, promised] of [
    [atStart, saved],
    [powerCutDisk.left(() => false), { ...saved, ...vote }],
  ] as const) {
    const after = await open(t, await folderWith(t, files));
    assertPossible(after.files.saved, [promised], `${failed}, then a power cut`);
  }
  return true;
}

/**
 * Runs the node until a failure stops it for good. Returns the states that it may have saved by
 * then.
 */
async function liveUntilFailure(folder: string): Promise<readonly Persistent[]> {
  const disk = new Disk();
  const opened = await tryToOpen(folder, () => {});
  if (opened.kind === "failed") {
    assert.equal(opened.failure.kind, "disk");
    return [disk.saved];
  }
  const { files } = opened;
  try {
    for (const { save, restored, applied } of shortLife) {
      const failure = await files.save(save).catch(String);
      if (failure !== undefined) {
        await assert.rejects(
          files.save([voteChange(9, "n2")]),
          (again) => String(again) === failure,
        );
        return prefixesOf(disk.saved, save);
      }
      disk.write(save);
      disk.sync();
      if (restored !== undefined) files.restore(restored);
      files.apply(applied ?? []);
      await files.settled();
    }
    return [disk.saved];
  } finally {
    await files.close();
  }
}
