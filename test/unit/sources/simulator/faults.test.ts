import assert from "node:assert/strict";
import { test } from "node:test";
import { maxLinkDelayMillis, type Action } from "../../../../src/cluster/index.ts";
import { lastIndex, paperTiming } from "../../../../src/raft/index.ts";
import {
  fairWeather,
  Simulator,
  type SimulatorOptions,
} from "../../../../src/sources/simulator/index.ts";
import {
  causeOfLoss,
  emptyView,
  InFlightMessages,
  Replay,
  viewAfter,
  type TraceEvent,
} from "../../../../src/trace/index.ts";

// Tests what users can do to a simulated cluster. test/unit/sources/live/faults.test.ts does the same to
// a live and to a simulated one.

class Run {
  readonly events: TraceEvent[] = [];
  readonly simulator: Simulator;
  #actions = 0;

  constructor(options: Partial<SimulatorOptions> = {}) {
    this.simulator = new Simulator({
      seed: 1,
      size: 3,
      timing: paperTiming,
      weather: fairWeather,
      ...options,
    });
    this.simulator.subscribe((event) => this.events.push(event));
    this.go(2000);
  }

  get leader(): string {
    const { members } = this.simulator;
    const leads = ({ id }: { readonly id: string }) =>
      this.simulator.stateOf(id)?.role.kind === "leader";
    const leader = members.find(leads)?.id;
    assert(leader, "nobody leads");
    return leader;
  }

  get follower(): string {
    return this.simulator.members.find(({ id }) => id !== this.leader)?.id ?? "";
  }

  get view() {
    return this.events.reduce(viewAfter, emptyView);
  }

  go(millis: number, enough?: () => boolean): void {
    this.simulator.runUntil(this.simulator.now + millis, enough);
  }

  /** Does an action, and returns the events that carry its id. */
  act(action: Action): readonly TraceEvent[] {
    const id = `a${++this.#actions}`;
    this.simulator.act(id, action);
    this.go(0);
    return this.events.filter((event) => "action" in event && event.action === id);
  }

  refusal(action: Action): string | undefined {
    const [event] = this.act(action);
    return event?.kind === "refused" ? event.reason.kind : undefined;
  }

  /** Runs until a message is in flight, and returns its id and when it arrives. */
  message(): { readonly id: number; readonly arrival: number } {
    const count = this.events.length;
    const sent = () => this.events.slice(count).find((event) => event.kind === "sent");
    this.go(1000, () => sent() !== undefined);
    const event = sent();
    assert(event?.kind === "sent" && event.arrival !== null);
    return { id: event.id, arrival: event.arrival };
  }

  arrivalOf(id: number): number | undefined {
    return this.events.find((event) => event.kind === "received" && event.id === id)?.time;
  }
}

test("a partition separates who is in no group, too, and everything heals at once", () => {
  const run = new Run({ size: 5 });
  const [event] = run.act({ kind: "partition", groups: [["n1", "n2"], ["n3"]] });
  assert(event?.kind === "partitioned");
  assert.deepEqual(event.groups, [["n1", "n2"], ["n3"], ["n4"], ["n5"]]);
  assert.equal(run.view.cutLinks.size, 5 * 4 - 2);
  run.act({ kind: "healAll" });
  assert.equal(run.view.cutLinks.size, 0);
  run.go(2000);
  assert(run.leader);
});

test("disturbed links delay and lose what is sent over them, until that is ended", () => {
  const run = new Run({ size: 2 });
  const to = run.follower;
  const delay = { min: 40, max: 60 };
  run.act({ kind: "disturb", from: run.leader, to, delay, loss: 0 });
  const flightTimes = () => {
    const count = run.events.length;
    run.go(100);
    return run.events.slice(count).flatMap((event) => {
      if (event.kind !== "sent" || event.node === to) return [];
      return event.arrival === null ? [null] : [event.arrival - event.time];
    });
  };
  const late = flightTimes();
  assert(late.length > 0 && late.every((millis) => millis !== null && millis >= 45));
  run.act({ kind: "disturb", from: null, to: null, delay, loss: 1 });
  assert(flightTimes().every((millis) => millis === null));
  run.act({ kind: "healAll" });
  run.go(2000);
  const baseline = flightTimes();
  assert(baseline.length > 0 && baseline.every((millis) => millis !== null && millis <= 15));
});

test("a message that a user drops does not arrive, one that is held back is late", () => {
  const run = new Run();
  const dropped = run.message();
  const [loss] = run.act({ kind: "dropMessage", message: dropped.id });
  assert(loss?.kind === "dropped" && causeOfLoss(loss) === "byHand");
  const held = run.message();
  run.act({ kind: "holdMessage", message: held.id, millis: 70 });
  const flights = new InFlightMessages();
  for (const event of run.events) flights.take(event);
  assert.equal(flights.inFlight.get(held.id)?.arrival, held.arrival + 70);
  run.go(200);
  assert.equal(run.arrivalOf(dropped.id), undefined);
  assert.equal(run.arrivalOf(held.id), held.arrival + 70);
});

test("a message that a user doubles arrives twice", () => {
  const run = new Run();
  const { id } = run.message();
  const [event] = run.act({ kind: "duplicateMessage", message: id });
  assert(event?.kind === "duplicated");
  run.go(200);
  assert(run.arrivalOf(id) !== undefined && run.arrivalOf(event.copy) !== undefined);
});

test("a message waits for a node that stands still, and can be dropped or held back meanwhile", () => {
  const run = new Run();
  run.message();
  for (const { id } of run.simulator.members) {
    run.simulator.injectFault(id, { kind: "freeze", millis: 200 });
  }
  run.go(100);
  const flights = new InFlightMessages();
  for (const event of run.events) flights.take(event);
  const [dropped = -1, held = -1] = flights.inFlight.keys();
  run.act({ kind: "dropMessage", message: dropped });
  run.act({ kind: "holdMessage", message: held, millis: 500 });
  const { now } = run.simulator;
  run.go(1000);
  assert.equal(run.arrivalOf(dropped), undefined);
  assert.equal(run.arrivalOf(held), now + 500);
});

test("an election timeout that a user ends deposes a leader in the cluster of the paper", () => {
  const run = new Run();
  const { follower, leader } = run;
  const [event] = run.act({ kind: "timeOut", node: follower });
  assert(event?.kind === "timedOut" && event.node === follower);
  run.go(100);
  assert.equal(run.leader, follower);
  assert.notEqual(run.leader, leader);
  const replay = new Replay();
  for (const each of run.events) replay.take(each);
  for (const { id } of run.simulator.members) {
    assert.deepEqual(replay.stateOf(id), run.simulator.stateOf(id));
  }
});

test("a timeout with its write saves the vote once, and sends the requests in the same instant", () => {
  const kindsAfter = (more: { withWrite?: true }) => {
    const run = new Run();
    const node = run.follower;
    const since = run.events.length;
    const kinds = () =>
      run.events
        .slice(since)
        .filter((event) => "node" in event && event.node === node)
        .map(({ kind }) => kind)
        .filter((kind) => ["saving", "saved", "sent"].includes(kind));
    run.act({ kind: "timeOut", node, ...more });
    const atOnce = kinds();
    run.go(100);
    assert.equal(run.leader, node);
    const count = (kind: string) => kinds().filter((each) => each === kind).length;
    assert.equal(count("saved"), count("saving"));
    return atOnce;
  };
  assert.deepEqual(kindsAfter({}), ["saving"]);
  assert.deepEqual(kindsAfter({ withWrite: true }), ["saving", "saved", "sent", "sent"]);
});

test("a node that must crash in its next write does so in the write of a timeout", () => {
  const run = new Run();
  const node = run.follower;
  run.go(100);
  run.act({ kind: "crash", node, midWrite: true });
  const since = run.events.length;
  run.act({ kind: "timeOut", node, withWrite: true });
  const events = run.events.slice(since);
  assert(events.some((event) => event.kind === "crashed" && event.midWrite === true));
  assert(!events.some(({ kind }) => kind === "sent"));
});

test("a crash in the middle of a write leaves its first half", () => {
  const run = new Run({ size: 1 });
  const { leader: node } = run;
  const before = run.simulator.stateOf(node)?.log;
  assert(before);
  const [planned] = run.act({ kind: "crash", node, midWrite: true });
  assert.equal(planned?.kind, "crashPlanned");
  run.go(1000);
  assert.deepEqual(run.view.nodes.get(node)?.life, { kind: "running", crashPlanned: true });
  for (const x of [1, 2, 3, 4, 5]) {
    run.simulator.act(`x${x}`, { kind: "submit", node, command: `{"x": ${x}}` });
  }
  run.go(1000);
  const crash = run.events.find((event) => event.kind === "crashed");
  assert(crash?.midWrite === true && crash.action === planned.action);
  const [started] = run.act({ kind: "restart", node });
  assert(started?.kind === "started");
  // The first command is written alone, and the others wait for that write.
  assert.equal(lastIndex(started.saved.log), lastIndex(before));
  run.go(1000);
  assert.deepEqual(run.view.nodes.get(node)?.life, { kind: "running" });
});

test("a crash in the middle of the write that is under way comes at once", () => {
  const run = new Run({ size: 1 });
  const { leader: node } = run;
  const before = run.simulator.stateOf(node)?.log;
  assert(before);
  run.simulator.act("x", { kind: "submit", node, command: "{}" });
  run.go(0);
  const events = run.act({ kind: "crash", node, midWrite: true });
  assert.deepEqual(
    events.map(({ kind }) => kind),
    ["crashPlanned", "crashed"],
  );
});

test("what cannot be done to a cluster is refused with the reason", () => {
  const run = new Run();
  const { leader, follower } = run;
  const landed = run.events.find((event) => event.kind === "received")?.id ?? -1;
  const baseline = { min: 0, max: 0 };
  const refusals: readonly (readonly [Action, string])[] = [
    [{ kind: "partition", groups: [["n1", "n7"]] }, "unknownNode"],
    [{ kind: "partition", groups: [["n1"], ["n2", "n1"]] }, "inTwoGroups"],
    [{ kind: "partition", groups: [["n1", "n1"]] }, "inTwoGroups"],
    [{ kind: "disturb", from: "n7", to: null, delay: baseline, loss: 0 }, "unknownNode"],
    [{ kind: "disturb", from: null, to: null, delay: baseline, loss: 1.1 }, "badLoss"],
    [{ kind: "disturb", from: null, to: null, delay: baseline, loss: Number.NaN }, "badLoss"],
    [{ kind: "disturb", from: null, to: null, delay: { min: 2, max: 1 }, loss: 0 }, "badDelay"],
    [{ kind: "disturb", from: null, to: null, delay: { min: -1, max: 1 }, loss: 0 }, "badDelay"],
    [{ kind: "dropMessage", message: landed }, "notInFlight"],
    [{ kind: "duplicateMessage", message: 1e9 }, "notInFlight"],
    [{ kind: "holdMessage", message: landed, millis: 1 }, "notInFlight"],
    [
      { kind: "holdMessage", message: run.message().id, millis: maxLinkDelayMillis + 1 },
      "badDelay",
    ],
    [{ kind: "timeOut", node: "n7" }, "unknownNode"],
    [{ kind: "timeOut", node: leader }, "isLeader"],
  ];
  for (const [action, reason] of refusals) {
    assert.equal(run.refusal(action), reason, JSON.stringify(action));
  }
  run.act({ kind: "crash", node: follower });
  assert.equal(run.refusal({ kind: "timeOut", node: follower }), "notRunning");
  assert.equal(run.refusal({ kind: "crash", node: follower, midWrite: true }), "notRunning");
});
