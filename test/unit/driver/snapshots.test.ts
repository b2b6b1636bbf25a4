import assert from "node:assert/strict";
import { test } from "node:test";
import { Driver, type SnapshotPolicy } from "../../../src/driver/index.ts";
import {
  emptyLog,
  logAfter,
  logOf,
  paperTiming,
  simpleConfiguration,
  type Entry,
  type Message,
  type NodeId,
  type Persistent,
} from "../../../src/raft/index.ts";
import { RecordingWorld } from "./recording-world.ts";

const members = ["n1", "n2", "n3"];

test("a leader whose disk is at work goes on being heard by who is sent a snapshot", () => {
  const { world, driver } = sendingSnapshot();
  driver.request([{ id: "b", command: '{"x": 9}' }]);
  world.calls.length = 0;
  world.time = world.wakeTime;
  driver.wake();
  assert.deepEqual(world.calls, ["AppendEntries to n2", "InstallSnapshot to n3"]);
});

test("the state machine is restored only once the snapshot is saved, and before what follows it", () => {
  const { world, driver } = started({ currentTerm: 1, votedFor: null, log: logOf(commands(5)) });
  world.calls.length = 0;
  // All entries that the snapshot replaces are already on this disk, so nothing else would have to
  // wait.
  driver.receive(1, snapshotUpTo(4));
  driver.receive(2, heartbeat(5));
  world.finishWork();
  assert.deepEqual(world.calls, ["save"]);
  world.sync();
  assert.deepEqual(
    world.calls.slice(1).filter((each) => !each.endsWith("n2")),
    ["restore", "apply"],
  );
});

test("two snapshots that one write of the disk holds are restored in their order", () => {
  const { world, driver } = started({ currentTerm: 1, votedFor: null, log: emptyLog });
  driver.request([{ id: "a", command: "{}" }]);
  // The first snapshot is still being written when two more arrive.
  for (const [at, index] of [4, 6, 8].entries()) driver.receive(at + 1, snapshotUpTo(index));
  assert(!world.calls.includes("restore"));
  world.sync();
  assert.equal(world.calls.filter((each) => each === "restore").length, 3);
  driver.compact("c");
  assert.equal(driver.state.snapshot?.index, 8);
});

function started(
  saved: Persistent,
  nodes: readonly NodeId[] = members,
  snapshots?: SnapshotPolicy,
): { readonly world: RecordingWorld; readonly driver: Driver } {
  const world = new RecordingWorld();
  const given = { id: "n1", members: nodes, timing: paperTiming, seed: 1, saved, action: null };
  const policy = snapshots === undefined ? {} : { snapshots };
  return { world, driver: new Driver({ ...given, ...policy, world }) };
}

/** n1 leads. n2 keeps up, but n3 needs entries that n1 has only in a snapshot. */
function sendingSnapshot(): { readonly world: RecordingWorld; readonly driver: Driver } {
  const { world, driver } = started({ currentTerm: 0, votedFor: null, log: emptyLog });
  world.time = world.wakeTime;
  driver.wake();
  world.sync();
  const envelope = { to: "n1", term: 1 };
  driver.receive(1, { kind: "RequestVoteReply", from: "n2", ...envelope, voteGranted: true });
  driver.request([{ id: "a", command: '{"x": 1}' }]);
  world.sync();
  const agrees = { success: true, matchIndex: 2 } as const;
  driver.receive(2, { kind: "AppendEntriesReply", from: "n2", ...envelope, outcome: agrees });
  driver.compact("c");
  world.sync();
  const lacks = { success: false, prevLogIndex: 0, conflictTerm: null, conflictIndex: 1 } as const;
  driver.receive(3, { kind: "AppendEntriesReply", from: "n3", ...envelope, outcome: lacks });
  return { world, driver };
}

function commands(count: number): readonly Entry[] {
  return Array.from({ length: count }, (_, at): Entry => {
    return { kind: "command", term: 1, command: `{"x": ${at + 1}}` };
  });
}

function snapshotUpTo(lastIncludedIndex: number): Message {
  return {
    kind: "InstallSnapshot",
    from: "n2",
    to: "n1",
    term: 1,
    lastIncludedIndex,
    lastIncludedTerm: 1,
    configuration: simpleConfiguration(members),
    offset: 0,
    data: `{"x": ${lastIncludedIndex}}`,
    done: true,
  };
}

function heartbeat(leaderCommit: number): Message {
  return {
    kind: "AppendEntries",
    from: "n2",
    to: "n1",
    term: 1,
    prevLogIndex: 5,
    prevLogTerm: 1,
    entries: [],
    leaderCommit,
  };
}

/** A single node that leads, and has applied x=1. */
function single(): { readonly world: RecordingWorld; readonly driver: Driver } {
  const { world, driver } = started({ currentTerm: 0, votedFor: null, log: emptyLog }, ["n1"]);
  world.time = world.wakeTime;
  driver.wake();
  world.sync();
  driver.request([{ id: "a", command: '{"x": 1}' }]);
  world.sync();
  return { world, driver };
}

test("a snapshot holds what was applied when it was begun, and nothing waits for it", () => {
  const { world, driver } = single();
  driver.compact("c");
  driver.request([{ id: "b", command: '{"x": 2}' }]);
  world.finishWrites();
  assert.deepEqual(world.responses, ["a committed", "b committed"]);
  assert.equal(snapshotOf(driver), "none");
  world.sync();
  assert.equal(snapshotOf(driver), '{"x": 1} at 2');
});

test("two snapshots that are asked for at once are taken one after the other", () => {
  const { world, driver } = single();
  driver.compact("c");
  driver.request([{ id: "b", command: '{"x": 2}' }]);
  driver.compact("d");
  world.finishWrites();
  world.finishWork();
  assert.equal(snapshotOf(driver), '{"x": 1} at 2');
  world.sync();
  assert.equal(snapshotOf(driver), '{"x": 2} at 3');
});

test("a snapshot is taken after so many entries, or so many characters", () => {
  for (const [policy, taken] of [
    [{ entries: 4, keep: 0 }, [4, 8]],
    [{ entries: 100, characters: 16, keep: 0 }, [3, 5, 7]],
  ] as const) {
    const { world, driver } = started(
      { currentTerm: 0, votedFor: null, log: emptyLog },
      ["n1"],
      policy,
    );
    world.time = world.wakeTime;
    driver.wake();
    world.sync();
    const indexes = new Set<number>();
    for (let i = 2; i <= 8; i++) {
      driver.request([{ id: `a${i}`, command: '{"x": 1}' }]);
      world.sync();
      indexes.add(driver.state.snapshot?.index ?? 0);
    }
    indexes.delete(0);
    assert.deepEqual([...indexes], taken);
  }
});

test("after a snapshot, fewer entries stay in the log if their commands are long", () => {
  const keptOf = (value: string): number => {
    const saved = { currentTerm: 0, votedFor: null, log: emptyLog };
    const { world, driver } = started(saved, ["n1"], { entries: 8, characters: 250, keep: 5 });
    world.time = world.wakeTime;
    driver.wake();
    world.sync();
    for (let i = 0; i < 10; i++) {
      driver.request([{ id: `a${i}`, command: `{"x": "${value}"}` }]);
      world.sync();
    }
    return (driver.state.snapshot?.index ?? 0) - driver.state.log.start;
  };
  assert.deepEqual([keptOf("a"), keptOf("a".repeat(100))], [5, 2]);
});

test("who waits for a snapshot of a node that stops is told so", () => {
  const { world, driver } = single();
  driver.compact("c");
  driver.crash(null);
  assert.deepEqual(world.responses, ["a committed", "c unanswered"]);
  world.sync();
});

test("a read waits while the state machine is on the way to be what a snapshot says", () => {
  const saved = { currentTerm: 1, votedFor: null, log: logAfter(4, 1) };
  const snapshot = { index: 4, term: 1, configuration: simpleConfiguration(["n1"]) };
  const { world, driver } = started({ ...saved, snapshot: { ...snapshot, data: '{"x": 7}' } });
  world.time = world.wakeTime;
  driver.wake();
  world.finishWrites();
  driver.read([{ id: "r", name: "x" }]);
  assert.deepEqual(world.responses, []);
  world.sync();
  assert.deepEqual(world.responses, ["r read 7"]);
});

function snapshotOf({ state: { snapshot } }: Driver): string {
  return snapshot === null ? "none" : `${snapshot.data} at ${snapshot.index}`;
}
