import assert from "node:assert/strict";
import { test } from "node:test";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { historyOf, runWithMembershipChanges } from "./runs.ts";

// Tests which nodes belong to the cluster at each moment (§6).

test("at each moment those belong to it who had come and not left", () => {
  const { simulator, first, events, removed } = runWithMembershipChanges();
  const history = historyOf(events, 512);
  const idsAt = (seq: number) => history.membersAt(seq, first).map(({ id }) => id);
  const seqOf = (kind: TraceEvent["kind"], action: string) => {
    const found = events.find(
      (event) => event.kind === kind && "action" in event && event.action === action,
    );
    assert(found, `${kind} of ${action} never happened`);
    return found.seq;
  };
  assert.deepEqual(idsAt(0), ["n1", "n2", "n3"]);
  const added = seqOf("nodeAdded", "a");
  assert.deepEqual(idsAt(added), ["n1", "n2", "n3"]);
  assert.deepEqual(idsAt(added + 1), ["n1", "n2", "n3", "n4"]);
  const gone = seqOf("nodeRemoved", "c");
  assert.deepEqual(idsAt(gone), ["n1", "n2", "n3", "n4", "n5"]);
  assert.deepEqual(
    idsAt(gone + 1),
    ["n1", "n2", "n3", "n4", "n5"].filter((id) => id !== removed),
  );
  assert.deepEqual(history.membersAt(history.count, first), simulator.members);
  assert.equal(history.newcomer("n5")?.name, "node5");
  assert.equal(history.newcomer("n1"), undefined);
});

test("between two changes it is the same list, so that nobody is told of it anew", () => {
  const { first, events } = runWithMembershipChanges();
  const history = historyOf(events);
  const end = history.count;
  assert.equal(history.membersAt(end, first), history.membersAt(end - 1, first));
  assert.equal(history.membersAt(0, first), first);
});

test("the lane of a node that has left ends when it was stopped", () => {
  const { events, removed } = runWithMembershipChanges();
  const history = historyOf(events);
  const gone = events.find((event) => event.kind === "nodeRemoved");
  const last = history.timeline.lanes.get(removed)?.items.at(-1);
  assert.deepEqual([last?.what, last?.from], ["down", gone?.time]);
});
