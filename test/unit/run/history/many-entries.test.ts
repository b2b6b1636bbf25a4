import assert from "node:assert/strict";
import { Checker, checks } from "../../../../src/rules/checks/index.ts";
import { StateMachine } from "../../../../src/cluster/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import { lastIndex, paperTiming } from "../../../../src/raft/index.ts";
import {
  computeBranchPoint,
  fairWeather,
  recipeFromBranchPoint,
  Simulator,
} from "../../../../src/sources/simulator/index.ts";
import { TraceDecoder, TraceEncoder } from "../../../../src/sources/saved/codec/codec.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { longTest } from "../../../support/long-test.ts";

const options = {
  timing: paperTiming,
  weather: fairWeather,
  snapshots: { entries: 2_000, keep: 100 },
};

longTest("a run of many entries keeps the newest ones, but the values of all", () => {
  const history = new History({ keep: 2_000 });
  const { members, commands } = run(history);
  const end = history.moment(history.count);
  const down = end.view.nodes.get("n1");
  assert(down !== undefined && down.life.kind === "crashed" && down.lastApplied > 20_000);

  for (const { id, log, lastApplied } of end.view.nodes.values()) {
    assert(log.start > 0 && log.length < 15_000, `${id} has ${log.length} entries`);
    const machine = new StateMachine();
    for (const command of commands.slice(0, lastApplied + 1)) if (command) machine.apply(command);
    assert.deepEqual([...history.stateMachine(id, end)], [...machine.values], id);
  }

  // The crash is no longer known, so the view and the snapshot tell what is on the disk.
  assert(!history.events(0, history.count).some(({ kind }) => kind === "crashed"));
  const past = computeBranchPoint(history, history.count, { members, known: members });
  const branch = new Simulator(recipeFromBranchPoint(past, { ...options, seed: 2 }).options);
  const events: TraceEvent[] = [];
  const checker = new Checker(checks, undefined, "everything", end);
  branch.subscribe((event) => {
    events.push(event);
    checker.take(event);
  });
  branch.act("up", { kind: "restart", node: "n1" });
  branch.act("more", { kind: "submit", node: null, command: '{"x0": "more"}' });
  branch.runUntil(branch.now + 2_000);
  assert(events.some(({ kind }) => kind === "answered"));
  assert.deepEqual(checker.findings, []);
  const start = events.find((event) => event.kind === "started");
  assert(start?.node === "n1" && start.saved.snapshot !== undefined);
  assert.equal(lastIndex(start.saved.log), down.savedIndex);
  assert.equal(branch.stateOf("n1")?.commitIndex, branch.stateOf("n2")?.commitIndex);

  const about = { members, date: null, run: null };
  const decoder = new TraceDecoder();
  for (const line of new TraceEncoder().beginning(about, end)) if (line !== "") decoder.take(line);
  assert.deepEqual(decoder.problems, []);
  assert.deepEqual(decoder.from?.snapshots, end.snapshots);
});

/** Runs a cluster. After many entries, n1 crashes. The result has the command at each index. */
function run(history: History) {
  const simulator = new Simulator({ ...options, seed: 1, size: 3 });
  const commands: string[] = [];
  simulator.subscribe((event) => {
    history.take(event);
    if (event.kind !== "applied") return;
    for (const [at, entry] of event.entries.entries()) {
      commands[event.first + at] = entry.kind === "command" ? entry.command : "";
    }
  });
  simulator.runUntil(1_000);
  const submit = (turn: number, count: number) => {
    for (let at = 0; at < count; at++) {
      const command = `{"x${at % 50}": ${turn}, "only ${turn}": ${at}}`;
      simulator.act(`${turn} ${at}`, { kind: "submit", node: null, command });
    }
    simulator.runUntil(simulator.now + 100);
  };
  for (let turn = 0; turn < 45; turn++) submit(turn, 500);
  simulator.act("down", { kind: "crash", node: "n1" });
  for (let turn = 45; turn < 200; turn++) submit(turn, 2);
  return { members: simulator.members, commands };
}
