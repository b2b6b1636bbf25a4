/**
 * Tests the recorder with a small Raft of our own in place of a student's. It can break one rule on
 * demand. These tests need Go, so `npm test` leaves them out; `npm run test:all` runs them.
 */
import assert from "node:assert/strict";
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import {
  findGo,
  findLab,
  recordTests,
  type RecordedTests,
} from "../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { repeatedTestOptions } from "../../../support/case-count.ts";
import { reportSecondTry } from "../../../support/second-try.ts";

const lab = join(import.meta.dirname, "lab", "raft");

/** For each rule that our Raft can break: the test of the lab that shows it. */
const broken: Readonly<Record<string, string>> = {
  "one-vote-per-term": "TestManyElections2A",
  "vote-is-saved": "TestManyElections2A",
  "vote-for-up-to-date-log": "TestBehind2B",
  "old-terms-are-refused": "(TestRejoin2B|TestManyElections2A)",
  "term-survives-crash": "TestRestart2C",
  "leader-has-majority": "TestManyElections2A",
  "conflict-is-removed": "TestRejoin2B",
  "late-request-keeps-log": "TestManyCommands2C",
  "entries-are-saved": "TestBasicAgree2B",
  "majority-holds-committed": "TestBasicAgree2B",
  "leader-commits-own-term": "TestOldEntry2C",
  "refusal-has-reason": "TestManyElections2A",
};

/** virtual-search.test.ts finds all these bugs, too. */
const alwaysInRealTime = new Set(["entries-are-saved", "conflict-is-removed"]);

/** Most bugs do not show in every run. So we repeat the test, as a student would. */
const maxTries = 10;

let go = "";

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  go = found.path;
});

function record(run: string, rule: string, events: TraceEvent[] = []): Promise<RecordedTests> {
  const environment = { RAFT_BREAK: rule };
  return recordTests({ folder: lab, run, go, environment, onEvent: (event) => events.push(event) });
}

test("the stand-in is recognized as a lab whose nodes share one process", async () => {
  const found = await findLab(lab);
  assert.equal(found?.module, "standin");
  assert.equal(found.shape, "oneProcess");
  assert.equal(await findLab(import.meta.dirname), undefined);
});

test("a Raft that keeps every rule has no findings, and its folder does not change", async () => {
  const filesBefore = await filesOf(lab);
  const events: TraceEvent[] = [];
  const recorded = await record(".", "", events);
  assert.equal(recorded.exitCode, 0);
  assert.deepEqual(recorded.findings, []);
  assert.deepEqual(recorded.missing, []);
  assert(recorded.tests.length >= 9);
  for (const { name, outcome } of recorded.tests) assert.equal(outcome, "passed", name);
  assert.deepEqual(await filesOf(lab), filesBefore);
  assertInOrder(events);
});

test("when a recording reaches its size limit, the result says so and the tests go on", async () => {
  const options = { folder: lab, run: "TestLongLog2C", go, largestRecording: 100_000 };
  const recorded = await recordTests(options);
  assert.equal(recorded.exitCode, 0);
  assert.match(recorded.missing.join(), /reached its size limit/);
});

test("cancelling ends a reading that lags behind, and keeps what was read", async () => {
  const stopping = new AbortController();
  const { missing, tests } = await recordTests({
    folder: lab,
    run: "TestBasicAgree2B",
    go,
    signal: stopping.signal,
    onOutput: () => stopping.abort(),
    rest: () => setTimeout(200),
  });
  assert.match(missing.join(), /stopped before Raft Lab had read the whole recording/);
  assert.deepEqual(
    tests.map(({ outcome }) => outcome),
    ["unfinished"],
  );
});

test("a lab that cannot be built with the recorder runs without it", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-changed-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  await cp(join(lab, ".."), folder, { recursive: true });
  const network = join(folder, "labrpc", "labrpc.go");
  const text = await readFile(network, "utf8");
  await writeFile(
    network,
    text.replace("args    []byte", "text    []byte").replace("req.args", "req.text"),
  );
  let output = "";
  const onOutput = (printed: string) => void (output += printed);
  const options = { folder: join(folder, "raft"), run: "TestBasicAgree2B", go, onOutput };
  const recorded = await recordTests(options);
  assert.equal(recorded.exitCode, 0);
  assert.match(output, /^PASS\nok/);
  assert.match(recorded.missing.join(), /cannot be built with the recorder in it \(.*req\.args/);

  // Go's message about an error in the student's own code is shown unchanged, and only once.
  await writeFile(join(folder, "raft", "more.go"), "package raft\n\nvar wrong int = true\n");
  output = "";
  const failed = await recordTests(options);
  assert.notEqual(failed.exitCode, 0);
  assert.deepEqual(failed.missing, []);
  assert.equal(output.split("more.go:3").length, 2);
});

for (const [rule, run] of Object.entries(broken)) {
  test(
    `the recorder notices a Raft that breaks ${rule}`,
    repeatedTestOptions(!alwaysInRealTime.has(rule)),
    async () => {
      for (let tries = 1; ; tries++) {
        const { findings } = await record(`^${run}$`, rule);
        const found = findings.find(({ code }) => code === rule);
        if (found !== undefined) {
          assert.match(found.text, /node/);
          assert.equal(typeof found.method, "string");
          return;
        }
        assert(tries < maxTries, `not found in ${tries} runs`);
        reportSecondTry(`a run in real time did not show the bug ${rule}`);
      }
    },
  );
}

/** Checks that time never goes back, and that each message was sent before it arrives. */
function assertInOrder(events: readonly TraceEvent[]): void {
  const sent = new Set<number>();
  for (const [at, event] of events.entries()) {
    assert.equal(event.seq, at);
    assert(event.time >= (events[at - 1]?.time ?? 0));
    if (event.kind === "sent") sent.add(event.id);
    if (event.kind === "received")
      assert(sent.delete(event.id), `message ${event.id} was not sent`);
  }
  assert(events.some(({ kind }) => kind === "received"));
}

async function filesOf(folder: string): Promise<readonly (readonly [string, string])[]> {
  const names = (await readdir(folder)).toSorted();
  const texts = await Promise.all(names.map((name) => readFile(join(folder, name), "utf8")));
  return names.map((name, at) => [name, texts[at] ?? ""]);
}
