import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import fs, { readdir, readFile, rm, stat, symlink, utimes, writeFile } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { hostname } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { nothingSaved } from "../../../../src/raft/index.ts";
import { findFolderLease } from "../../../../src/platform/node/folder-leases.ts";
import {
  FolderInUse,
  lockFolder,
  type FolderLost,
  type LockOptions,
  type Unlock,
} from "../../../../src/sources/live/folder-lock/folder-lock.ts";
import {
  isSameMachine,
  parseProcStat,
  thisMachine,
  type FoundProcess,
  type Machine,
} from "../../../../src/sources/live/folder-lock/machine.ts";
import { WalFile } from "../../../../src/sources/live/wal/wal-file.ts";
import { until } from "../../../support/until.ts";
import { folderFor } from "./folders.ts";

/**
 * A folder that several computers share. Each computer sees it at another path.
 *
 * No process looks at its mark by itself, so each one is as good as killed until `t.mock.timers.tick`.
 */
async function sharedFolder(t: TestContext) {
  t.mock.timers.enable({ apis: ["setInterval"] });
  const folder = await folderFor(t);
  const links = await folderFor(t);
  let count = 0;
  const path = async (): Promise<string> => {
    count++;
    if (process.platform === "win32") return spelt(folder, count);
    const link = join(links, String(count));
    await symlink(folder, link);
    return link;
  };
  const mark = join(folder, ".running.json");
  /** Makes the mark older, as if no process had refreshed it since. */
  const age = async (minutes: number): Promise<void> => {
    const then = new Date(Date.now() - minutes * 60_000);
    await utimes(mark, then, then);
  };
  return { folder, path, mark, age };
}

/**
 * Writes a path with other capital letters. Some systems treat capital and small letters as the
 * same.
 */
function spelt(path: string, way: number): string {
  let letters = 0;
  return path.replace(/[a-z]/gi, (letter) =>
    (way >> letters++) & 1 ? letter.toUpperCase() : letter.toLowerCase(),
  );
}

/** For a process whose question nobody answers: the other process has ended without a word. */
const responseTimeoutMillis = 30;

async function holderOf(folder: string): Promise<unknown> {
  return JSON.parse(await readFile(join(folder, ".running.json"), "utf8")).processId;
}

const alive = (start: string | null = "100"): FoundProcess => ({ kind: "alive", start });

function machine(host: string, processId: number, more: Partial<Machine> = {}): Machine {
  const lookFor = async (): Promise<FoundProcess> => alive();
  return { host, boot: `boot of ${host}`, processId, now: Date.now, lookFor, ...more };
}

test("of many that start at once, one gets the folder, whatever was left behind", async (t) => {
  const { folder, path, mark, age } = await sharedFolder(t);
  for (const leftover of ["nothing", "a stale mark", "half a mark"]) {
    if (leftover === "a stale mark") {
      await lockFolder(await path(), { machine: machine("gone", 7) });
      await age(2);
    } else if (leftover === "half a mark") {
      await writeFile(mark, '{"id": ');
      await age(2);
    }
    const paths = await Promise.all(Array.from({ length: 12 }, path));
    const lookFor = async (id: number): Promise<FoundProcess> =>
      id > 4_000_000 ? { kind: "gone" } : alive();
    const taken = await Promise.allSettled(
      paths.map((each, at) =>
        lockFolder(each, {
          machine: machine(`host ${at % 4}`, 1000 + at, { lookFor }),
          responseTimeoutMillis,
        }),
      ),
    );
    const unlocks = taken.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
    assert.equal(unlocks.length, 1, leftover);
    for (const each of taken) {
      assert(each.status === "fulfilled" || each.reason instanceof FolderInUse, leftover);
    }
    await unlocks[0]?.();
    assert.deepEqual(await readdir(folder), []);
  }
});

test("a folder that another computer runs is refused, unless it does not answer", async (t) => {
  const { path, mark, age } = await sharedFolder(t);
  const unlock = await lockFolder(await path(), { machine: machine("desk", 7) });
  // On this computer no process has that id.
  const here = machine("laptop", 8, { lookFor: async () => ({ kind: "gone" }) });
  const take = async (more: LockOptions = {}): Promise<Unlock> =>
    lockFolder(await path(), { machine: here, ...more });
  const refusal = { name: "FolderInUse", host: "desk", processId: 7 };
  await assert.rejects(take({ responseTimeoutMillis }), refusal);
  await age(2);
  const asked = take({ responseTimeoutMillis: 3000 });
  while (JSON.parse(await readFile(mark, "utf8")).beats === 0) t.mock.timers.tick(10_000);
  await assert.rejects(asked, refusal);
  await age(2);
  const answered = await readFile(mark, "utf8");

  const cancelled = take({ signal: AbortSignal.timeout(10) });
  await assert.rejects(cancelled, { name: "AbortError" });
  await take({ responseTimeoutMillis });
  assert.notEqual(await readFile(mark, "utf8"), answered);
  await unlock();
});

test("a folder is left alone at rest, and marked anew while it is written to", async (t) => {
  const { folder, mark } = await sharedFolder(t);
  const files = (): Promise<[string, bigint][]> =>
    Promise.all(
      [folder, mark].map(async (path) => {
        const { mtimeNs } = await stat(path, { bigint: true });
        return [path, mtimeNs];
      }),
    );
  let now = 0;
  const unlock = await lockFolder(folder, { machine: machine("desk", 7, { now: () => now }) });
  const atStart = await files();
  now += 60_000;
  t.mock.timers.tick(60_000);
  // Waits for the look that has begun.
  await findFolderLease(mark)?.confirm();
  assert.deepEqual(await files(), atStart);

  now += 60_000;
  await findFolderLease(mark)?.confirm();
  assert.equal(JSON.parse(await readFile(mark, "utf8")).beats, 1);
  await unlock();
});

test("a clock that was wrong keeps nobody out for ever", async (t) => {
  const { path, age } = await sharedFolder(t);
  await lockFolder(await path(), { machine: machine("desk", 7) });
  await age(-60 * 24 * 365);
  await lockFolder(await path(), { machine: machine("laptop", 8), responseTimeoutMillis });
});

test("of a killed process nothing is left, even if another program has its id", async (t) => {
  const { folder, path } = await sharedFolder(t);
  await lockFolder(await path(), { machine: machine("desk", 7) });
  const lookFor = async (): Promise<FoundProcess> => alive("200");
  const unlock = await lockFolder(await path(), { machine: machine("desk", 8, { lookFor }) });
  assert.equal(await holderOf(folder), 8);
  await unlock();
  assert.deepEqual(await readdir(folder), []);
});

test("a Mac knows its own killed process after the network has changed its name", async (t) => {
  const { path } = await sharedFolder(t);
  const lookFor = async (): Promise<FoundProcess> => ({ kind: "gone" });
  const mac = (host: string, bootId: string) => machine(host, 8, { boot: "1000", bootId, lookFor });
  await lockFolder(await path(), { machine: { ...mac("home.local", "A"), processId: 7 } });
  // Another Mac, which was switched on in the same second.
  await assert.rejects(lockFolder(await path(), { machine: mac("other.local", "B") }), {
    name: "FolderInUse",
    host: "home.local",
  });
  await lockFolder(await path(), { machine: mac("dhcp-17.example", "A") });
});

test("where a system does not tell such a program apart, the mark does, a minute later", async (t) => {
  const { path, age } = await sharedFolder(t);
  const lookFor = async (): Promise<FoundProcess> => alive(null);
  await lockFolder(await path(), { machine: machine("desk", 7, { lookFor }) });
  const next = { machine: machine("desk", 8, { lookFor }), responseTimeoutMillis };
  await assert.rejects(lockFolder(await path(), next), { host: null });
  await age(2);
  await lockFolder(await path(), next);
});

test("a process that is there keeps its folder, however old its mark is", async (t) => {
  const { path, age } = await sharedFolder(t);
  await lockFolder(await path(), { machine: machine("desk", 7) });
  await age(60);
  await assert.rejects(lockFolder(await path(), { machine: machine("desk", 8) }), FolderInUse);
});

test("who slept while another took the folder writes nothing more, and is told once", async (t) => {
  const { folder, path, age } = await sharedFolder(t);
  const owner = { node: "n1", cluster: "abcdefgh" };
  const sleeper = await path();
  let now = 0;
  const lost: FolderLost[] = [];
  const unlock = await lockFolder(sleeper, {
    machine: machine("laptop", 7, { now: () => now }),
    lost: (error) => lost.push(error),
  });
  await WalFile.create(join(sleeper, "a.wal"), owner, nothingSaved);
  const opened = await WalFile.open(join(sleeper, "a.wal"), owner);
  assert(opened.kind === "opened");
  const vote = (currentTerm: number) => [{ vote: { currentTerm, votedFor: "n1" }, log: null }];
  await opened.wal.append(vote(1));
  const before = await readFile(join(folder, "a.wal"), "utf8");

  await age(2);
  const other = await lockFolder(await path(), {
    machine: machine("desk", 8),
    responseTimeoutMillis,
  });
  now += 2 * 60_000;
  await assert.rejects(opened.wal.append(vote(2)), {
    name: "FolderLost",
    loss: { kind: "taken", host: "desk" },
  });
  await assert.rejects(WalFile.create(join(sleeper, "b.wal"), owner, nothingSaved), {
    name: "FolderLost",
  });
  await opened.wal.close();
  assert.equal(await readFile(join(folder, "a.wal"), "utf8"), before);
  assert.equal(lost.length, 1);

  await unlock();
  assert.equal(await holderOf(folder), 8);
  await other();
  assert.deepEqual(await readdir(folder), ["a.wal"]);
});

test("who slept alone goes on, and so does who finds the mark deleted", async (t) => {
  const { folder, path, mark } = await sharedFolder(t);
  const own = await path();
  let now = 0;
  const lost = (): never => assert.fail();
  await lockFolder(own, { machine: machine("laptop", 7, { now: () => now }), lost });
  const wal = join(own, "a.wal");
  const write = (): Promise<void> =>
    WalFile.create(wal, { node: "n1", cluster: "abcdefgh" }, nothingSaved);
  now += 60 * 60_000;
  await write();
  await rm(wal);
  await rm(mark);
  now += 60 * 60_000;
  await write();
  assert.equal(await holderOf(folder), 7);
  await assert.rejects(lockFolder(await path(), { machine: machine("desk", 8) }), FolderInUse);
});

/** The laptop holds a folder, in which another program then puts the lock files of a run on the desk. */
async function withMarkOfDesk(t: TestContext, began: number, text?: string) {
  const { folder, path, mark } = await sharedFolder(t);
  const unlockDesk = await lockFolder(await path(), {
    machine: machine("desk", 8, { now: () => began }),
  });
  const ofDesk = await readFile(mark, "utf8");
  await unlockDesk();
  const own = await path();
  const clock = { now: 1000 };
  const unlock = await lockFolder(own, { machine: machine("laptop", 7, { now: () => clock.now }) });
  await writeFile(mark, text ?? ofDesk);
  const look = async () => await findFolderLease(join(own, "a.wal"))?.look();
  return { folder, mark, clock, look, unlock };
}

test("an older mark that git restores, or an emptied one, does not take the folder", async (t) => {
  for (const text of [undefined, ""]) {
    const { mark, clock, look } = await withMarkOfDesk(t, 999, text);
    clock.now += 5999;
    await look();
    assert.equal(JSON.parse(await readFile(mark, "utf8")).host, "laptop");
    t.mock.timers.reset();
  }
});

test("an older mark that is restored just before the stop keeps nobody out", async (t) => {
  const { folder, unlock } = await withMarkOfDesk(t, 999);
  await unlock();
  assert.deepEqual(await readdir(folder), []);
});

test("a newer mark takes the folder, and after a sleep so does one that seems older", async (t) => {
  for (const [began, slept] of [
    [1001, 0],
    [999, 6000],
  ] as const) {
    const { clock, look } = await withMarkOfDesk(t, began);
    clock.now += slept;
    await assert.rejects(look(), { loss: { kind: "taken", host: "desk" } });
    t.mock.timers.reset();
  }
});

/** A folder whose holder stops when it is asked, and then saves its run until `saved` resolves. */
async function heldFolder(t: TestContext, saved: Promise<unknown> = Promise.resolve()) {
  const shared = await sharedFolder(t);
  const stops: string[] = [];
  const take = async (name: string, more: LockOptions = {}): Promise<Unlock> => {
    const unlock: Unlock = await lockFolder(await shared.path(), {
      machine: machine("desk", name.charCodeAt(0)),
      askedToStop: async () => {
        await unlock();
        stops.push(name);
        await saved;
      },
      ...more,
    });
    return unlock;
  };
  const requests = async () =>
    (await readdir(shared.folder)).filter((name) => name.startsWith(".stop"));
  /** Lets every holder look at the folder, until the condition holds. */
  const lookUntil = (what: string, holds: () => Promise<boolean> | boolean) =>
    until(what, async () => {
      if (await holds()) return true;
      t.mock.timers.tick(2000);
      return undefined;
    });
  const asked = () => until("a request", async () => (await requests())[0]);
  await take("holder");
  return { ...shared, take, stops, requests, lookUntil, asked };
}

test("a holder that is asked stops once, and keeps the folder until it has saved its run", async (t) => {
  const saving = new EventEmitter();
  const { folder, take, stops, lookUntil } = await heldFolder(t, once(saving, "end"));
  await assert.rejects(take("polite"), { holder: "canBeAsked" });
  const taking = take("asker", { stopsHolder: true });
  await lookUntil("the stop", () => stops.length > 0);
  await assert.rejects(take("polite"), { processId: "holder".charCodeAt(0) });
  saving.emit("end");
  await (
    await taking
  )();
  assert.deepEqual(stops, ["holder"]);
  assert.deepEqual(await readdir(folder), []);
});

test("of two that ask at once, one gets the folder, and the other does not stop that one", async (t) => {
  const saving = new EventEmitter();
  const { take, stops, requests, lookUntil } = await heldFolder(t, once(saving, "end"));
  const waiting = new Set<string>();
  const taking = ["a", "b"].map((name) => {
    const lookFor = async (id: number): Promise<FoundProcess> => {
      if (id === "holder".charCodeAt(0)) waiting.add(name);
      return alive();
    };
    return take(name, {
      stopsHolder: true,
      machine: machine("desk", name.charCodeAt(0), { lookFor }),
    });
  });
  await lookUntil("both to ask", () => waiting.size === 2 && stops.length > 0);
  saving.emit("end");
  const ends = (await Promise.allSettled(taking)).map((each) =>
    each.status === "fulfilled" ? "taken" : String(each.reason.holder),
  );
  assert.deepEqual(ends.toSorted(), ["canBeAsked", "taken"]);
  assert.deepEqual([stops, await requests()], [["holder"], []]);
});

test("a holder that does not answer keeps its folder, and the request is taken back, as after a cancel", async (t) => {
  const { take, mark, requests, asked } = await heldFolder(t);
  const before = await readFile(mark, "utf8");
  await assert.rejects(take("asker", { stopsHolder: true, stopMillis: 200 }), {
    holder: "didNotStop",
  });
  assert.deepEqual(await requests(), []);

  const cancel = new AbortController();
  const cancelled = take("asker", { stopsHolder: true, signal: cancel.signal });
  await asked();
  cancel.abort();
  await assert.rejects(cancelled, { name: "AbortError" });
  assert.deepEqual(await requests(), []);
  assert.equal(await readFile(mark, "utf8"), before);
});

test("if the holder is killed while it is asked, the folder is taken at once", async (t) => {
  const { take, asked } = await heldFolder(t);
  let found = alive();
  const taking = take("asker", {
    stopsHolder: true,
    machine: machine("desk", 8, { lookFor: async () => found }),
  });
  await asked();
  found = { kind: "gone" };
  await taking;
});

test("an old request stops nobody, and neither does one to an earlier holder", async (t) => {
  const { folder, mark, stops, requests, lookUntil } = await heldFolder(t);
  const old = join(folder, `.stop.${JSON.parse(await readFile(mark, "utf8")).id}.raft-lab`);
  await writeFile(join(folder, `.stop.${"0".repeat(16)}.raft-lab`), "");
  const then = new Date(Date.now() - 60_000);
  // The second request is removed by a later look, so the first one has been handled by then.
  for (const count of [1, 2]) {
    await writeFile(`${old}.new`, "");
    await utimes(`${old}.new`, then, then);
    await fs.rename(`${old}.new`, old);
    await lookUntil(`request ${count} to be removed`, async () => (await requests()).length === 1);
  }
  assert.deepEqual(stops, []);
});

test("a holder of version 0.3.0 is not asked, and keeps its folder", async (t) => {
  const { take, mark } = await heldFolder(t);
  const released = JSON.parse(await readFile(mark, "utf8"));
  await writeFile(mark, JSON.stringify({ ...released, stopsIfAsked: undefined }));
  await assert.rejects(take("asker", { stopsHolder: true }), { holder: "cannotBeAsked" });
});

test("a folder is taken where there are no hard links", async (t) => {
  const folder = await folderFor(t);
  t.mock.method(fs, "link", () =>
    Promise.reject(Object.assign(new Error("EPERM: operation not permitted"), { code: "EPERM" })),
  );
  syncBuiltinESMExports();
  t.after(syncBuiltinESMExports);
  const unlock = await lockFolder(folder);
  assert.equal(await holderOf(folder), process.pid);
  await unlock();
});

test("a process that has ended is gone, even before its parent asks how", () => {
  const rest = "1 1 1 0 -1 4194560 1 0 0 0 0 0 0 0 20 0 1 0 4711 0";
  assert.deepEqual(parseProcStat(`7 (a) (b) S ${rest}`), { kind: "alive", start: "4711" });
  assert.deepEqual(parseProcStat(`7 (node) Z ${rest}`), { kind: "gone" });
});

test("a mark does not name this computer, which still knows the mark of an older release as its own", async () => {
  const here = await thisMachine();
  assert.match(here.host, /^#[\da-f]{8}$/);
  assert(isSameMachine({ host: hostname(), boot: here.boot }, here));
  assert(!isSameMachine({ host: `${hostname()}-2`, boot: here.boot }, here));
});
