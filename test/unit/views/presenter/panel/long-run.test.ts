import assert from "node:assert/strict";
import { test } from "node:test";
import type { Action } from "../../../../../src/cluster/index.ts";
import { History, liveRetention } from "../../../../../src/run/history/index.ts";
import { charactersOf, paperTiming, slice } from "../../../../../src/raft/index.ts";
import { RunWatcher } from "../../../../../src/run/index.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import { leaderIn } from "../../../../../src/trace/index.ts";
import { runsFewerCases } from "../../../../support/case-count.ts";
import { longTest } from "../../../../support/long-test.ts";

// The watchers of a running cluster forget its past, and must still find a new fault.

/** Three watched nodes with a planted bug: they vote for a candidate whose log is too short. */
function watched(snapshotEntries: number, history = new History(liveRetention)) {
  const simulator = new Simulator({
    seed: 1,
    size: 3,
    timing: paperTiming,
    weather: fairWeather,
    snapshots: { entries: snapshotEntries, keep: 8 },
    ignoring: ["up-to-date-log"],
  });
  const watch = new RunWatcher((finding) => history.addFinding(finding));
  simulator.subscribe((event) => {
    history.take(event);
    watch.take(event, history.view);
  });
  simulator.runUntil(2000);
  const act = (action: Action, millis: number): void => {
    simulator.act(`a${simulator.eventCount}`, action);
    simulator.runUntil(simulator.now + millis);
  };
  const submit = (value: string): void => {
    act({ kind: "submit", node: null, command: `{"x": "${value}"}` }, 50);
  };
  /** Lets a follower miss a commit and then stand for election. Returns the checks that notice. */
  const provoke = (): readonly string[] => {
    const node = leaderIn(watch.view)?.id === "n1" ? "n2" : "n1";
    act({ kind: "crash", node }, 100);
    submit("missed");
    simulator.runUntil(simulator.now + 500);
    act({ kind: "restart", node }, 0);
    act({ kind: "timeOut", node }, 1000);
    return watch.findings.map(({ code }) => code);
  };
  return { history, watch, act, submit, provoke };
}

longTest("a planted bug is caught long after the first events are forgotten", () => {
  const events = runsFewerCases ? 300_000 : 1_000_000;
  const { history, watch, submit, provoke } = watched(10_000);
  while (history.count < events) submit(String(history.count));
  assert(history.start.seq > events - 200_000);
  assert.equal(watch.findings.length, 0);
  assert(provoke().includes("leader-completeness"));
});

longTest("long commands are forgotten early, and a planted bug is still caught", () => {
  const { history, watch, submit, provoke } = watched(50);
  for (let count = 0; count < 600; count++) submit(String(count).padEnd(60_000, "a"));
  const kept = history.events(0, history.count).filter(({ kind }) => kind === "requested");
  assert(kept.length > 200 && kept.length < 300, `${kept.length} commands`);
  for (const { log, logStart } of watch.view.nodes.values()) {
    const replaced = charactersOf(slice(log, 1, logStart));
    assert(replaced >= 4_000_000 && replaced < 12_000_000, `${replaced} characters`);
  }
  assert.equal(watch.findings.length, 0);
  assert(provoke().includes("leader-completeness"));
});

test("large snapshots shorten the past, but its newest events stay, also in a branch", () => {
  const { history, act, submit } = watched(50, new History({ keepCharacters: 2000 }));
  submit("a".repeat(1000));
  while (history.count < 5000) act({ kind: "compact", node: "n1" }, 500);
  const kept = history.count - history.start.seq;
  assert(kept >= 2048 && kept <= 2560, `${kept} events`);

  const branch = history.fork(history.count);
  while (history.count < 6500) act({ kind: "compact", node: "n1" }, 500);
  for (const event of history.events(branch.count, history.count)) branch.take(event);
  assert.deepEqual(branch.start, history.start);
});
