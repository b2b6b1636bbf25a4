/** The stand-in lab in virtual time, laid out like the editions that differ most from today's. */
import assert from "node:assert/strict";
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { BuildCache, findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { changedLab } from "./changed-lab.ts";
import { serversLab } from "./servers-lab.ts";

const builds = new BuildCache();
let [go, servers] = ["", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  servers = await serversLab();
});

after(async () => {
  await builds.close();
  await rm(servers, { recursive: true, force: true });
});

/** Without a number, the test runs in real time. */
async function record(folder: string, name: string, number: number | undefined, bug = "") {
  const events: TraceEvent[] = [];
  let schedule = "";
  const recorded = await recordTests(
    {
      folder,
      go,
      run: `^${name}$`,
      ...(number !== undefined && { seed: { number, faults: "own", test: name } }),
      environment: { RAFT_BREAK: bug },
      onEvent: (event) => void events.push(event),
      onSchedule: (text) => void (schedule = text),
    },
    builds,
  );
  return { ...recorded, events, schedule };
}

test("a seed gives one run, with a module, in GOPATH and with relative imports", async (t) => {
  const schedules: string[] = [];
  for (const prefix of ["standin/", "", "../"]) {
    const root = await changedLab([], []);
    t.after(() => rm(root, { recursive: true, force: true }));
    await mkdir(join(root, "src"));
    for (const name of ["labgob", "labrpc", "raft"]) {
      await rename(join(root, name), join(root, "src", name));
      for (const file of await readdir(join(root, "src", name))) {
        const path = join(root, "src", name, file);
        await writeFile(path, (await readFile(path, "utf8")).replaceAll('"standin/', `"${prefix}`));
      }
    }
    await rm(join(root, "go.mod"));
    const { exitCode, schedule } = await record(join(root, "src", "raft"), "TestRestart2C", 7);
    assert.equal(exitCode, 0);
    schedules.push(schedule);
  }
  // The schedule would be another one if the scheduler did not recognise the lab's code.
  assert.notEqual(schedules[0], "");
  assert.equal(new Set(schedules).size, 1);
});

test("the servers of 2026 are recorded as in real time, and a seed gives one run", async () => {
  const run = (number?: number) => record(join(servers, "raft1"), "TestRestart2C", number);
  const [real, first, again, other] = [await run(), await run(1), await run(1), await run(2)];
  for (const { exitCode, tests, findings, missing, events } of [real, first]) {
    assert.deepEqual([exitCode, tests.length, findings, missing], [0, 1, [], []]);
    const kinds = new Set<string>(events.map(({ kind }) => kind));
    for (const kind of ["received", "linkCut", "saved", "applied"]) assert(kinds.has(kind), kind);
  }
  const lives = ({ events }: typeof real) =>
    events.flatMap(({ kind }) => (kind === "appeared" || kind === "crashed" ? [kind] : []));
  assert(lives(real).includes("appeared"));
  assert.deepEqual(lives(first), lives(real));
  const requests = first.events.flatMap((event) => {
    return event.kind === "sent" && !event.message.kind.endsWith("Reply") ? [event.step] : [];
  });
  assert(!requests.includes(undefined) && new Set(requests).size === requests.length);
  assert.deepEqual(again.events, first.events);
  assert.notDeepEqual(other.events, first.events);
});

test("a killed server of 2026 does not run on, and does not answer", async () => {
  const { exitCode, tests } = await record(join(servers, "raft1"), "TestKill", 1);
  assert.deepEqual([exitCode, tests.length], [0, 1]);
});

test("a server of 2026 learns that it takes snapshots, and its deadlock is named", async () => {
  const lab = join(servers, "raft1");
  const { diagnoses } = await record(lab, "TestSnapshot2D", 1, "applies-under-the-lock");
  assert.match(JSON.stringify(diagnoses), /no-deadlock/);
});
