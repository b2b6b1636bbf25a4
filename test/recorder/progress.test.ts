/** Plants bugs with snapshots, with Start and with progress in a copy of our Raft, and reads the diagnosis. */
import assert from "node:assert/strict";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Cause } from "../../src/rules/index.ts";
import { findGo, recordTests } from "../../src/sources/go-tests/index.ts";

/** For each file of the lab: a piece of its code, and what replaces it. `$&` stands for the piece itself. */
const changes: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  "labrpc/labrpc.go": [["rand.Intn(30)", "3000"]],
  "raft/config.go": [
    ["4 * time.Second", "1800 * time.Millisecond"],
    ["if !m.CommandValid {", 'c.checkOrder(i, m)\nif !m.CommandValid || c.wrong != "" {'],
  ],
  "raft/raft.go": [
    ["const heartbeat", "var timeouts [3]time.Duration\nvar resumeAfter int\n$&"],
    ["5*heartbeat + time.Duration(rand.Intn(80))", "timeouts[rf.me] + time.Duration(rand.Intn(9))"],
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
    ["if index <= rf.start", '$& || broken == "NeverTrims"'],
    ["go rf.sendSnapshot(i, args)", 'if broken != "NeverSendsSnapshot" {\n$&\n}'],
    [
      "return rf.last(), rf.currentTerm, true",
      'if broken == "StartReturnsNext" {\nreturn rf.last() + 1, rf.currentTerm, true\n}\n$&',
    ],
    ["args := AppendEntriesArgs{", 'if broken == "NeverSendsEntries" {\nentries = nil\n}\n$&'],
    [
      "rf.commit(min(args.LeaderCommit, prev+len(entries)))",
      'if broken != "FollowerNeverCommits" {\n$&\n}',
    ],
    [
      "if votes > len(rf.peers)/2",
      '$& && (broken != "WaitsForAllVotes" || votes == len(rf.peers))',
    ],
    [
      "if count > len(rf.peers)/2",
      '$& && (broken != "WaitsForAllCopies" || count == len(rf.peers))',
    ],
    ["lastTerm := rf.termAt(rf.last())", 'if broken == "RefusalResetsTimer" {\nrf.wait()\n}\n$&'],
    [
      "} else if rf.nextIndex[i] == prev+1 {",
      '} else if broken == "GoesBackByOne" {\nrf.nextIndex[i] = prev\n$&',
    ],
    [
      "\t\tif rf.role == leader {\n\t\t\trf.sendAll()",
      'if rf.role == leader && broken == "SendsNoHeartbeats" {\nrf.wait()\n} else $&',
    ],
    [
      "rf.role = follower\n\trf.wait()",
      'rf.role = follower\nif broken != "IgnoresHeartbeats" {\nrf.wait()\n}',
    ],
  ],
};

type Bugs = Readonly<Record<string, readonly [code: string, text: RegExp]>>;

/** The tests of progress_test.go with their causes. Each waits until it fails, so three groups run at once. */
const groups: readonly Bugs[] = [
  {
    AppliesOwnSnapshot: [
      "snapshot-matches-index",
      /^node 2 .* its own snapshot, which ends with entry 10:/,
    ],
    SaveErasesSnapshot: [
      "save-keeps-snapshot",
      /^node 2 .* erases its saved snapshot up to entry 10:/,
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
      /up to entry 20, but its saved log still begins with entry 1:/,
    ],
    NeverSendsSnapshot: ["snapshot-reaches-follower", /no InstallSnapshot is sent to node 2$/],
  },
  {
    StartReturnsNext: [
      "start-returns-index",
      /returns index 2 .* stores and applies it as entry 1$/,
    ],
    NeverSendsEntries: ["started-entry-is-sent", /^Start on node 0 accepts 101 as entry 1,/],
    FollowerNeverCommits: [
      "committed-is-applied",
      /^node 1 holds entry \d, and accepts AppendEntries/,
    ],
    WaitsForAllCopies: [
      "majority-commits",
      /^a majority has answered, but the leader waits for node 2:/,
    ],
    GoesBackByOne: [
      "next-index-finds-match",
      /PrevLogIndex went from \d+ to \d+, and must reach \d\./,
    ],
  },
  {
    NeverTimesOut: ["timeout-starts-election", /no node starts an election/],
    WaitsForAllVotes: ["majority-makes-leader", /the candidate still waits for node 2,/],
    RefusalResetsTimer: ["refusal-keeps-timer", /^only node 1 can win,/],
    SendsNoHeartbeats: ["leader-sends-heartbeats", /must repeat its heartbeat/],
    IgnoresHeartbeats: ["heartbeat-resets-timer", /must reset the election timer$/],
  },
];

/** A busy machine may make a test fail before it comes to its bug. */
const mostTries = 4;

let [root, go] = ["", ""];
const causes = new Map<string, Cause | null>();

function record(names: readonly string[]) {
  return recordTests({ folder: join(root, "raft"), run: `^Test(${names.join("|")})$`, go });
}

async function diagnose(bugs: Bugs): Promise<void> {
  let left = Object.keys(bugs);
  for (let tries = 0; tries < mostTries && left.length > 0; tries++) {
    const { diagnoses } = await record(left);
    for (const each of diagnoses) causes.set(each.test.slice("Test".length), each.cause);
    left = left.filter((name) => bugs[name]?.[1].test(causes.get(name)?.text ?? "") !== true);
  }
}

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  [root, go] = [await mkdtemp(join(tmpdir(), "raft-lab-progress-")), found.path];
  await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
  await cp(join(import.meta.dirname, "progress_test.go"), join(root, "raft", "progress_test.go"));
  for (const [file, pieces] of Object.entries(changes)) {
    let text = await readFile(join(root, file), "utf8");
    for (const [piece, changed] of pieces) {
      assert(text.includes(piece), `${file} has no ${piece}`);
      text = text.replace(piece, changed);
    }
    await writeFile(join(root, file), text);
  }
  await Promise.all(groups.map((bugs) => diagnose(bugs)));
});

after(() => rm(root, { recursive: true, force: true }));

for (const [bug, [code, text]] of groups.flatMap((bugs) => Object.entries(bugs))) {
  test(`the bug ${bug} is the cause of the failed test, under the rule ${code}`, () => {
    const cause = causes.get(bug);
    assert.match(cause?.text ?? "", text);
    assert.equal(cause?.check, code);
    assert.equal(cause.places[0]?.file, "raft.go");
  });
}

test("a node may restart from a snapshot, fall behind one and get an old one, without a finding", async () => {
  const { exitCode, findings } = await record(["NoBug"]);
  assert.deepEqual(findings, []);
  assert.equal(exitCode, 0);
});
