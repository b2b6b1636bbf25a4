import assert from "node:assert/strict";
import { test } from "node:test";
import { Driver, type TakenOver } from "../../../src/driver/index.ts";
import {
  emptyLog,
  lastIndex,
  logOf,
  nothingSaved,
  paperTiming,
  simpleConfiguration,
  truncateFrom,
  type Entry,
  type Persistent,
  type RaftState,
} from "../../../src/raft/index.ts";
import { RecordingWorld } from "./recording-world.ts";

const x1: Entry = { kind: "command", term: 1, command: '{"x": 1}' };
const x2: Entry = { kind: "command", term: 1, command: '{"x": 2}' };

function started(members: readonly string[], saved: Persistent = nothingSaved): RaftState {
  const given = { id: "n1", members, timing: paperTiming, seed: 1, action: null };
  return new Driver({ ...given, saved, world: new RecordingWorld() }).state;
}

/** A driver that takes over a node that has already run for a while. */
function takenOver(
  state: RaftState,
  disk: Persistent,
  { lastApplied = 0, hasSaved = false }: Partial<TakenOver> = {},
): { readonly driver: Driver; readonly world: RecordingWorld } {
  const world = new RecordingWorld();
  const { id, timing } = state;
  const given = { id, members: [], timing, seed: 1, action: null, saved: disk, world };
  const driver = new Driver({ ...given, takenOver: { state, lastApplied, hasSaved } });
  return { driver, world };
}

test("a node that is taken over has the state machine that it had, and does not start", () => {
  const saved = { currentTerm: 1, votedFor: "n1", log: logOf([x1, x2]) };
  const state: RaftState = { ...started(["n1"], saved), commitIndex: 1 };
  const { driver, world } = takenOver(state, saved, { lastApplied: 1 });
  assert.equal(world.happened.length, 0);
  assert.equal(driver.state, state);
  world.time = world.wakeTime;
  driver.wake();
  world.sync();
  driver.read([{ id: "a", name: "x" }]);
  // The second command is committed with the first entry of the new term.
  assert.deepEqual(world.responses, ["a read 2"]);
  const applied = world.happened.flatMap((each) => (each.kind === "applied" ? [each.first] : []));
  assert.deepEqual(applied, [2]);
});

test("what was committed and not applied is applied, as far as it is saved", () => {
  const saved = { currentTerm: 1, votedFor: null, log: logOf([x1, x2]) };
  const state: RaftState = { ...started(["n1", "n2"], saved), commitIndex: 2, savedIndex: 1 };
  const disk = { ...saved, log: truncateFrom(saved.log, 2) };
  const { world } = takenOver(state, disk);
  assert.deepEqual(world.calls, ["save"]);
  world.sync();
  assert.deepEqual(world.calls, ["save", "apply"]);
});

test("what the disk lacks is saved before the node promises anything", () => {
  const saved = { currentTerm: 1, votedFor: null, log: logOf([x1, x2]) };
  const state = { ...started(["n1", "n2"], saved), currentTerm: 3, votedFor: "n2", savedIndex: 1 };
  const disk = { ...saved, log: logOf([x1, x1, x1]) };
  const { driver, world } = takenOver({ ...state, log: logOf([x1, { ...x2, term: 2 }]) }, disk);
  assert.deepEqual(
    world.happened.flatMap((each) => (each.kind === "saving" ? each.changes : [])),
    [
      {
        vote: { currentTerm: 3, votedFor: "n2" },
        log: { from: 2, entries: [{ ...x2, term: 2 }] },
      },
    ],
  );
  const position = { prevLogIndex: 2, prevLogTerm: 2, entries: [], leaderCommit: 0 };
  driver.receive(1, { kind: "AppendEntries", from: "n2", to: "n1", term: 3, ...position });
  assert.deepEqual(world.calls, ["save"]);
  world.sync();
  assert.deepEqual(world.calls, ["save", "AppendEntriesReply to n2"]);
});

test("a disk that has all is given nothing", () => {
  const saved = { currentTerm: 1, votedFor: null, log: logOf([x1, x2]) };
  assert.deepEqual(takenOver(started(["n1", "n2"], saved), saved).world.calls, []);
});

test("a write that was under way is done, and counts", () => {
  const state = started(["n1"]);
  const campaigning: RaftState = {
    ...state,
    currentTerm: 1,
    votedFor: "n1",
    role: { kind: "candidate", votes: new Set() },
  };
  const disk = { currentTerm: 1, votedFor: "n1", log: emptyLog };
  assert.equal(takenOver(campaigning, disk).driver.state.role.kind, "candidate");
  const { driver } = takenOver(campaigning, disk, { hasSaved: true });
  assert.equal(driver.state.role.kind, "leader");
});

test("a snapshot that had come takes the place of the state machine, once it is saved", () => {
  const snapshot = {
    index: 5,
    term: 1,
    configuration: simpleConfiguration(["n1", "n2"]),
    data: '{"y": 7}',
  };
  const after = started(["n1", "n2"], { ...nothingSaved, snapshot, log: logOf([]) });
  const log = { ...emptyLog, start: 5, startTerm: 1 };
  const state = { ...after, currentTerm: 1, log, savedIndex: 0, commitIndex: 5 };
  const { world } = takenOver(
    state,
    { currentTerm: 1, votedFor: null, log: logOf([x1]) },
    { lastApplied: 1 },
  );
  assert.deepEqual(world.calls, ["save"]);
  world.sync();
  assert.deepEqual(world.calls, ["save", "restore"]);
  assert.equal(lastIndex(state.log), 5);
});
