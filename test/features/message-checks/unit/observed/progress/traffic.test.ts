import assert from "node:assert/strict";
import { test } from "node:test";
import { append, every, exchange, findingTextsBy, yes, type Timeline } from "../timeline.ts";

const tooManyBytes = "test_test.go:184: too many RPC bytes; got 300000, expected 150000";

function heartbeats(step: number, until: number): Timeline {
  return every(step, 0, until, (time) => exchange(time, [0, 1], append(1), yes));
}

test("heartbeats that come far too often explain too many RPCs and too many bytes", () => {
  for (const complaint of [tooManyBytes, "too many RPCs (200) for 1 second of idleness"]) {
    assert.equal(
      findingTextsBy("messages-are-few", complaint, 1000, heartbeats(5, 1000)),
      "0: node 0 sent the most messages: 200 calls of AppendEntries, 200 of them without entries; each follower gets about 201 heartbeats a second. The lab allows ten, so the leader must wait longer between them",
    );
  }
  assert.equal(findingTextsBy("messages-are-few", null, 1000, heartbeats(5, 1000)), "");
});

test("heartbeats are not blamed for the bytes if they are rare, or if the leader repeats stored entries", () => {
  assert.equal(findingTextsBy("messages-are-few", tooManyBytes, 9000, heartbeats(50, 9000)), "");
  const repeats = every(100, 0, 1000, (time) => exchange(time, [0, 1], append(1, 0, 3), yes));
  assert.equal(
    findingTextsBy("messages-are-few", tooManyBytes, 1000, heartbeats(5, 1000), repeats),
    "",
  );
});

test("a flood of heartbeats is named in a test that passes, unless there are entries to send", () => {
  assert.match(
    findingTextsBy("messages-are-few", null, 400, heartbeats(1, 300)),
    /about 1000 heartbeats a second to node 1/,
  );
  const entries = every(50, 0, 300, (time) => exchange(time, [0, 1], append(1, 0, 3), yes));
  assert.equal(findingTextsBy("messages-are-few", null, 400, heartbeats(1, 300), entries), "");
});
