import assert from "node:assert/strict";
import { test } from "node:test";
import { logOf, simpleConfiguration } from "../../../src/raft/index.ts";
import { decodeTrace, encodeEvent, traceHeader } from "../../../src/sources/saved/codec/codec.ts";
import {
  emptyView,
  Replay,
  viewAfter,
  type ClusterView,
  type TraceEvent,
} from "../../../src/trace/index.ts";
import { command, observedRun, ObservedRunBuilder } from "../../support/observed-run.ts";

// We know only the messages and a few facts of a recorded program, so we cannot replay it.

function viewOf(events: readonly TraceEvent[]): ClusterView {
  let view = emptyView;
  for (const event of events) view = viewAfter(view, event);
  return view;
}

/** A cluster in which n1 has voted for n0 and stored two entries. One of them is committed. */
function busy(): ObservedRunBuilder {
  const observer = new ObservedRunBuilder();
  observer.begin("TestPersist", 3);
  observer.elect("n0", 4, ["n1"]);
  const log = observer.replicate("n0", ["n1"], [], command(4, "1"));
  observer.commit(["n0", "n1"], log);
  observer.replicate("n0", ["n1"], log, command(4, "2"));
  return observer;
}

test("a node that appeared is up, though no state of it is ever rebuilt", () => {
  const replay = new Replay();
  for (const event of observedRun()) {
    replay.take(event);
    assert.equal(replay.states.size, 0);
  }
  const { nodes } = viewOf(observedRun());
  assert.deepEqual(
    [...nodes.values()].map(({ id, life, role }) => `${id} ${life.kind} ${role}`),
    [
      "n0 running leader",
      "n1 running follower",
      "n2 running candidate",
      "n3 crashed follower",
      "n4 running follower",
    ],
  );
});

test("a node that appears again has its term, its vote and its log, and nothing else", () => {
  const observer = busy();
  observer.at("n1", { kind: "crashed", unsaved: 0, action: null });
  observer.at("n1", { kind: "appeared", members: ["n0", "n1", "n2"] });
  assert.deepEqual(viewOf(observer.events).nodes.get("n1"), {
    id: "n1",
    life: { kind: "running" },
    currentTerm: 4,
    votedFor: "n0",
    role: "follower",
    leaderId: null,
    log: logOf([command(4, "1"), command(4, "2")]),
    logStart: 0,
    savedIndex: 2,
    commitIndex: 0,
    lastApplied: 0,
    configuration: simpleConfiguration(["n0", "n1", "n2"]),
  });
});

test("each test begins with a new cluster", () => {
  const observer = busy();
  observer.cluster({ kind: "linkCut", from: "n0", to: "n1", action: "tester" });
  observer.send("n0", "n2", { kind: "TimeoutNow", term: 4 });
  const replay = new Replay();
  for (const event of observer.events) replay.take(event);
  assert.equal(replay.inFlight.size, 1);
  observer.cluster({ kind: "testBegan", name: "TestNext" });
  const [last] = observer.events.slice(-1);
  assert(last !== undefined);
  replay.take(last);
  assert.equal(replay.inFlight.size, 0);
  assert.deepEqual(viewOf(observer.events), emptyView);
});

test("a recording is written and read back whole, with the student's field names", () => {
  const events = observedRun();
  const { events: read, problems } = decodeTrace(
    [traceHeader, ...events.map(encodeEvent)].join("\n"),
  );
  assert.deepEqual(problems, []);
  assert.deepEqual(read, events);
  const voices = read.flatMap((event) =>
    event.kind === "sent" ? [event.original?.fields[0]] : [],
  );
  assert.deepEqual(voices[0], ["CandidateTerm", "1"]);
});
