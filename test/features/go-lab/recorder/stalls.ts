/**
 * `npm run trial -- recorder:stalls` plants bugs in a copy of our Raft that keep it from making progress, and reads
 * the diagnosis. Their rules measure time, so these tests need a quiet machine and are in no stage.
 */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import { changedLab, raftFileChanges, type Change } from "./changed-lab.ts";

const changes: readonly Change[] = [
  ["labrpc/labrpc.go", "rand.Intn(30)", "3000"],
  ["raft/config.go", "4 * time.Second", "1800 * time.Millisecond"],
  ...raftFileChanges([
    ["const heartbeat", "var timeouts [3]time.Duration\n$&"],
    ["5*heartbeat + time.Duration(rand.Intn(80))", "timeouts[rf.me] + time.Duration(rand.Intn(9))"],
    ["go rf.sendSnapshot(i, args)", 'if broken != "NeverSendsSnapshot" {\n$&\n}'],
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
  ]),
];

/** The tests of stalls_test.go with their causes. */
const bugs: Readonly<Record<string, readonly [code: string, text: RegExp]>> = {
  NeverSendsSnapshot: ["snapshot-reaches-follower", /no InstallSnapshot is sent to node 2$/],
  NeverSendsEntries: ["started-entry-is-sent", /^Start on node 0 accepts 101 as entry 1,/],
  FollowerNeverCommits: [
    "committed-is-applied",
    /^node 1 holds entry \d, and accepts AppendEntries/,
  ],
  WaitsForAllCopies: [
    "majority-commits",
    /^nodes 0 and 1 hold entry .* waits for the reply of node 2/,
  ],
  GoesBackByOne: [
    "next-index-finds-match",
    /PrevLogIndex goes from \d+ to \d+, .* and must reach \d\./,
  ],
  NeverTimesOut: ["timeout-starts-election", /no node starts an election/],
  WaitsForAllVotes: ["majority-makes-leader", /it still waits for node 2,/],
  RefusalResetsTimer: ["refusal-keeps-timer", /^only node 1 can win,/],
  SendsNoHeartbeats: ["leader-sends-heartbeats", /must repeat its heartbeat/],
  IgnoresHeartbeats: ["heartbeat-resets-timer", /does not reset its election timer/],
};

let [root, go] = ["", ""];

before(async () => {
  go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  root = await changedLab(changes, ["stalls_test.go"]);
});

after(() => rm(root, { recursive: true, force: true }));

for (const [bug, [code, text]] of Object.entries(bugs)) {
  test(`the bug ${bug} is the cause of the failed test, under the rule ${code}`, async () => {
    const { diagnoses } = await recordTests({
      folder: join(root, "raft"),
      run: `^Test${bug}$`,
      go,
    });
    const cause = diagnoses[0]?.cause;
    assert.match(cause?.text ?? "", text);
    assert.equal(cause?.check, code);
  });
}
