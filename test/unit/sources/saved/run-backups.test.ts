import assert from "node:assert/strict";
import { mkdtemp, rm, utimes } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { History } from "../../../../src/run/history/index.ts";
import { paperTiming } from "../../../../src/raft/index.ts";
import { listRunBackups, openRun, RunStorage } from "../../../../src/sources/saved/index.ts";
import { fairWeather, Simulator } from "../../../../src/sources/simulator/index.ts";
import { longTest } from "../../../support/long-test.ts";

// Tests that heartbeats do not push the user's work out of the files of a live run.

async function folderOf(context: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-earlier-"));
  context.after(() => rm(folder, { recursive: true }));
  return folder;
}

/** A cluster whose run is kept in the folder. It forgets its past after `keep` events. */
function labIn(folder: string, { keep = 512, limit = 10_000_000 } = {}) {
  const simulator = new Simulator({ seed: 5, size: 3, timing: paperTiming, weather: fairWeather });
  const history = new History({ keep });
  simulator.subscribe((event) => history.take(event));
  const path = join(folder, "last.rafttrace");
  const storage = new RunStorage({
    cluster: simulator,
    history,
    path,
    previousPath: join(folder, "previous.rafttrace"),
    about: { members: simulator.members, date: 0, run: { kind: "live" } },
    limit,
    failed: (error) => assert.fail(String(error)),
  });
  simulator.runUntil(1000);
  return {
    path,
    storage,
    history,
    async submit(name: string, millis = 100): Promise<void> {
      simulator.act(name, { kind: "submit", node: null, command: `{"${name}": 1}` });
      simulator.runUntil(simulator.now + millis);
      await storage.save();
    },
    rest(events = 1100): void {
      const end = history.count + events;
      simulator.runUntil(simulator.now + 3_600_000, () => history.count >= end);
    },
  };
}

/** The submissions that the run in this file shows. */
async function workIn(path: string): Promise<readonly string[]> {
  const opened = await openRun(path);
  assert(opened.kind === "run");
  assert.equal(opened.problem, null);
  const events = opened.history.events(0, Infinity);
  return events.flatMap((event) => (event.kind === "answered" ? [event.action] : []));
}

async function copiedWork(folder: string): Promise<readonly (readonly string[])[]> {
  return await Promise.all((await listRunBackups(folder)).map(({ path }) => workIn(path)));
}

longTest("work before a long rest can still be opened after more work", async (context) => {
  const folder = await folderOf(context);
  const lab = labIn(folder);
  await lab.submit("morning");
  lab.rest();
  await lab.submit("afternoon");
  await lab.storage.close();
  assert.deepEqual(await copiedWork(folder), [["morning"]]);
  assert.deepEqual(await workIn(lab.path), ["afternoon"]);
});

test("at rest, work is copied on request, once, and only if it is forgotten", async (context) => {
  const folder = await folderOf(context);
  const lab = labIn(folder);
  await lab.submit("morning");
  await lab.storage.saveForgotten();
  lab.rest();
  assert.deepEqual(await copiedWork(folder), []);
  await lab.storage.saveForgotten();
  assert.deepEqual(await copiedWork(folder), [["morning"]]);
  await lab.storage.close();
  assert.equal((await listRunBackups(folder)).length, 1);
});

longTest("slow work is copied before a full file drops it", async (context) => {
  const folder = await folderOf(context);
  const lab = labIn(folder, { keep: 100_000, limit: 150_000 });
  const names = Array.from({ length: 12 }, (_, at) => `x${at}`);
  for (const name of names) {
    await lab.submit(name);
    lab.rest(300);
  }
  await lab.storage.close();
  const last = await workIn(lab.path);
  assert(!last.includes("x0"), "the file never was full");
  assert.deepEqual(new Set([...last, ...(await copiedWork(folder)).flat()]), new Set(names));
});

longTest("the newest eight copies stay", async (context) => {
  const folder = await folderOf(context);
  const lab = labIn(folder);
  for (const name of "abcdefghij") {
    await lab.submit(name);
    lab.rest();
  }
  await lab.storage.close();
  assert.equal((await copiedWork(folder)).join(""), "jihgfedc");
});

longTest("a cluster under load makes no copies", async (context) => {
  const folder = await folderOf(context);
  const lab = labIn(folder);
  for (let at = 0; lab.history.start.seq < 1024; at++) await lab.submit(`x${at}`, 20);
  await lab.storage.close();
  assert.deepEqual(await listRunBackups(folder), []);
});

longTest("the copies of a run stay as long as its file", async (context) => {
  const folder = await folderOf(context);
  for (const [day, name] of ["first", "second", "third"].entries()) {
    const lab = labIn(folder);
    const date = new Date(2026, 0, day + 1);
    await lab.submit(name);
    await utimes(lab.path, date, date);
    lab.rest();
    await lab.storage.close();
    await utimes(lab.path, date, date);
  }
  assert.deepEqual(await copiedWork(folder), [["third"], ["second"]]);
});

test("if the file is deleted during a rest, later work is still kept", async (context) => {
  const lab = labIn(await folderOf(context));
  await lab.submit("morning");
  lab.rest();
  await rm(lab.path);
  await lab.submit("afternoon");
  await lab.storage.close();
  assert.deepEqual(await workIn(lab.path), ["afternoon"]);
});
