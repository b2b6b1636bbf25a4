import assert from "node:assert/strict";
import { test } from "node:test";
import {
  clientPaceOverlayFor,
  withClientPace,
} from "../../../../../src/features/go-lab/virtual/client-pace.ts";

/** The calls that a test function with this body gets. */
function callsIn(body: string): readonly string[] {
  const text = `package kv\n\nfunc TestIt(t *testing.T) {\n${body}\n}\n`;
  const paced = withClientPace(text, "lab") ?? text;
  assert.equal(paced.split("\n").length, text.split("\n").length);
  return paced.match(/RaftLab\w+/g) ?? [];
}

test("a client that goes on until it is stopped may rest", () => {
  const heads = ["", "true ", "atomic.LoadInt32(&stop) == 0 ", "n := 0; true; n++ "];
  for (const head of heads)
    assert.deepEqual(callsIn(`for ${head}{\nck.Get(k)\n}`), ["RaftLabRound"]);
});

test("a loop that a count or the clock ends does not rest, nor one without an operation", () => {
  assert.deepEqual(callsIn("for n := 0; n < 1000; n++ {\nck.Put(k, v)\n}"), []);
  assert.deepEqual(callsIn("for time.Now().Before(end) {\nck.Get(k)\n}"), []);
  assert.deepEqual(callsIn("for {\ncfg.partition(a, b)\n}"), []);
});

test("a test that demands enough of something is left as it is", () => {
  const client = "go func() {\nfor {\nck.Get(k)\ncount++\n}\n}()\ntime.Sleep(time.Second)\n";
  assert.deepEqual(callsIn(`${client}if count < 100 {\nt.Fatalf("too few")\n}`), []);
  assert.deepEqual(callsIn(`${client}if limit < 0 {\nif size > 0 {\nt.Fatalf("large")\n}\n}`), [
    "RaftLabRound",
    "RaftLabSleeps",
  ]);
});

test("nothing changes in the Raft lab itself", async () => {
  const lab = { folder: "src/raft", raftFolder: "src/raft", root: "src", module: "lab" };
  assert.deepEqual(await clientPaceOverlayFor(lab, {}, "unused"), {});
});
