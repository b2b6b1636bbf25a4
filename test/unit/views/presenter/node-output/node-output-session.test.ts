import assert from "node:assert/strict";
import { test } from "node:test";
import { NodeOutput } from "../../../../../src/run/node-output/index.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { NodeOutputLines } from "../../../../../src/views/presenter/node-output/node-output-lines.ts";
import { NodeOutputPump } from "../../../../../src/views/presenter/node-output/node-output-pump.ts";
import { NodeOutputSession } from "../../../../../src/views/presenter/node-output/node-output-session.ts";
import type { NumberedLine, NodeOutputUpdate } from "../../../../../src/views/node-output/index.ts";
import { paperTiming } from "../../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import { leaderIn, type TraceEvent } from "../../../../../src/trace/index.ts";

const never = () => false;

/** A simulated cluster of three whose leader takes entries and crashes. */
class Run {
  readonly simulator = new Simulator({
    seed: 5,
    size: 3,
    timing: paperTiming,
    weather: fairWeather,
  });
  readonly history: History;
  readonly events: TraceEvent[] = [];
  #actions = 0;

  constructor(keep?: number) {
    this.history = new History(keep === undefined ? {} : { keep });
    this.simulator.subscribe((event) => {
      this.history.take(event);
      this.events.push(event);
    });
    this.go(3000);
  }

  get leader(): string {
    return leaderIn(this.history.moment(this.history.count).view)?.id ?? "n1";
  }

  go(millis: number): this {
    this.simulator.runUntil(this.simulator.now + millis);
    return this;
  }

  submit(count: number): this {
    for (let at = 0; at < count; at++) {
      const command = `{"x": ${at}}`;
      this.simulator.act(`a${this.#actions++}`, { kind: "submit", node: null, command });
      this.go(60);
    }
    return this;
  }

  crashLeader(): string {
    const { leader } = this;
    this.simulator.act(`a${this.#actions++}`, { kind: "crash", node: leader });
    this.go(3000);
    return leader;
  }

  get live(): { readonly seq: number; readonly isPast: boolean } {
    return { seq: this.history.count, isPast: false };
  }

  session(): NodeOutputSession {
    const { history } = this;
    return new NodeOutputSession({
      history,
      members: this.simulator.members,
      hasFiles: () => true,
    });
  }
}

function opened(
  update: NodeOutputUpdate | undefined,
): Extract<NodeOutputUpdate, { kind: "opened" }> {
  assert.equal(update?.kind, "opened");
  return update;
}

test("the lines are those of the files, in the order of time", () => {
  const run = new Run().submit(3);
  run.crashLeader();
  const lines = new NodeOutputLines(run.history, run.simulator.members);
  assert(lines.read(never));
  const found = lines.between(lines.start, lines.end);
  for (const { id } of run.simulator.members) {
    const writer = new NodeOutput(id, run.simulator.members);
    const written = run.events.flatMap((event) =>
      event.node === id ? writer.linesFor(event).map(({ text }) => text) : [],
    );
    assert(written.length > 5);
    assert.deepEqual(
      found.filter(({ node }) => node === id).map(({ text }) => text),
      written,
    );
  }
  assert.deepEqual(
    found.map(({ seq }) => seq),
    found.map(({ seq }) => seq).toSorted((one, other) => one - other),
  );
});

test("a long past is read in slices, and nothing is sent twice", () => {
  const run = new Run().submit(20);
  const lines = new NodeOutputLines(run.history, run.simulator.members);
  let slices = 1;
  while (!lines.read(() => true)) slices++;
  assert(slices > 3, `only ${slices} slices`);
  const whole = new NodeOutputLines(run.history, run.simulator.members);
  whole.read(never);
  assert.deepEqual(lines.between(0, lines.end), whole.between(0, whole.end));
});

test("what is kept is bounded, and lines keep their numbers", () => {
  const run = new Run().submit(80);
  const lines = new NodeOutputLines(run.history, run.simulator.members, { keep: 100 });
  lines.read(never);
  assert(lines.end > 300);
  assert(lines.end - lines.start <= 110);
  const [first] = lines.between(lines.start, lines.end);
  assert.equal(first?.at, lines.start);
});

test("node output whose beginning is forgotten still knows the term and who leads", () => {
  const run = new Run(600).submit(120);
  assert(run.history.start.seq > 0);
  const lines = new NodeOutputLines(run.history, run.simulator.members);
  lines.read(never);
  const leading = lines.between(0, lines.end).filter(({ node }) => node === run.leader);
  assert(leading.length > 5);
  assert(leading.every(({ term, role }) => term > 0 && role === "leader"));
});

test("the page is sent everything, then what is new, and nothing while nothing is", () => {
  const run = new Run();
  const session = run.session();
  session.read(never);
  const first = opened(session.nextUpdate(run.live));
  assert.equal(first.metadata.nodes.filter(({ what }) => what === "leader").length, 1);
  assert.equal(session.nextUpdate(run.live), undefined);
  const crashed = run.crashLeader();
  session.read(never);
  const second = session.nextUpdate(run.live);
  assert.equal(second?.kind, "changed");
  assert.equal(second.lines[0]?.at, first.lines.length);
  const signs = second.lines.map(({ node, sign }) => `${node === crashed} ${sign}`);
  assert(signs.indexOf("true down") < signs.indexOf("false leads"));
  assert.equal(second.metadata.nodes.find(({ id }) => id === crashed)?.what, "down");
});

test("a page that was loaded anew is sent everything again", () => {
  const run = new Run();
  const session = run.session();
  session.read(never);
  const { lines } = opened(session.nextUpdate(run.live));
  session.onRequest({ kind: "ready" });
  assert.deepEqual(opened(session.nextUpdate(run.live)).lines, lines);
});

test("the page has the lines around the panel's moment, however old that is", () => {
  const run = new Run().submit(250);
  const session = run.session();
  session.read(never);
  const newest = opened(session.nextUpdate(run.live));
  assert(newest.metadata.hasEarlier);
  const seq = 200;
  const past = opened(session.nextUpdate({ seq, isPast: true }));
  assert.equal(past.metadata.moment, seq);
  assert(past.metadata.hasLater);
  assert((past.lines[0]?.seq ?? Infinity) < seq && (past.lines.at(-1)?.seq ?? 0) > seq);
  // The page gets new lines only when the panel is live again.
  run.submit(2);
  session.read(never);
  assert.equal(session.nextUpdate({ seq, isPast: true }), undefined);
  const back = opened(session.nextUpdate(run.live));
  assert.equal(back.metadata.moment, null);
  assert.equal(back.metadata.hasLater, false);
});

test("the page can look at earlier lines, and gets few at a time", () => {
  const run = new Run().submit(250);
  const session = run.session();
  session.read(never);
  const seen: NumberedLine[][] = [];
  let update = opened(session.nextUpdate(run.live));
  for (;;) {
    assert(update.lines.length <= 900);
    seen.push([...update.lines]);
    if (!update.metadata.hasEarlier) break;
    const first = update.lines[0]?.at ?? 0;
    session.onRequest({ kind: "look", at: first });
    update = opened(session.nextUpdate(run.live));
    assert(update.lines.some(({ at }) => at === first));
  }
  assert.equal(update.lines[0]?.at, 0);
  assert(seen.length > 2);
});

test("nobody who does not look costs anything, and a long past costs others no turn", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const posted: NodeOutputUpdate[] = [];
  const slices: number[] = [];
  let [time, isVisible, left] = [0, false, 5];
  const update: NodeOutputUpdate = { kind: "closed", why: "noCluster" };
  const session = {
    read(isLate: () => boolean): boolean {
      const begin = time;
      while (!isLate()) time++;
      slices.push(time - begin);
      return --left <= 0;
    },
    nextUpdate: () => update,
  };
  const pump = new NodeOutputPump({
    shown: () => ({ session, moment: { seq: 0, isPast: false }, isPlaying: false }),
    closed: () => update,
    post: (each) => Promise.resolve(posted.push(each)),
    isVisible: () => isVisible,
    failed: (error) => assert.fail(String(error)),
    now: () => time,
  });
  const pass = async (millis: number) => {
    time += millis;
    t.mock.timers.tick(millis);
    for (let turn = 0; turn < 5; turn++) await Promise.resolve();
  };
  pump.requestUpdate();
  await pass(1000);
  assert.deepEqual(slices, []);
  isVisible = true;
  pump.requestUpdate();
  for (let turn = 0; turn < 5; turn++) await pass(0);
  assert.equal(posted.length, 1);
  assert.equal(slices.length, 5);
  assert(
    slices.every((millis) => millis < 10),
    String(slices),
  );
  // However often something happens, the page gets only a few updates a second.
  for (let at = 0; at < 100; at++) {
    pump.requestUpdate();
    await pass(10);
  }
  assert(posted.length > 3 && posted.length < 10, String(posted.length));
  pump.dispose();
});

test("while a past is played, the node output is looked at a few times a second", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  let [time, looks] = [0, 0];
  const session = { read: () => true, nextUpdate: () => void looks++ };
  const pump = new NodeOutputPump({
    shown: () => ({ session, moment: { seq: 0, isPast: true }, isPlaying: true }),
    closed: () => ({ kind: "closed", why: "noCluster" }),
    post: () => Promise.resolve(),
    isVisible: () => true,
    failed: (error) => assert.fail(String(error)),
    now: () => time,
  });
  pump.requestUpdate();
  for (; time < 1000; time++) {
    t.mock.timers.tick(1);
    for (let turn = 0; turn < 4; turn++) await Promise.resolve();
  }
  assert(looks > 3 && looks < 10, `${looks} looks`);
  pump.dispose();
});
