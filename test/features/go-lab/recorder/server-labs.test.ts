/** A sharded service with a tester like that of 2026: two kinds of servers, each in a process of its own. */
import assert from "node:assert/strict";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test, type TestContext } from "node:test";
import { Run } from "../../../../src/run/index.ts";
import {
  BuildCache,
  findDelve,
  findGo,
  locationOfMoment,
  recordTests,
  virtualSource,
  type DebugLaunch,
  type DebugLocation,
} from "../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { DebugDriver, recordedSeed } from "../support/debug-driver.ts";
import { serversLab } from "./servers-lab.ts";

const builds = new BuildCache();
const seed = { number: 1, faults: "own", test: "TestGroups5A" } as const;
let root = "";
let launch: Omit<DebugLaunch, "location">;
let plain: Awaited<ReturnType<typeof recordedSeed>>;

before(async () => {
  const go = (await findGo()) ?? assert.fail("there is no Go on this machine");
  const delve = await findDelve(go);
  if (delve.kind !== "found") assert.fail(delve.text);
  root = await serversLab();
  await writeFile(join(root, "main", "later1d.go"), "package main\n\nfunc main() { unfinished }\n");
  // The other tests of virtual time have the tester that we know. This one has a transport with one more method.
  const transport = join(root, "tester1", "demux", "transport.go");
  const text = (await readFile(transport, "utf8")).replace("TransportI interface {", "$&\nFlush()");
  await writeFile(transport, `${text}\nfunc (w wire) Flush() {}\n`);
  launch = { folder: join(root, "shardkv1"), go: go.path, delve: delve.path, seed };
  plain = await recordedSeed(launch, builds);
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

const eventsOf = ({ history }: typeof plain) => history.events(0, history.count);

test("a seed gives one run, and the rules check each group", async () => {
  assert.deepEqual([plain.exitCode, plain.findings], [0, []]);
  assert.match(plain.missing.join(), /These groups were checked: 1, 2\./);
  assert.deepEqual(eventsOf(await recordedSeed(launch, builds)), eventsOf(plain));
});

test("each server has its own flags", async () => {
  const flags = { ...launch, seed: { ...seed, test: "TestFlags5A" } };
  const { exitCode, output } = await recordedSeed(flags, builds);
  assert.equal(exitCode, 0, output);
});

test("in real time the plain test runs with fresh servers, and the result says so", async () => {
  const { exitCode, isPlain, missing } = await recordTests({
    folder: launch.folder,
    go: launch.go,
    run: "Flags",
  });
  assert.deepEqual([exitCode, isPlain], [0, true]);
  assert.match(missing.join(), /^Nothing is recorded: .* only in virtual time /);
});

test("a test that measures memory is left to real time, after the others", async () => {
  const { folder, go } = launch;
  for (const run of ["Memory", "Memory|Flags"]) {
    const source = virtualSource(
      { folder, go, run, aim: { kind: "once" }, onMessage() {} },
      builds,
    );
    const result = await new Run(source).start(new AbortController().signal);
    assert(result.kind === "realTime");
    assert.equal(result.run, "^(TestMemory5B)$");
    const texts = result.virtual.notices.map(({ text }) => text);
    const [speed, variables, memory] = [texts[0], texts[1], texts.at(-1)];
    assert.match(speed ?? "", /a type in tester1\/demux .* has changed\. Everything still works/);
    assert.match(variables ?? "", /variables starts \(group\/server\.go:12, [^(]*pulse \([^(]*$/);
    assert.match(memory ?? "", /^TestMemory5B measures the memory/);
  }
});

function locationOf(event: TraceEvent | undefined): DebugLocation | undefined {
  return locationOfMoment(plain.history, (event ?? assert.fail("no such event")).seq + 1);
}

async function session(t: TestContext, location: DebugLocation | undefined) {
  const driver = new DebugDriver({ ...launch, location: location ?? assert.fail("no place") });
  t.after(() => driver.close());
  await driver.launch();
  return driver;
}

test("the debugger stops in the handler of a client's call, in the service's goroutines and in the clerk", async (t) => {
  // Three clerks call each server. This is the second call to the first one.
  const arrival = eventsOf(plain).filter((event) => event.kind === "requested")[1];
  const driver = await session(t, locationOf(arrival));
  assert.deepEqual([driver.stop.thread, driver.stop.difference], ["node 0 · Put", null]);
  const fields = `Key: ${JSON.parse(await driver.value("args.Key"))}`;
  assert.match(
    arrival?.requests[0]?.command ?? "",
    new RegExp(`^{"Put":"${fields}","clerk":\\d,"try":1}$`),
  );
  assert.equal(
    (await driver.move("stepBack"))?.frames[0]?.source.path,
    join(launch.folder, "client.go"),
  );

  await driver.setBreakpoints(join(launch.folder, "group", "server.go"), [{ line: 32 }]);
  let stop = await driver.move("continue");
  assert.match(stop?.thread ?? "", /^node \d · start$/);
  while (stop?.node != null) stop = await driver.move("continue");
  assert.match(stop?.thread ?? "", /^group 2, node \d · start$/);
  await driver.setBreakpoints(join(launch.folder, "group", "server.go"), []);
  assert.equal(await driver.move("continue"), undefined);
  assert.equal(driver.schedule, plain.schedule);
});

test("a print of the clerk is a location for the debugger, and one of the tester is not", () => {
  const prints = eventsOf(plain).filter((event) => event.kind === "printed");
  assert.equal(locationOf(prints[0])?.kind, "step");
  assert.deepEqual(
    [prints.at(-1)?.text, locationOf(prints.at(-1))],
    ["the tester prints", undefined],
  );
});
