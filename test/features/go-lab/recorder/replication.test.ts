/** Plants bugs in appends and votes in a copy of our Raft that saves nothing, and reads the diagnosis. */
import assert from "node:assert/strict";
import { appendFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { findGo, recordTests, type RecordedTests } from "../../../../src/features/go-lab/index.ts";
import { changedLab, raftFileChanges, scriptedTestChanges } from "./changed-lab.ts";

const when = (bug: string, code: string): string => `if broken == "${bug}" {\n${code}\n}\n`;

/** Pieces of raft.go, and what replaces them. `$&` stands for the piece itself. */
const changes: readonly (readonly [string, string])[] = [
  ["rf.persister.Save(text.Bytes(), rf.snapshot)", ""],
  ["if index > rf.commitIndex {", "index = min(index, rf.last())\n$&"],
  [
    "index := prev + 1 + i\n",
    [
      "$&",
      when("AppendsAgain", "index = rf.last() + 1"),
      when("DropsEntries", "if i > 0 {\nbreak\n}"),
      when("KeepsConflict", "if index <= rf.last() {\ncontinue\n}"),
      when("StampsWhatItTakes", "entry.Term = args.Term"),
    ].join(""),
  ],
  ['broken == "late-request-keeps-log"', 'broken == "CutsItsLog"'],
  [
    "if prev > rf.last() {",
    `${when("AcceptsHeartbeats", "if len(entries) == 0 && prev <= rf.last() {\nargs.PrevLogTerm = rf.termAt(prev)\n}")}$&`,
  ],
  ["if prev < rf.start {\n\t\t// The", `${when("RefusesMatches", "if prev == 0 {\nreturn\n}")}$&`],
  [
    "rf.commit(min(args.LeaderCommit, prev+len(entries)))",
    `$&\n${when("CommitsTooFar", "rf.commit(args.LeaderCommit)")}`,
  ],
  [
    "entries, rf.commitIndex}\n",
    [
      "$&",
      when("WrongPrevLogTerm", "if prev > 0 {\nargs.PrevLogTerm = rf.currentTerm\n}"),
      when("WrongPrevLogIndex", "args.PrevLogIndex = prev + 1"),
      when("StampsWhatItSends", "for at := range entries {\nentries[at].Term = rf.currentTerm\n}"),
    ].join(""),
  ],
  ["if reply.Success", '$& || broken == "CountsRefusals"'],
  [
    "if isBehind &&",
    [
      when("IgnoresLogs", "isBehind = false"),
      when("ComparesLengths", "isBehind = args.LastLogIndex < rf.last()"),
      when(
        "WantsNewerAndLonger",
        "isBehind = args.LastLogTerm < lastTerm || args.LastLogIndex < rf.last()",
      ),
      "$&",
    ].join(""),
  ],
  [
    "votes := 1",
    [
      when("WrongLastLogTerm", "args.LastLogTerm = rf.currentTerm"),
      when("WrongLastLogIndex", "args.LastLogIndex *= 2"),
      "$&",
    ].join(""),
  ],
];

/** For each bug: the code and the sentence of its diagnosis, and the function if it names one. */
const bugs: Readonly<Record<string, readonly [code: string, text: RegExp, owner?: string]>> = {
  AppendsAgain: [
    "log-is-what-was-accepted",
    /^node 1 gets entry 1 again .* its log already has$/,
    "AppendEntries",
  ],
  DropsEntries: ["log-is-what-was-accepted", /it has not stored entry 2\b/],
  CutsItsLog: ["log-is-what-was-accepted", /^node 1 .* it has cut its log/, "AppendEntries"],
  KeepsConflict: [
    "log-is-what-was-accepted",
    /^node 0 .* must remove the conflicting entry/,
    "AppendEntries",
  ],
  StampsWhatItTakes: [
    "log-is-what-was-accepted",
    /^node 2 .* must keep the term in which it was created$/,
    "AppendEntries",
  ],
  AcceptsHeartbeats: [
    "follower-commits-what-matches",
    /^node 0 .* so it must refuse/,
    "AppendEntries",
  ],
  RefusesMatches: [
    "previous-entry-is-checked",
    /although every log matches there/,
    "AppendEntries",
  ],
  CommitsTooFar: [
    "follower-commits-what-matches",
    /^node 0 .* only up to entry 3,/,
    "AppendEntries",
  ],
  // This rule names no function. The source has all bugs at once, so one guess fits each wrong request.
  WrongPrevLogTerm: [
    "request-describes-own-log",
    /PrevLogTerm 3, but that entry is of term 1\. A guess from the source: send seems to use the wrong variable/,
    "send",
  ],
  WrongPrevLogIndex: [
    "request-describes-own-log",
    /PrevLogIndex 1 .* its log is empty\. A guess from the source: /,
    "send",
  ],
  StampsWhatItSends: ["request-describes-own-log", /entry 3 stamped as term 3/, "send"],
  CountsRefusals: ["only-success-is-counted", /^node 1 .* node 2 has refused it/],
  IgnoresLogs: [
    "vote-for-up-to-date-log",
    /^node 1 votes for node 2, although both logs end in term \d, and node 2's has 2 entries/,
    "RequestVote",
  ],
  ComparesLengths: [
    "vote-for-up-to-date-log",
    /^node 2 votes for node 0, .* the lengths before the last terms/,
    "RequestVote",
  ],
  WantsNewerAndLonger: [
    "up-to-date-log-gets-vote",
    /^node 0 refuses .* The newer last term wins/,
    "RequestVote",
  ],
  WrongLastLogTerm: ["request-describes-own-log", /^node 2 .* with LastLogTerm 2,/, "elect"],
  WrongLastLogIndex: ["request-describes-own-log", /^node 2 .* with LastLogIndex 4,/, "elect"],
  RestartsWithoutLog: ["log-survives-restart", /^node 2 .* it has saved nothing$/],
};

let root = "";
let recorded: RecordedTests;

before(async () => {
  const found = await findGo();
  assert(found !== undefined, "there is no Go on this machine");
  root = await changedLab(
    [...scriptedTestChanges, ...raftFileChanges(changes)],
    ["script_test.go", "replication_test.go"],
  );
  const folder = join(root, "raft");
  const names = ["NoBug", ...Object.keys(bugs)];
  const tests = names.map((name) => `func Test${name}(t *testing.T) { play(t) }\n`);
  await appendFile(join(folder, "replication_test.go"), tests.join("\n"));
  recorded = await recordTests({ folder, run: `^Test(${names.join("|")})$`, go: found.path });
});

after(() => rm(root, { recursive: true, force: true }));

function causeOf(bug: string) {
  const diagnosis = recorded.diagnoses.find((each) => each.test === `Test${bug}`);
  assert(diagnosis !== undefined, `Test${bug} has no diagnosis`);
  return diagnosis.cause;
}

test("a Raft without a bug is not blamed for the failure of its test", () => {
  assert.equal(causeOf("NoBug"), null);
});

for (const [bug, [code, text, owner]] of Object.entries(bugs)) {
  test(`the bug ${bug} is the cause of the failed test, under the rule ${code}`, () => {
    const cause = causeOf(bug);
    assert.match(cause?.text ?? "", text);
    assert.equal(cause?.check, code);
    assert.equal(cause.places[0]?.function, owner);
  });
}

test("a diagnosis has its fact apart from the possible causes", () => {
  const { text = "", fact } = causeOf("IgnoresLogs") ?? {};
  assert.match(text, /\. Perhaps /);
  assert.equal(fact, text.split(". Perhaps ", 1)[0]);
});
