import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { History } from "../../../../../src/run/history/index.ts";
import { playFromStart } from "../../../../../src/commands/scenarios/show-scenario.ts";
import { openScenario } from "../../../../../src/hosts/vscode/scenarios/open-scenario.ts";
import { parseScenario, runScenario } from "../../../../../src/sources/scenario/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { PanelSession, sessionOptionsOf } from "../../../../../src/views/presenter/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { watchedSource } from "../../../../support/sources.ts";
import { workerThread } from "../thread.ts";

const root = join(import.meta.dirname, "../../../../..");
const thread = workerThread("scenario");
const { signal } = new AbortController();
const lesson = readFileSync(join(root, "scenarios/without-majority-commits.raft"), "utf8");

/** A scenario of three nodes with these steps. The first step is on line 4. */
const scenario = (steps: string) => `title  A test\nshows  It works.\nnodes  3\n${steps}\n`;

async function opened(text: string, keep = 100_000) {
  const run = await openScenario({ thread, text, signal, keep });
  assert(run.kind === "played", JSON.stringify(run));
  return { ...run, history: run.run.history, members: run.run.members };
}

/** The panel just after a scenario was run. */
async function played(text: string, keep?: number) {
  const run = await opened(text, keep);
  let ends = 0;
  const session = new PanelSession({ ...sessionOptionsOf(run.run), playedToEnd: () => ends++ });
  playFromStart(run.scenario, session);
  /** Plays until the session stops by itself. Returns how long that took, in real milliseconds. */
  const arrive = (): number => {
    let millis = 0;
    for (; session.isPlaying && millis < 600_000; millis += 33) session.tick(33);
    return millis;
  };
  const told = () => {
    session.reset();
    const update = session.nextUpdate();
    assert(update?.kind === "opened");
    return update.picture;
  };
  return { run, session, arrive, told, ends: () => ends };
}

longTest(
  "the thread hands over the trace of the scenario, event for event, and how it went",
  async () => {
    const { history, outcome } = await opened(lesson);
    const parsed = parseScenario(lesson);
    assert(parsed.kind === "scenario");
    const events: TraceEvent[] = [];
    assert.deepEqual(
      runScenario(parsed.scenario, (event) => events.push(event)),
      outcome,
    );
    assert.deepEqual(history.events(0, history.count), events);
  },
);

longTest("a text that is no scenario is told by its problems, and nothing is run", async () => {
  const text = scenario("run 1 s\ncrash n4");
  const said = await openScenario({ thread, text, signal, keep: 1024 });
  assert(said.kind === "problems");
  assert.deepEqual(
    said.problems.map(({ line, column }) => [line, column]),
    [[5, 7]],
  );
});

test("a run that is cancelled ends, however long it would have taken", async () => {
  const cancelling = new AbortController();
  const text = scenario("repeat 1000\nrun 500 ms\nagree 20 commands on all within 1 s\nend");
  const running = openScenario({ thread, text, signal: cancelling.signal, keep: 1024 });
  setTimeout(() => cancelling.abort(), 300);
  await assert.rejects(running, { name: "AbortError" });
});

longTest(
  "of a long run the beginning is shown, or the part in which something first went wrong",
  async () => {
    const long = "repeat 80\nrun 500 ms\nend";
    const sound = await played(scenario(long), 1024);
    const { history, outcome } = sound.run;
    assert(outcome.events > 2048);
    assert.deepEqual([history.start.seq, history.count], [0, 1024]);
    const { source } = sound.told();
    assert.equal(source.lesson?.total, outcome.events);

    const broken = await played(scenario(`${long}\nexpect no leader\n${long}`), 1024);
    const [failure] = broken.run.outcome.failures;
    assert(failure !== undefined && failure.events > 1024);
    assert(broken.run.history.start.seq > 0);
    assert(broken.run.history.start.seq < failure.events);
    assert.equal(broken.run.history.count, failure.events + 512);
    assert.deepEqual(
      broken.told().findings.map(({ seq }) => seq),
      [failure.events],
    );
  },
);

longTest(
  "of a run that goes wrong late, the panel has the newest events as they were, and the members",
  async () => {
    const text = scenario(
      "expect leader within 5 s\nadd voter\nrepeat 80\nrun 500 ms\nend\nexpect no leader\nrun 5 s",
    );
    const { history, members, outcome } = await opened(text, 1024);
    const [failure] = outcome.failures;
    assert(failure !== undefined && failure.events > 2048);
    const parsed = parseScenario(text);
    assert(parsed.kind === "scenario");
    const whole = new History();
    runScenario(parsed.scenario, (event) => whole.take(event));
    const { start, count } = history;
    assert(start.seq > 1024 && count > failure.events);
    assert.deepEqual(history.events(start.seq, count), whole.events(start.seq, count));
    for (const seq of [start.seq, count]) {
      assert.deepEqual(history.moment(seq), whole.moment(seq));
    }
    assert.deepEqual(
      members.map(({ id }) => id),
      ["n1", "n2", "n3", "n4"],
    );
  },
);

longTest("what is missed only at the end of a long run is shown with its end", async () => {
  const long = "breaks  election-safety\nrepeat 80\nrun 500 ms\nend";
  const { history, outcome } = await opened(scenario(long), 1024);
  assert.equal(outcome.failures[0]?.events, outcome.events);
  assert.equal(history.count, outcome.events);
  assert(history.start.seq > 0);
});

longTest(
  "a lesson is played from where all nodes are up, slowly, to each thing that breaks",
  async () => {
    const { run, session, arrive, told } = await played(lesson);
    assert.equal(session.seq, 3);
    assert(told().nodes.every(({ life }) => life === "running"));
    assert.deepEqual(told().clock.runs, true);
    const breaks = run.outcome.expected.map(({ at }) => at.seq + 1);
    assert(breaks.length > 2);
    for (const [turn, seq] of breaks.entries()) {
      if (turn > 0) session.playOrPause();
      const millis = arrive();
      assert.equal(session.seq, seq);
      assert(millis > 0 && millis < 10_000, `${millis} ms to event ${seq}`);
    }
    session.playOrPause();
    arrive();
    assert.equal(session.seq, run.history.count);
  },
);

longTest(
  "a scenario that is at its end begins anew, whether it was played to there or not",
  async () => {
    const { run, session, arrive } = await played(scenario("run 500 ms"));
    arrive();
    assert.equal(session.seq, run.history.count);
    for (const toEnd of [() => {}, () => session.goLive()]) {
      toEnd();
      assert(session.playOrPause());
      assert.equal(session.seq, 0);
      assert(arrive() > 1000);
      assert.equal(session.seq, run.history.count);
    }
  },
);

longTest(
  "a scenario counts as played when it has run to its end, not after a jump there",
  async () => {
    const { session, arrive, ends } = await played(scenario("run 500 ms"));
    session.goLive();
    session.tick(33);
    assert.equal(ends(), 0);
    session.playOrPause();
    arrive();
    session.tick(33);
    assert.equal(ends(), 1);
  },
);

longTest(
  "a scenario is played as fast as one says, also if it is under way or was paused",
  async () => {
    const { run, session, arrive, told } = await played(scenario("run 500 ms"));
    const takes = (speed: number) => {
      assert.equal(told().clock.speed, speed);
      const late = arrive() - run.history.end / speed;
      assert(late >= 0 && late <= 33, `${late} ms too late at ${speed}`);
    };
    takes(0.05);
    session.playOrPause();
    session.setSpeed(0.5);
    takes(0.5);
    session.playOrPause();
    session.playOrPause();
    session.setSpeed(1);
    assert.equal(told().clock.speed, 1);
    session.playOrPause();
    takes(1);
  },
);

test("the panel is told what a lesson is called, what it shows and which rule is left out", async () => {
  const { told } = await played(lesson);
  const { source, members, findings, timeline } = told();
  assert.deepEqual(source, {
    ...watchedSource,
    about: {
      kind: "scenario",
      name: "A client is told that its command is committed, but only the leader has it",
    },
    lesson: {
      shows: "If a leader commits without a majority (§5.3), a single crash can lose the entry.",
      total: null,
      isByHand: true,
    },
    without: [
      {
        text: "A leader commits an entry only after a majority of the nodes has stored it.",
        section: "§5.3",
      },
    ],
  });
  assert.deepEqual(
    members.map(({ id, name }) => `${id} ${name}`),
    ["n1 node1", "n2 node2", "n3 node3"],
  );
  assert(findings.some(({ check }) => check === "leader-completeness"));
  const marks = timeline.marks.filter(({ kind }) => kind === "finding");
  assert.equal(marks.length, findings.length);
});

longTest(
  "a line that fails is found where it failed, with what it says and what was so instead",
  async () => {
    const { session, arrive, told } = await played(
      scenario("expect leader within 5 s\nexpect no leader\nexpect role follower on all\nrun 1 s"),
    );
    arrive();
    const { findings, clock, reason } = told();
    assert.deepEqual(
      findings.map(({ check, seq }) => [check, seq]),
      [
        ["scenario", session.seq],
        ["scenario", session.seq],
      ],
    );
    assert(clock.seq < clock.count);
    assert.equal(findings[0]?.text, "Line 5: “expect no leader”.");
    assert.match(
      findings[0]?.details ?? "",
      /^after \d+ ms this is not true: node\d is the leader$/,
    );
    assert.equal(reason?.seq, clock.seq);
    assert.deepEqual(
      reason.why.slice(0, 2).map(({ text }) => text),
      findings.map(({ details }) => details),
    );
  },
);
