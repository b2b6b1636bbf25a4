/** Variants of the stand-in lab with the mistakes of a first day. */
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { describe, test } from "node:test";
import { findGo, recordTests } from "../../../../src/features/go-lab/index.ts";
import { changedLab, raftFileChanges, type Change } from "./changed-lab.ts";

async function causeIn(changes: readonly Change[], run = "TestInitialElection2A") {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const root = await changedLab(changes, []);
  try {
    let output = "";
    const onOutput = (text: string) => void (output += text);
    const { diagnoses } = await recordTests({ folder: join(root, "raft"), run, go, onOutput });
    const { check, text, places } = diagnoses[0]?.cause ?? assert.fail(output);
    return { check, text, lines: places.map(({ code }) => code) };
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

describe("mistakes of beginners", { concurrency: true, timeout: 120_000 }, () => {
  test("a reply that is passed by value is named", async () => {
    const call = `Call("Raft.RequestVote", &args, reply)`;
    const { check, lines } = await causeIn([
      ...raftFileChanges([[`Call("Raft.RequestVote", &args, &reply)`, call]]),
      // MIT's network ends the program with these words.
      [
        "labrpc/labrpc.go",
        "Decode(reply); err != nil {\n\t\tpanic(err)",
        'Decode(reply); err != nil {\n\t\tlog.Fatalf("ClientEnd.Call(): decode reply: %v", err)',
      ],
      ["labrpc/labrpc.go", '"bytes"', '$&; "log"'],
    ]);
    assert.deepEqual([check, lines], ["call-fits-handler", []]);
  });

  test("a struct with only lower-case fields is named with their declarations", async () => {
    const { check, lines } = await causeIn(
      raftFileChanges([
        ["type Entry struct {", "type extra struct {\n\tterm int\n}\n\n$&"],
        ["type RequestVoteArgs struct {", "$&\n\tExtra extra"],
        ["RequestVoteArgs{rf.currentTerm", "RequestVoteArgs{extra{1}, rf.currentTerm"],
      ]),
    );
    assert.deepEqual([check, lines], ["fields-are-exported", ["term int"]]);
  });

  test("heartbeats that come far too often are named with their rate, and no line is guessed", async () => {
    const pause = "time.Sleep(heartbeat / 10)";
    const { check, text, lines } = await causeIn([
      ...raftFileChanges([["time.Sleep(heartbeat)", pause]]),
      [
        "raft/test_test.go",
        "time.Sleep(electionTime)",
        'time.Sleep(5 * electionTime)\n\tt.Fatalf("too many RPCs for 1 second of idleness")',
      ],
    ]);
    assert.equal(check, "messages-are-few");
    assert.match(text, /each follower gets about \d+ heartbeats a second/);
    assert.deepEqual(lines, []);
  });
});
