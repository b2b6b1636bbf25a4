/** Plants bugs with snapshots and with Start in a copy of our Raft, and reads the diagnosis. */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { findGo, recordTests, type RecordedTests } from "../../../../src/features/go-lab/index.ts";
import { changedLab, raftFileChanges, scriptedTestChanges, type Change } from "./changed-lab.ts";

const changes: readonly Change[] = [
  ...scriptedTestChanges,
  [
    "raft/config.go",
    "if !m.CommandValid {",
    'c.checkOrder(i, m)\nif !m.CommandValid || c.wrong != "" {',
  ],
  ...raftFileChanges([
    ["const heartbeat", "var resumeAfter int\n$&"],
    ["rf.snapshot = args.Data", 'if broken != "AppliesOwnSnapshot" {\n$&\n}'],
    [
      "rf.persister.Save(text.Bytes(), rf.snapshot)",
      '$&\nif broken == "SaveErasesSnapshot" && len(rf.log) > 2 {\nrf.persister.Save(text.Bytes(), nil)\n}',
    ],
    [
      "if args.LastIncludedIndex <= rf.commitIndex {",
      '$&\nif broken == "InstallsOldSnapshot" && rf.lastApplied > rf.start+2 {\nresumeAfter, rf.lastApplied = rf.lastApplied, 0\nrf.applied.Signal()\n}',
    ],
    ["\trf.lastApplied = rf.start\n", "rf.lastApplied = max(rf.start, resumeAfter)\n"],
    [
      "rf.lastApplied = rf.start, rf.start",
      '$&\nif broken == "RestartsAtZero" {\nrf.lastApplied = 0\n}',
    ],
    ["if rf.lastApplied < rf.start", '$& && broken != "RestartsAtZero"'],
    ["rf.log[rf.lastApplied-rf.start]", "rf.log[max(0, rf.lastApplied-rf.start)]"],
    ["e.Encode(rf.start)", 'if broken != "SnapshotIndexIsNotSaved" {\n$&\n}'],
    [
      "rf.last() && rf.termAt(index) == term",
      'rf.last() && (rf.termAt(index) == term || broken == "KeepsConflictingTail")',
    ],
    ["if index <= rf.start", '$& || broken == "NeverTrims"'],
    [
      "return rf.last(), rf.currentTerm, true",
      'if broken == "StartReturnsNext" {\nreturn rf.last() + 1, rf.currentTerm, true\n}\n$&',
    ],
  ]),
];

/** The tests of snapshots_test.go with their causes, and the function if one is named. */
const bugs: Readonly<Record<string, readonly [code: string, text: RegExp, owner?: string]>> = {
  AppliesOwnSnapshot: [
    "snapshot-matches-index",
    /^node 2 .* its own snapshot, which ends with entry 10\./,
  ],
  SaveErasesSnapshot: [
    "save-keeps-snapshot",
    /^node 2 .* erases its saved snapshot up to entry 10;/,
  ],
  InstallsOldSnapshot: [
    "snapshot-is-newer",
    /^node 2 applies the snapshot up to entry 20 .* must ignore/,
  ],
  RestartsAtZero: [
    "applied-in-order",
    /^node 2 restarts from a snapshot up to entry 10, but applies entry 1 /,
  ],
  NeverTrims: [
    "snapshot-trims-log",
    /up to entry 20, but its saved log still begins with entry 1\./,
  ],
  StartReturnsNext: [
    "start-returns-index",
    /returns index 2 .* stores and applies it as entry 1$/,
    "Start",
  ],
  SnapshotIndexIsNotSaved: ["log-survives-restart", /has lost its snapshot's index 10/],
  KeepsConflictingTail: [
    "conflict-is-removed",
    /keeps entry 12 of the older term 1 behind it/,
    "InstallSnapshot",
  ],
};

/** No rule explains these failures. The first is the tester's own mistake. */
const unexplained = ["LastRequestArrives", "LeaderTimesOut"];

let [root, go] = ["", ""];
let recorded: RecordedTests;

function record(names: readonly string[]) {
  return recordTests({ folder: join(root, "raft"), run: `^Test(${names.join("|")})$`, go });
}

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab(changes, ["script_test.go", "snapshots_test.go"]);
  recorded = await record([...Object.keys(bugs), ...unexplained]);
});

after(() => rm(root, { recursive: true, force: true }));

for (const [bug, [code, text, owner]] of Object.entries(bugs)) {
  test(`the bug ${bug} is the cause of the failed test, under the rule ${code}`, () => {
    const cause = recorded.diagnoses.find((each) => each.test === `Test${bug}`)?.cause;
    assert.match(cause?.text ?? "", text);
    assert.equal(cause?.check, code);
    assert.equal(cause.places[0]?.function, owner);
  });
}

for (const name of unexplained) {
  test(`the diagnosis of ${name} says that the cause is not known, and blames no line`, () => {
    const diagnosis = recorded.diagnoses.find((each) => each.test === `Test${name}`);
    assert.deepEqual([diagnosis?.cause, diagnosis?.earlier], [null, undefined]);
  });
}

test("the last request of a crashed leader is recorded, so no handler has run without a request", () => {
  assert.doesNotMatch(JSON.stringify(recorded.coverage.unjudged), /handlers have run/);
});

test("a vote between two logs that have both lost their snapshot's index is not blamed", () => {
  assert(recorded.findings.every(({ rule }) => rule !== "vote-for-up-to-date-log"));
});

test("a node may restart from a snapshot, fall behind one and get an old one, without a finding", async () => {
  const { exitCode, findings } = await record(["NoBug"]);
  assert.deepEqual(findings, []);
  assert.equal(exitCode, 0);
});
