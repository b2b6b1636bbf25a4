import assert from "node:assert/strict";
import { test } from "node:test";
import { withFailureRecorder } from "../../../../../src/features/go-lab/instrument/failure-recorder-calls.ts";

/** The line with the calls in it, without the names of our package; undefined if it gets none. */
function patched(line: string, isOfRaft = true): string | undefined {
  const text = withFailureRecorder(`package raft\n${line}\n`, "lab", { isOfRaft });
  return text?.split("\n")[1]?.replaceAll("raftlabWitness.RaftLab", "");
}

test("a lock is noted after it is taken, also by the end of a wait", () => {
  assert.equal(patched("\trf.mu.Lock() // why\r"), "\trf.mu.Lock(); Locked(&rf.mu) // why\r");
  assert.equal(patched("\tcond.Wait()"), "\tcond.Wait(); Locked(&cond)");
  assert.equal(patched("func f() { rf.mu.Lock() }"), "func f() { rf.mu.Lock(); Locked(&rf.mu) }");
  assert.equal(patched("\tcfg.mu.Lock()", false), undefined);
});

test("a failure is recorded before the test or the program ends", () => {
  assert.equal(patched('\tcfg.t.Fatalf("x")', false), '\tFatal(); cfg.t.Fatalf("x")');
  assert.equal(patched("\tif bad { log.Fatal(1) }"), "\tif bad { Fatal(); log.Fatal(1) }");
});

test("a call that is no statement of its own, or whose lock may have no address, stays as it is", () => {
  for (const line of [
    "\tdefer rf.mu.Lock()",
    "\tgo rf.calls.Wait()",
    "\terr := group.Wait()",
    "\trf.locks[peer].Lock()",
    "\trf.guard().Lock()",
    "\trf.Lock()",
    "\t// rf.mu.Lock()",
    '\tdefer  log.Fatal("x")',
    '\trf.logger.Fatal("x")',
  ]) {
    assert.equal(patched(line), undefined, line);
  }
});
