import assert from "node:assert/strict";
import { test } from "node:test";
import { Checker, checks } from "../../../../../src/rules/checks/index.ts";
import type { Member } from "../../../../../src/cluster/index.ts";
import { History } from "../../../../../src/run/history/index.ts";
import type {
  BeatPicture,
  MomentPicture,
  PanelPicture,
  PanelUpdate,
  SourceInfo,
} from "../../../../../src/views/panel/index.ts";
import { applyPanelUpdate, loadingPanelModel } from "../../../../../src/views/panel/model.ts";
import { entryAt, paperTiming } from "../../../../../src/raft/index.ts";
import {
  fairWeather,
  RandomGenerator,
  Simulator,
} from "../../../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { entryText } from "../../../../../src/views/wording/sentences/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import {
  historyOf,
  runWithMembershipChanges,
  simulateRun,
  type Run,
} from "../../../run/history/runs.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { findingOf } from "../../../../support/findings.ts";
import { longTest } from "../../../../support/long-test.ts";
import {
  guidedSource,
  liveSource,
  pausedSource,
  stoppedSource,
} from "../../../../support/sources.ts";
import { assertWellFormed } from "../../../../support/well-formed.ts";

// Tests the session of a panel that looks at a run: the updates that it gets, and the moment that
// it shows.

type Session = InstanceType<typeof PanelSession>;

const live: SourceInfo = liveSource;

function sessionOf(
  history: History,
  members: readonly Member[],
  source: () => SourceInfo = () => live,
  guided: () => BeatPicture | null = () => null,
): Session {
  return new PanelSession({ history, members, source, guided });
}

/** A session on a whole run. */
function sessionAfter({ events, simulator }: Run, source: SourceInfo = live): Session {
  return sessionOf(historyOf(events), simulator.members, () => source);
}

function opened(update: PanelUpdate | undefined): PanelPicture {
  assert.equal(update?.kind, "opened");
  assert(update?.kind === "opened");
  return update.picture;
}

function movedTo(update: PanelUpdate | undefined): MomentPicture {
  assert.equal(update?.kind, "moved");
  assert(update?.kind === "moved");
  return update.picture;
}

/** The picture after the next update, which may be a whole picture or only its changes. */
function updated(before: PanelPicture | undefined, session: Session): PanelPicture {
  const update = session.nextUpdate();
  if (update?.kind === "opened") return update.picture;
  assert(before);
  if (update === undefined) return before;
  return (
    applyPanelUpdate({ ...loadingPanelModel, picture: before }, update).picture ?? assert.fail()
  );
}

/** The parts of a picture that do not depend on the way to its moment. */
function essence(picture: PanelPicture, lines: number): unknown {
  const { messages: _, flights, events, clock, ...rest } = picture;
  const known = flights.filter(
    ({ end }) => end === null || (end.how !== "received" && end.time >= clock.time - 700),
  );
  const sorted = known.toSorted((one, other) => one.id - other.id);
  return { ...rest, clock, flights: sorted, events: events.slice(events.length - lines) };
}

function assertSame(found: PanelPicture, expected: PanelPicture, where: string): void {
  const lines = expected.events.length;
  for (const { end } of expected.flights) {
    assert(end === null || end.time >= expected.clock.time - 700, `${where}: lost long ago`);
  }
  assert.deepEqual(essence(found, lines), essence(expected, lines), where);
}

longTest("changes put into the picture before give the picture after, live", () => {
  for (let seed = 1; seed <= caseCount(20); seed++) {
    const { events, simulator } = simulateRun(seed);
    const random = new RandomGenerator(seed);
    const history = new History();
    const checker = new Checker(checks, (finding) => history.addFinding(finding));
    const session = sessionOf(history, simulator.members);
    let picture = opened(session.nextUpdate());
    for (const event of events) {
      history.take(event);
      checker.take(event);
      if (!random.happens(0.02)) continue;
      picture = updated(picture, session);
      const fresh = sessionOf(history, simulator.members);
      assertSame(picture, opened(fresh.nextUpdate()), `seed ${seed} at ${event.seq}`);
    }
  }
});

longTest(
  "changes put into the picture before give the picture after, in a past that is played",
  () => {
    for (let seed = 1; seed <= caseCount(20); seed++) {
      const run = simulateRun(seed);
      const session = sessionAfter(run);
      session.seek(40);
      let picture = opened(session.nextUpdate());
      session.playOrPause();
      let looks = 0;
      for (; session.isPlaying; looks++) {
        session.tick(21);
        picture = updated(picture, session);
        if (looks % 5 !== 0 || !session.isPlaying) continue;
        const fresh = sessionAfter(run);
        fresh.request({ kind: "seekTime", time: picture.clock.time });
        fresh.playOrPause();
        assertSame(picture, opened(fresh.nextUpdate()), `seed ${seed} at ${picture.clock.seq}`);
      }
      assert(looks > 20, `seed ${seed} was over after ${looks}`);
      assert(!session.isPast);
      assertSame(picture, opened(sessionAfter(run).nextUpdate()), `seed ${seed} at its end`);
    }
  },
);

longTest("where logs conflict, each node's row has the command of its own entry", () => {
  let conflicts = 0;
  for (let seed = 1; seed <= caseCount(30); seed++) {
    const { events, simulator } = simulateRun(seed);
    const history = historyOf(events);
    const session = sessionOf(history, simulator.members);
    for (let seq = 50; seq < history.count; seq += 97) {
      session.seek(seq);
      const update = session.nextUpdate();
      const { logTable } = update?.kind === "opened" ? update.picture : movedTo(update);
      const { nodes } = history.moment(session.seq).view;
      conflicts += logTable.others.length;
      for (const [id, terms] of Object.entries(logTable.rows)) {
        for (const at of terms.keys()) {
          const index = logTable.first + at;
          const log = nodes.get(id)?.log ?? assert.fail();
          const entry = entryAt(log, index) ?? assert.fail();
          const own = logTable.others.find((other) => other.node === id && other.index === index);
          const said = own?.command ?? logTable.commands[at];
          assert.equal(
            said,
            entry.kind === "noOp" ? "no-op" : entryText(entry, { nameOf: String }),
            `seed ${seed}: ${index} on ${id} at ${seq}`,
          );
        }
      }
    }
  }
  assert(conflicts > 0, "some logs conflict");
});

test("what is copied of a node that is down does not tell what was in its memory", () => {
  const events: TraceEvent[] = [];
  const calm = new Simulator({ seed: 5, size: 1, timing: paperTiming, weather: fairWeather });
  calm.subscribe((event) => events.push(event));
  calm.runUntil(3000, () => false);
  const told = (): string =>
    sessionOf(historyOf(events), calm.members).textOf("n1") ?? assert.fail();
  assert.match(
    told(),
    /^node1: leader\n[^]*log\[\] {8}1 entry \(0 submitted\), [^]*commitIndex {2}1\n/,
  );
  calm.act("a", { kind: "crash", node: "n1" });
  calm.runUntil(3100, () => false);
  assert.match(told(), /^node1: down\n[^]*commitIndex {2}lost\nlastApplied {2}lost$/);
});

longTest("§6: members that come and go are told as they do, live", () => {
  const { events, first, removed } = runWithMembershipChanges();
  const history = new History();
  const session = sessionOf(history, first);
  let picture = opened(session.nextUpdate());
  const told = new Set<string>();
  for (const event of events) {
    history.take(event);
    const update = session.nextUpdate();
    if (update === undefined) continue;
    assertWellFormed(update);
    const after = applyPanelUpdate({ ...loadingPanelModel, picture }, update).picture;
    picture = after ?? assert.fail();
    const ids = picture.members.map(({ id }) => id);
    told.add(ids.join(" "));
    assert.deepEqual(
      picture.nodes.map(({ id }) => id),
      ids,
    );
  }
  const all = ["n1", "n2", "n3", "n4", "n5"];
  const left = all.filter((id) => id !== removed);
  assert.deepEqual([...told], ["n1 n2 n3", "n1 n2 n3 n4", "n1 n2 n3 n4 n5", left.join(" ")]);
  assert.equal(picture.members.at(-1)?.name, "node5");
  const voters = left.filter((id) => id !== "n5");
  const { configuration } = picture.nodes[0] ?? assert.fail();
  assert.deepEqual(configuration, { voters, outgoing: [], learners: ["n5"] });
  const fresh = sessionOf(history, first);
  assertSame(picture, opened(fresh.nextUpdate()), "at the end");
  assert.equal(session.textOf(removed), undefined);
});

test("§6: who travels to before a node was added does not see it, nor one after it has left", () => {
  const { events, first, removed } = runWithMembershipChanges();
  const session = sessionOf(historyOf(events), first);
  const end = opened(session.nextUpdate()).members;
  session.seek(10);
  const before = movedTo(session.nextUpdate());
  assert.deepEqual(
    before.nodes.map(({ id }) => id),
    ["n1", "n2", "n3"],
  );
  assert.notEqual(session.textOf(removed), undefined);
  assert.equal(session.textOf("n4"), undefined);
  session.goLive();
  assert.deepEqual(movedTo(session.nextUpdate()).members, end);
  assert(!end.some(({ id }) => id === removed));
});

test("every update is one that the panel can read", () => {
  const { events, simulator } = simulateRun(3, 100);
  const history = new History();
  const session = sessionOf(history, simulator.members);
  session.request({ kind: "select", selection: { kind: "node", node: "n1" } });
  let read = 0;
  for (const event of events) {
    history.take(event);
    if (event.seq % 50 !== 0) continue;
    if (event.seq % 200 === 0) {
      session.request({ kind: "select", selection: { kind: "entry", index: 3 } });
    }
    const update = session.nextUpdate();
    assertWellFormed(update);
    read++;
  }
  assert(read > 20);
});

test("a node that the page tells of unasked is not selected, so no key means it", () => {
  const { events, simulator } = simulateRun(3, 100);
  const history = new History();
  const session = sessionOf(history, simulator.members);
  for (const event of events) history.take(event);
  session.request({ kind: "inspect", node: "n1" });
  const update = session.nextUpdate();
  assert(update?.kind === "opened" && update.picture.detail?.kind === "node");
  assert.equal(update.picture.detail.node, "n1");
  assert.equal(session.selection, null);
});

test("when nothing happens there is nothing to tell", () => {
  const session = sessionAfter(simulateRun(1));
  opened(session.nextUpdate());
  assert.equal(session.nextUpdate(), undefined);
  session.request({ kind: "look", first: 1, columns: 10 });
  assert.deepEqual(Object.keys(changeOf(session)), ["logTable"]);
  assert.equal(session.nextUpdate(), undefined);
});

test("a picture shows the moment that is shown, or another, and the panel stays where it is", () => {
  const session = sessionAfter(simulateRun(1));
  session.seek(60);
  session.nextUpdate();
  assert.equal(session.opened().picture.clock.seq, 60);
  const earlier = session.timeAt(30);
  assert.equal(session.opened(earlier).picture.clock.time, earlier);
  assert.equal(session.seq, 60);
  const next = session.nextUpdate();
  assert(next === undefined || next.kind === "changed", "the page is told no other moment");
});

test("a panel that was hidden, or has loaded anew, is sent everything", () => {
  const session = sessionAfter(simulateRun(1));
  opened(session.nextUpdate());
  session.reset();
  opened(session.nextUpdate());
  assert.equal(session.request({ kind: "ready" }), undefined);
  opened(session.nextUpdate());
});

test("a message that came and went between two updates is sent, with its end", () => {
  const { events, simulator } = simulateRun(3, 300);
  const history = new History();
  const session = sessionOf(history, simulator.members);
  const told = new Map<number, number | null>();
  for (const event of events) {
    history.take(event);
    if (event.seq % 60 !== 0) continue;
    const update = session.nextUpdate();
    const flights =
      update?.kind === "opened"
        ? [...update.picture.flights, ...update.picture.messages]
        : update?.kind === "changed"
          ? (update.change.flights ?? [])
          : [];
    for (const { id, end } of flights) {
      if (update?.kind === "changed") assert.equal(told.get(id) ?? null, null, `${id} ended twice`);
      told.set(id, end?.time ?? null);
    }
    const landed = update?.kind === "changed" ? (update.change.landed ?? []) : [];
    for (const id of landed) assert(told.has(id), `${id} landed and was never told`);
  }
  session.nextUpdate();
  const sent = events.slice(0, -60).filter((event) => event.kind === "sent");
  assert(sent.length > 200);
  assert(sent.every(({ id }) => told.has(id)));
});

test("while one stands in the past the clock stands, and what is new makes the timeline longer", () => {
  const { events, simulator } = simulateRun(4);
  const half = events.length >> 1;
  const history = historyOf(events.slice(0, half));
  const session = sessionOf(history, simulator.members);
  opened(session.nextUpdate());
  session.seek(100);
  const update = session.nextUpdate();
  const { clock } = movedTo(update);
  assert(
    !("timeline" in movedTo(update)) && update?.kind === "moved" && update.timeline === undefined,
  );
  assert.deepEqual([clock.position, clock.seq, clock.runs], ["past", 100, false]);
  for (const event of events.slice(half)) history.take(event);
  session.tick(1000);
  const change = changeOf(session);
  assert.deepEqual(
    new Set(Object.keys(change)),
    new Set(["clock", "episodes", "timeline", "rules"]),
  );
  assert.equal(change.clock?.seq, 100);
  assert.equal(change.clock?.count, events.length);
  session.goLive();
  assert.equal(movedTo(session.nextUpdate()).clock.position, "live");
});

test("a live clock runs unless the cluster is paused; one that has stopped does not", () => {
  const run = simulateRun(1);
  const runs = (source: SourceInfo) => opened(sessionAfter(run, source).nextUpdate()).clock.runs;
  assert.equal(runs(live), true);
  assert.equal(runs(pausedSource), false);
  assert.equal(runs(stoppedSource), false);
  assert.equal(runs(guidedSource(1)), false);
});

test("a past that has been played to its end is live, or stands there if nothing can follow", () => {
  const run = simulateRun(1);
  for (const source of [live, stoppedSource] as const) {
    const session = sessionAfter(run, source);
    assert.equal(session.playOrPause(), false);
    session.seek(run.events.length - 20);
    assert.equal(session.playOrPause(), true);
    assert(session.isPlaying);
    session.tick(60_000);
    assert(!session.isPlaying);
    assert.equal(session.seq, run.events.length);
    assert.equal(session.isPast, source === stoppedSource);
  }
});

test("a past is played up to a moment and stands still there", () => {
  const session = sessionAfter(simulateRun(1), guidedSource(1));
  session.seek(50);
  session.playTo(120, 2);
  session.tick(1);
  assert(session.isPlaying);
  session.tick(60_000);
  assert.deepEqual([session.seq, session.isPlaying], [120, false]);
});

test("what is stood on may be forgotten; then the panel stands at the first moment there is", () => {
  const { events, simulator } = simulateRun(5, 300);
  const history = historyOf(events.slice(0, 600), 512);
  const session = sessionOf(history, simulator.members);
  session.seek(10);
  assert.equal(opened(session.nextUpdate()).clock.seq, 10);
  for (const event of events.slice(600)) history.take(event);
  const { clock } = movedTo(session.nextUpdate());
  assert(history.start.seq > 10);
  assert.deepEqual([clock.seq, clock.time], [history.start.seq, history.start.time]);
});

test("a run that forgets its beginning says how much, and its timeline begins where it is known", () => {
  const { events, simulator } = simulateRun(5, 300);
  const history = historyOf(events.slice(0, 600), 512);
  const session = sessionOf(history, simulator.members);
  const before = opened(session.nextUpdate());
  assert.equal(before.timeline.forgotten, 0);
  for (const event of events.slice(600)) history.take(event);
  const { seq, time } = history.start;
  assert(seq > 0);
  const fresh = sessionOf(history, simulator.members);
  for (const { timeline } of [updated(before, session), opened(fresh.nextUpdate())]) {
    assert.deepEqual([timeline.forgotten, timeline.start], [seq, time]);
    for (const known of [timeline.leaders, ...Object.values(timeline.lanes)]) {
      assert((known[0]?.from ?? Infinity) <= time, "the timeline is empty at its start");
    }
  }
});

longTest("a step goes over one event, whatever it is, and says which", () => {
  const { events, simulator } = simulateRun(6);
  const session = sessionOf(historyOf(events), simulator.members);
  let picture = opened(session.nextUpdate());
  assert.equal(picture.event, null, "live there are lines enough");
  const told = new Set<string>();
  for (let seq = events.length - 1; seq > events.length - 150; seq--) {
    session.step(-1);
    picture = updated(picture, session);
    assert.deepEqual([picture.clock.seq, picture.event?.seq], [seq, seq]);
    assert.equal(picture.event?.time, events[seq - 1]?.time);
    assert.notEqual(picture.event?.text ?? "", "");
    told.add(events[seq - 1]?.kind ?? "");
  }
  for (const kind of ["received", "sent", "saving", "saved"]) assert(told.has(kind), kind);
  for (let seq = events.length - 148; seq < events.length; seq++) {
    session.step(1);
    assert.equal(session.seq, seq);
  }
  session.step(1);
  assert(!session.isPast);
  session.seek(0);
  session.step(-1);
  assert.equal(session.seq, 0);
});

test("from a calm cluster that is paused, a step back goes back by a heartbeat at most", () => {
  const calm = new Simulator({ seed: 3, size: 5, timing: paperTiming, weather: fairWeather });
  const history = new History();
  calm.subscribe((event) => history.take(event));
  calm.runUntil(10_000);
  const paused: SourceInfo = pausedSource;
  const session = sessionOf(history, calm.members, () => paused);
  const { clock, events } = opened(session.nextUpdate());
  assert(clock.seq - (events.at(-1)?.seq ?? 0) > 2000, "the list leaves heartbeats out");
  session.step(-1);
  const before = movedTo(session.nextUpdate());
  assert.equal(before.clock.seq, clock.seq - 1);
  assert(clock.time - before.clock.time <= paperTiming.heartbeatMillis);
  assert.match(before.event?.text ?? "", /heartbeat|match/);
});

test("the timing is sent once it is known", () => {
  const timing = { electionTimeoutMillis: { min: 1000, max: 2000 }, heartbeatMillis: 300 };
  const slow = new Simulator({ seed: 3, size: 3, timing, weather: fairWeather });
  const history = new History();
  slow.subscribe((event) => history.take(event));
  const session = sessionOf(history, slow.members);
  const before = opened(session.nextUpdate());
  assert.deepEqual(
    before.nodes.map(({ life }) => life),
    ["crashed", "crashed", "crashed"],
  );
  slow.runUntil(10);
  assert.deepEqual(opened(session.nextUpdate()).timing, timing);
  slow.runUntil(50_000);
  assert.notEqual(session.nextUpdate()?.kind, "opened");
});

test("what a check finds is sent when it is found", () => {
  const run = simulateRun(2);
  const history = historyOf(run.events);
  const session = sessionOf(history, run.simulator.members);
  opened(session.nextUpdate());
  const at = history.eventBefore(30);
  const proof = history.eventBefore(20);
  assert(at && proof);
  history.addFinding(findingOf("election-safety", "Two leaders.", at, [proof]));
  const { findings, timeline } = changeOf(session);
  assert.deepEqual(
    findings?.map(({ text, seq, because }) => [text, seq, because[0]?.seq]),
    [["Two leaders.", 30, 20]],
  );
  assert.deepEqual(
    timeline?.marks?.map(({ kind, seq }) => [kind, seq]),
    [["finding", 30]],
  );
  assert.equal(session.nextUpdate(), undefined);
});

test("in the past the lanes show messages that are yet to come, too", () => {
  const run = simulateRun(4);
  const session = sessionAfter(run);
  session.seek(run.events.length >> 1);
  const { messages, clock } = opened(session.nextUpdate());
  assert(messages.some(({ sent, end }) => sent > clock.time && end !== null));
  assert(messages.some(({ sent, end }) => sent < clock.time && end !== null));
});

test("a jump goes from mark to mark, and past the last mark to what is live", () => {
  const session = sessionAfter(simulateRun(6));
  const marks = new Set(opened(session.nextUpdate()).timeline.marks.map(({ seq }) => seq));
  session.seek(0);
  for (let jump = 0; jump < 5; jump++) {
    session.jump(1);
    assert(marks.has(session.seq));
  }
  session.jump(-1);
  session.seek(Math.max(...marks));
  session.jump(1);
  assert(!session.isPast);
  session.seek(0);
  session.jump(-1);
  assert.equal(session.seq, 0);
});

test("the log table follows the end of the longest log, or stands where it was asked to", () => {
  const session = sessionAfter(simulateRun(8, 150));
  const { logTable, nodes } = opened(session.nextUpdate());
  const longest = Math.max(...nodes.map(({ lastLogIndex }) => lastLogIndex));
  assert(longest > 50);
  assert.deepEqual([logTable.last, logTable.first], [longest, longest - 39]);
  assert.equal(logTable.commands.length, 40);
  session.request({ kind: "look", first: 3, columns: 5 });
  const moved = changeOf(session).logTable;
  assert.deepEqual([moved?.first, moved?.commands.length], [3, 5]);
  session.request({ kind: "look", first: 9999, columns: 5 });
  assert.equal(changeOf(session).logTable?.first, longest);
});

test("a request that is not known is refused, and nothing comes of it", () => {
  const session = sessionAfter(simulateRun(1));
  opened(session.nextUpdate());
  for (const hostile of hostileRequests()) {
    const answer = session.request(hostile);
    assert.deepEqual(answer, { kind: "refused", text: "This panel is out of date. Reopen it." });
  }
  assert.equal(session.nextUpdate(), undefined);
});

test("what is asked for within bounds is done, however strange, and throws nothing", () => {
  const session = sessionAfter(simulateRun(1));
  const selections = [
    { kind: "node", node: "nobody" },
    { kind: "node", node: "__proto__" },
    { kind: "entry", index: 0 },
    { kind: "entry", index: Number.MAX_SAFE_INTEGER },
    { kind: "message", id: 123_456_789 },
    { kind: "finding", seq: 7, check: "no-such-check" },
    null,
  ];
  for (const selection of selections) {
    session.request({ kind: "select", selection });
    session.reset();
    assert.equal(opened(session.nextUpdate()).detail, null);
  }
  for (const time of [-1e300, 1e300, 0.5]) {
    session.request({ kind: "seekTime", time });
    assert.doesNotThrow(() => session.nextUpdate());
  }
  session.request({ kind: "seek", seq: Number.MAX_SAFE_INTEGER });
  session.request({ kind: "look", first: Number.MAX_SAFE_INTEGER, columns: 500 });
  assert.doesNotThrow(() => session.nextUpdate());
});

test("a command is handed back to whoever may run it", () => {
  const session = sessionAfter(simulateRun(1));
  const answer = session.request({ kind: "run", command: "crashNode", node: "n2", also: 1 });
  assert.deepEqual(answer, { kind: "run", command: "crashNode", target: { node: "n2" } });
  const other = session.request({ kind: "run", command: "startCluster" });
  assert.deepEqual(other, { kind: "run", command: "startCluster", target: {} });
});

test("the command of an entry is there to be copied, whole and as it stood at the moment", () => {
  const simulator = new Simulator({ seed: 3, size: 3, timing: paperTiming, weather: fairWeather });
  const history = new History();
  simulator.subscribe((event) => history.take(event));
  simulator.runUntil(1000);
  const long = "y".repeat(5000);
  simulator.act("a", { kind: "submit", node: null, command: `{"x": "${long}"}` });
  simulator.runUntil(2000);
  const session = sessionOf(history, simulator.members);
  assert.equal(session.commandAt(1), "empty (no-op)");
  assert.equal(session.commandAt(2), `x="${long}"`);
  assert.equal(session.commandAt(3), undefined);
  session.seek(10);
  assert.equal(session.commandAt(2), undefined);
});

test("the stop of a tour is sent when it changes", () => {
  const { events, simulator } = simulateRun(1);
  let stop: BeatPicture | null = null;
  const source: SourceInfo = guidedSource(1);
  const session = sessionOf(
    historyOf(events),
    simulator.members,
    () => source,
    () => stop,
  );
  assert.equal(opened(session.nextUpdate()).beat, null);
  stop = {
    of: "tour",
    at: 0,
    count: 2,
    isThere: true,
    text: "A",
    paragraphs: [],
    section: "",
    focus: null,
    choices: [],
    guess: null,
    chapters: [],
    sketch: null,
    end: null,
  };
  assert.deepEqual(changeOf(session), { beat: stop });
  assert.equal(session.nextUpdate(), undefined);
});

function changeOf(session: Session) {
  const update = session.nextUpdate();
  assert(update?.kind === "changed");
  return update.change;
}

function hostileRequests(): readonly unknown[] {
  const deep: unknown[] = [];
  let inner = deep;
  for (let level = 0; level < 10_000; level++) {
    const next: unknown[] = [];
    inner.push(next);
    inner = next;
  }
  return [
    undefined,
    null,
    0,
    "ready",
    [],
    deep,
    {},
    { kind: "toString" },
    { kind: "__proto__" },
    { kind: { kind: "ready" } },
    { kind: "seek" },
    { kind: "seek", seq: -1 },
    { kind: "seek", seq: 1.5 },
    { kind: "seek", seq: Infinity },
    { kind: "seek", seq: "7" },
    { kind: "seekTime", time: NaN },
    { kind: "seekTime", time: Infinity },
    { kind: "run", command: "workbench.action.terminal.new" },
    { kind: "run", command: "constructor" },
    { kind: "run", command: "crashNode", node: 7 },
    { kind: "run", command: "crashNode", node: "n".repeat(201) },
    { kind: "look", first: 1, columns: 0 },
    { kind: "look", first: 1, columns: 501 },
    { kind: "look", first: -1, columns: 5 },
    { kind: "look", columns: 5 },
    { kind: "select" },
    { kind: "select", selection: { kind: "node" } },
    { kind: "select", selection: { kind: "entry", index: "3" } },
    { kind: "select", selection: { kind: "finding", seq: 1, check: deep } },
  ];
}
