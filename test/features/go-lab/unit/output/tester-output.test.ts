import assert from "node:assert/strict";
import { test } from "node:test";
import {
  isSafetyViolationVerdict,
  TesterOutput,
} from "../../../../../src/features/go-lab/output/tester-output.ts";

function outputOf(...texts: readonly string[]): TesterOutput {
  const output = new TesterOutput();
  for (const text of texts) output.add(text);
  return output;
}

test("the tester's reason is the text below the name of the failed test", () => {
  const output = outputOf(
    "Test (2B): basic agreement ...\n--- FAIL: TestBasic",
    "Agree2B (4.75s)\n    config.go:143: one(200) failed to reach agreement\nTest (2B): more\n",
  );
  const verdict = "config.go:143: one(200) failed to reach agreement";
  assert.equal(output.verdictOf("TestBasicAgree2B"), verdict);
  assert.equal(output.verdictOf("TestCount2B"), undefined);
  assert.deepEqual([...output.failed], ["TestBasicAgree2B"]);
});

test("a line with Fatal belongs only to the test that fails next", () => {
  const output = outputOf(
    "Fatal: one(99) failed to reach agreement\n--- FAIL: TestRPCBytes3B (10.04s)\n",
    "--- FAIL: TestCount3B (0.96s)\n    raft_test.go:680: Start() failed\nFAIL\n",
  );
  assert.equal(output.verdictOf("TestRPCBytes3B"), "one(99) failed to reach agreement");
  assert.equal(output.verdictOf("TestCount3B"), "raft_test.go:680: Start() failed");
});

test("if a program ends in the middle of a test, its last line or its panic is the reason", () => {
  const end = "exit status 1\nFAIL\tstandin/raft\t0.4s\n";
  const error = "2026/12/19 22:00:00 apply error: server 1 apply out of order 3";
  assert.equal(outputOf("Test ...\n", `${error}\n`, end).exitOutput, error);
  const panic = "panic: runtime error: index out of range [3] with length 3";
  assert.equal(outputOf(`${panic}\n\ngoroutine 7 [running]:\n`, end).exitOutput, panic);
});

test("a failed test and its reason are known after any amount of later output", () => {
  const flood = Array.from({ length: 10 }, () => "node 1 sends a heartbeat\n".repeat(2000));
  const output = outputOf(
    "--- FAIL: TestCount2B (1.00s)\n    config.go:9: too many RPCs\n",
    ...flood,
  );
  assert.deepEqual([...output.failed], ["TestCount2B"]);
  assert.equal(output.verdictOf("TestCount2B"), "config.go:9: too many RPCs");
});

test("the reason is kept if the test has logged many lines before it", () => {
  const logged = "    config.go:5: still waiting\n".repeat(100);
  const output = outputOf(
    `--- FAIL: TestCount2B (1.00s)\n${logged}    config.go:9: too many RPCs\n`,
  );
  assert.match(output.verdictOf("TestCount2B") ?? "", /waiting\nconfig.go:9: too many RPCs$/);
});

test("under harsh faults, a verdict counts only if no delay can explain it", () => {
  const unsafe = [
    "config.go:1: term 4 has 2 (>1) leaders",
    "apply error: commit index=3 server=1 7 != server=0 8",
    "server 2 apply out of order, expected index 10, got 12",
    "history is not linearizable",
  ];
  const late = [
    "one(7) failed to reach agreement",
    "expected one leader, got none",
    "got index 3 but expected 2",
    "term changed too often",
    "too many RPCs (90) for 10 entries",
    "",
  ];
  assert.deepEqual([...unsafe, ...late].filter(isSafetyViolationVerdict), unsafe);
});

test("the last words of a test that virtual time has ended are the reason, and not the stack", () => {
  const output = new TesterOutput();
  output.add("\nRaft Lab: deadlock: the test has waited for 35 s.\n\ngoroutine 6 [semacquire]:\n");
  output.add("lab/raft.(*Raft).Start(0xc000)\n\t/lab/raft/raft.go:292 +0x1d\n\nexit status 2\n");
  assert.equal(output.exitOutput, "deadlock: the test has waited for 35 s");
});

test("a test that hangs after a client has failed it ends with that client's complaint", () => {
  const fatal = "Fatal: Unreliable: Wrong number of puts\n";
  const hang = "\nRaft Lab: deadlock: the test has waited for 120 s.\n";
  assert.equal(outputOf(fatal, hang).exitOutput, "Unreliable: Wrong number of puts");
  assert.match(outputOf(fatal, "--- FAIL: TestA (1.00s)\n", hang).exitOutput, /^deadlock/);
});

test("a print without a line end hides neither a failure nor its reason", () => {
  const output = outputOf(
    "node 1 votes--- FAIL: TestCount2B (1.00s)\n    config.go:9: too many RPCs\n",
    ".".repeat(10_000),
    "Fatal: one(99) failed to reach agreement\n",
    `${".".repeat(10_000)}--- FAIL: TestRPCBytes3B (10.04s)\n`,
  );
  assert.deepEqual([...output.failed], ["TestCount2B", "TestRPCBytes3B"]);
  assert.equal(output.verdictOf("TestCount2B"), "config.go:9: too many RPCs");
  assert.equal(output.verdictOf("TestRPCBytes3B"), "one(99) failed to reach agreement");
});

test("a print without a line end does not hide a panic, and a print about a panic is none", () => {
  const stack = "\n\ngoroutine 7 [running]:\nmain.main()\nexit status 2\n";
  assert.equal(outputOf(`node 1 votespanic: no log${stack}`).exitOutput, "panic: no log");
  assert.equal(outputOf("no panic: all is well\napply error\n").exitOutput, "apply error");
});

test("with -v, the reason is what the test has logged before Go says that it failed", () => {
  const output = outputOf(
    "=== RUN   TestA\n    config.go:5: fine\n--- PASS: TestA (1.00s)\n=== RUN   TestB\n",
    "node 1 votes    config.go:9: too many RPCs\n        for 10 entries\n",
    "12:00:00 raft.go:7: killed\n  ... so is node 2\n".repeat(5000),
    "--- FAIL: TestB (2.00s)\n    a print\n=== RUN   TestC\n--- FAIL: TestC (0.00s)\n",
  );
  assert.deepEqual([...output.failed], ["TestB", "TestC"]);
  assert.equal(output.verdictOf("TestB"), "config.go:9: too many RPCs\nfor 10 entries");
  assert.equal(output.verdictOf("TestC"), "");
});
