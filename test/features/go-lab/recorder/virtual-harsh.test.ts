/** Four bugs that the tests of the lab do not notice. A variable chooses the bug, so all share one build. */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import {
  BuildCache,
  findGo,
  recordTests,
  type RecordOptions,
} from "../../../../src/features/go-lab/index.ts";
import { changedLab, raftFileChanges } from "./changed-lab.ts";

const changes = raftFileChanges([
  [
    "if rf.currentTerm != args.Term || rf.role != leader {",
    'if rf.currentTerm != args.Term && broken != "old reply" || rf.role != leader {',
  ],
  // This comparison would drop most old refusals, too.
  ["else if rf.nextIndex[i] == prev+1", '$& || broken == "old reply"'],
  [
    "if rf.currentTerm != args.Term || rf.role != candidate {",
    'if rf.currentTerm != args.Term && broken != "old vote" || rf.role != candidate {',
  ],
  [
    "reply := AppendEntriesReply{}",
    'if broken == "late term" {\nrf.mu.Lock()\nargs.Term = rf.currentTerm\nrf.mu.Unlock()\n}\n$&',
  ],
]);

/** For each bug: the words of its diagnosis. Without the lines that ran, these rules name no location. */
const bugs: Readonly<Record<string, RegExp>> = {
  "old reply": /acts on a late reply/,
  "old vote": /Perhaps it counts \d late votes? of an earlier term/,
  "leader-commits-own-term": /must first commit an entry of its own term/,
  "late term": /under the same lock with which it reads its term/,
};

/** A change of the patch changes each run, so the tests search for their seeds. */
const maxSeeds = 200;

const builds = new BuildCache();
let [go, root] = ["", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab(changes, ["harsh_test.go"]);
});

after(async () => {
  await builds.close();
  await rm(root, { recursive: true, force: true });
});

async function ran(bug: string, number: number, more: Partial<RecordOptions["seed"]> = {}) {
  const seed = { number, faults: "harsh", test: "TestChangingLeaders2C", ...more } as const;
  const environment = { RAFT_BREAK: bug, RAFTLAB_INSIGHT: "" };
  let [schedule, output] = ["", ""];
  const onOutput = (text: string) => void (output += text);
  const onSchedule = (text: string) => void (schedule = text);
  const options = { folder: join(root, "raft"), run: ".", go, seed, environment, onSchedule };
  return { ...(await recordTests({ ...options, onOutput }, builds)), schedule, output };
}

for (const [bug, words] of Object.entries(bugs)) {
  test(`under harsh faults, the bug "${bug}" is named`, async (t) => {
    for (let number = 1; number <= maxSeeds; number++) {
      const cause = (await ran(bug, number)).diagnoses[0]?.cause;
      if (cause === undefined) continue;
      t.diagnostic(`seed ${number}`);
      assert.match(cause?.text ?? "", words);
      assert.deepEqual(cause?.places, []);
      return;
    }
    assert.fail(`not found with ${maxSeeds} seeds`);
  });
}

test("under harsh faults, the right Raft has no finding", async () => {
  for (let number = 1; number <= 8; number++) {
    const { exitCode, findings, missing } = await ran("", number);
    assert.deepEqual([exitCode, findings, missing], [0, [], []], `seed ${number}`);
  }
});

test("every call returns, none is repeated, and no reply that was held reaches a crashed node", async () => {
  for (let number = 1, held = 0; held < 3; number++) {
    assert(number <= maxSeeds, "no call has waited at the crash");
    const { output } = await ran("", number, { test: "TestCrashedCaller2C" });
    assert.match(output, /waited; 0 never returned, 0 were answered, 0 were repeated/);
    if (!output.startsWith("0 waited")) held++;
  }
});

test("a harsh seed gives the same run again, and another one than with the tester's own faults", async () => {
  const { schedule } = await ran("", 1);
  assert.equal((await ran("", 1)).schedule, schedule);
  assert.notEqual((await ran("", 1, { faults: "own" })).schedule, schedule);
});
