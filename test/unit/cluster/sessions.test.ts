import assert from "node:assert/strict";
import { test } from "node:test";
import {
  nextStepAfter,
  ClientSessions,
  sessionMillis,
  Sessions,
  StateMachine,
  type ClientActionOutcome,
} from "../../../src/cluster/index.ts";

/** Sessions that live for a hundred milliseconds; commands are written `client.sequence@time`. */
function sessionsAfter(...commands: readonly string[]): Sessions {
  const sessions = new Sessions(100);
  for (const [at, command] of commands.entries()) {
    const [client = "", sequence, time] = command.split(/[.@]/);
    sessions.apply({ client, sequence: Number(sequence), time: Number(time) }, at + 1, 7);
  }
  return sessions;
}

test("of each client the newest command is known, and where it stands (dissertation §6.3)", () => {
  const sessions = sessionsAfter("a.1@0", "b.1@10", "a.2@20");
  assert.deepEqual(sessions.of("a"), { sequence: 2, index: 3, term: 7, time: 20 });
  assert.deepEqual(sessions.of("b"), { sequence: 1, index: 2, term: 7, time: 10 });
  assert.equal(sessions.of("c"), undefined);
});

test("who was silent for too long is forgotten, by the time that stands in the log", () => {
  const sessions = sessionsAfter("a.1@0", "b.1@50", "c.1@99");
  assert.equal(sessions.size, 3);
  sessions.apply({ client: "c", sequence: 2, time: 100 }, 4, 7);
  assert.equal(sessions.of("a"), undefined);
  assert.equal(sessions.size, 2);
});

test("time does not go back, whatever a leader's clock says", () => {
  const sessions = sessionsAfter("a.1@50", "b.1@20");
  assert.equal(sessions.time, 50);
  assert.equal(sessions.of("b")?.time, 50);
});

test("sessions are part of a snapshot, and go on from there as they would have", () => {
  const machine = new StateMachine(sessionsAfter("a.1@0", "b.1@50"));
  machine.apply('{"x": 1}');
  const restored = new StateMachine(new Sessions(100));
  assert.equal(restored.restore(machine.snapshot()), true);
  assert.equal(restored.text(), '{"x": 1}');
  for (const { sessions } of [machine, restored]) {
    assert.equal(sessions.time, 50);
    sessions.apply({ client: "c", sequence: 1, time: 120 }, 3, 8);
    assert.deepEqual([sessions.of("a"), sessions.of("b")?.sequence], [undefined, 1]);
  }
  assert.equal(restored.snapshot(), machine.snapshot());
});

test("a snapshot without sessions is the state alone, and takes away those that there were", () => {
  const machine = new StateMachine();
  machine.apply('{"x": 1}');
  assert.equal(machine.snapshot(), '{"x": 1}');
  const other = new StateMachine(sessionsAfter("a.1@0"));
  assert.equal(other.restore(machine.snapshot()), true);
  assert.equal(other.sessions.size, 0);
});

test("what is no list of sessions is refused, and changes nothing", () => {
  const machine = new StateMachine(sessionsAfter("a.1@0"));
  machine.apply('{"x": 1}');
  const before = machine.snapshot();
  for (const none of [
    "x",
    "{}",
    "[1]",
    '[["a", 1, 2, 3]]',
    '[["a", 1, 2, 3, -4]]',
    "[[1,1,2,3,4]]",
  ]) {
    assert.equal(machine.restore(`{"y": 2}\n${none}`), false, none);
    assert.equal(machine.snapshot(), before);
  }
});

test("a program has as many sessions as commands at a time, and counts on in each", () => {
  let names = 0;
  let time = 0;
  const sessions = new ClientSessions(
    () => `c${++names}`,
    () => time,
  );
  const [first, second] = [sessions.begin(), sessions.begin()];
  assert.deepEqual([first.client, second.client], ["c1", "c2"]);
  sessions.end(first);
  assert.deepEqual(sessions.begin(), { client: "c1", sequence: 2, opened: 0 });
  sessions.end(second);
  // After this time the session may expire before its next command arrives.
  time = sessionMillis / 2;
  assert.deepEqual(sessions.begin(), { client: "c3", sequence: 1, opened: time });
});

test("a client asks again unless it knows, or can never know, what became of its command", () => {
  const steps = (answer: ClientActionOutcome) =>
    [false, true].map((isInDoubt) => nextStepAfter(answer, isInDoubt).kind);
  assert.deepEqual(steps({ kind: "committed", index: 1, term: 1 }), ["end", "end"]);
  for (const answer of [
    { kind: "superseded", index: 1 },
    { kind: "notLeader", leaderId: null },
    { kind: "busy" },
    { kind: "unanswered" },
    { kind: "refused", reason: { kind: "noLeader" } },
  ] satisfies ClientActionOutcome[]) {
    assert.deepEqual(steps(answer), ["again", "again"]);
  }
  assert.deepEqual(steps({ kind: "sessionExpired", time: 5 }), ["anew", "end"]);
  assert.deepEqual(steps({ kind: "refused", reason: { kind: "badCommand" } }), ["end", "end"]);
});
