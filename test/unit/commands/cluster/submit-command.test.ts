import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { ClientSessions, type Action } from "../../../../src/cluster/index.ts";
import { submitEntry } from "../../../../src/commands/cluster/submit-command.ts";
import { WaitingEntries } from "../../../../src/commands/lab/waiting-entries.ts";
import { slice } from "../../../../src/raft/index.ts";
import { leaderIn } from "../../../../src/trace/index.ts";
import { until } from "../../../support/until.ts";
import { RunWatcher } from "../../../../src/run/index.ts";
import { createNameLookup } from "../../../../src/views/wording/sentences/index.ts";
import { SampleCluster } from "../../../support/sample-pictures.ts";
import { scriptedContext, ScriptedHost } from "../scripted-host.ts";

interface PanelState {
  isVisible: boolean;
  run: string;
  session: { isPast: boolean };
}

/** Submits an entry to a leader that is cut off. `heal` lets a new leader replace it. */
async function submitToCutOffLeader(context: TestContext, shows: Partial<PanelState>) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const host = new ScriptedHost();
  const cluster = new SampleCluster(3, 4);
  const { simulator, history } = cluster;
  const { members } = simulator;
  const watch = new RunWatcher(() => {});
  simulator.subscribe((event) => watch.take(event));
  let actions = 0;
  const running = {
    run: "ours",
    watch,
    history,
    cluster: { members, known: members },
    format: { nameOf: createNameLookup(members) },
    waitingEntries: new WaitingEntries(watch),
    sessions: new ClientSessions(
      () => "client",
      () => 0,
    ),
    perform: (action: Action, signal: AbortSignal) => {
      const outcome = watch.outcomes.of(`s${++actions}`, signal);
      simulator.act(`s${actions}`, action);
      cluster.run(100);
      return outcome;
    },
  };
  cluster.elect();
  const old = cluster.leader ?? "";
  cluster.act({
    kind: "partition",
    groups: [[old], ["n1", "n2", "n3"].filter((id) => id !== old)],
  });
  const panel: PanelState = { isVisible: true, run: "ours", session: { isPast: false }, ...shows };
  const progress = context.mock.method(host, "withProgress").mock;
  const entry = { text: "x=1", node: old };
  const call = { running, host, panel, isByUser: () => false };
  const answer: unknown = Reflect.apply(submitEntry, undefined, [entry, call]);
  const wait = async () => {
    await setImmediate();
    context.mock.timers.tick(3000);
    await setImmediate();
  };
  await wait();
  const heal = () => {
    context.mock.timers.reset();
    cluster.run(60_000, () => cluster.leader !== old);
    cluster.act({ kind: "healAll" });
    cluster.run(6000);
    return answer;
  };
  const said = `x=1 was never committed, and was replaced on ${running.format.nameOf(old)}.`;
  return { host, panel, progress, wait, heal, said };
}

for (const [name, shows] of Object.entries({
  "is hidden": { isVisible: false },
  "shows another run": { run: "lesson" },
  "shows the past": { session: { isPast: true } },
})) {
  test(`if the panel ${name}, notifications say that an entry waits and was replaced`, async (context) => {
    const { host, progress, heal, said } = await submitToCutOffLeader(context, shows);
    assert.equal(progress.callCount(), 1);
    assert.deepEqual(await heal(), { refused: said });
    assert.deepEqual(host.shown, [
      { kind: "message", text: said, choices: ["Submit to the Leader"] },
    ]);
  });
}

test("no notification repeats the panel, and a program still gets its result", async (context) => {
  const { host, progress, heal, said } = await submitToCutOffLeader(context, {});
  assert.deepEqual(await heal(), { refused: said });
  assert.deepEqual([progress.callCount(), host.shown], [0, []]);
});

test("if the user hides the panel while an entry waits, a notification takes over", async (context) => {
  const { panel, progress, wait } = await submitToCutOffLeader(context, {});
  await wait();
  assert.equal(progress.callCount(), 0);
  panel.isVisible = false;
  await wait();
  assert.equal(progress.callCount(), 1);
});

/** A simulation with a leader. `stored` returns the commands in the leader's log. */
async function withLeader(context: TestContext) {
  const { host, lab, run, panel } = scriptedContext(context);
  await run("raftLab.startSimulation", { size: 3, seed: 7, speed: 100 });
  const { watch } = lab.running ?? assert.fail("no simulation");
  const leader = await until("a leader", () => leaderIn(watch.view));
  const stored = () =>
    slice((leaderIn(watch.view) ?? leader).log, 1).flatMap((entry) =>
      entry.kind === "command" ? [entry.command] : [],
    );
  return { host, run, stored, panel, follower: leader.id === "n1" ? "n2" : "n1" };
}

/** A simulation that is too slow to elect a leader during a test. */
async function withoutLeader(context: TestContext) {
  const scripted = scriptedContext(context);
  await scripted.run("raftLab.startSimulation", { size: 3, seed: 7, speed: 0.01 });
  await until("three nodes", () => scripted.lab.running?.watch.view.nodes.size === 3 || undefined);
  return scripted;
}

test("a pause during an election offers Resume, and the waiting entry is then committed", async (context) => {
  const { host, run } = await withoutLeader(context);
  const result = run("raftLab.submitEntry", "y=2");
  await setImmediate();
  await run("raftLab.pauseCluster");
  await until("the offer", () => host.shown.find(({ text }) => text.includes("entry waits")));
  await run("raftLab.setSpeed", 100);
  await run("raftLab.resumeCluster");
  assert.match(JSON.stringify(await result), /"index":2,/);
});

test("without a leader, a refusal gives the reason that holds at that moment", async (context) => {
  const { host, run } = await withoutLeader(context);
  for (const [command, argument, reason, choices] of [
    ["raftLab.crashNode", "n1", /no leader yet/, []],
    ["raftLab.pauseCluster", undefined, /while the cluster is paused/, ["Resume"]],
    ["raftLab.isolateNode", "n2", /no node can reach a majority/, ["Heal"]],
    ["raftLab.crashNode", "n2", /once a majority of the nodes is running/, ["Restart Node"]],
  ] as const) {
    await run(command, argument);
    await run("raftLab.readValue", { name: "x" });
    assert.match(host.shown.at(-1)?.text ?? "", reason);
    assert.deepEqual(host.shown.at(-1)?.choices, choices);
  }
});

test("a JSON object in the box is the command, but a program's text stays a string", async (context) => {
  const { host, run, stored } = await withLeader(context);
  for (const text of ['{"data_id": 2}', ' {"a":"b=c","n":1.0} ', "x={}"]) {
    host.type(text);
    await run("raftLab.submitEntry");
  }
  await run("raftLab.submitEntry", '{"data_id": 2}');
  await run("raftLab.submitEntry", { text: "{}" });
  assert.deepEqual(stored(), [
    '{"data_id": 2}',
    '{"a": "b=c", "n": 1.0}',
    '{"x": {}}',
    String.raw`{"data": "{\"data_id\": 2}"}`,
    '{"data": "{}"}',
  ]);
});

test("an object that a follower has refused is still an object when it goes to the leader", async (context) => {
  const { host, run, stored, follower } = await withLeader(context);
  const refuse = context.mock.method(host, "refuse");
  host.type('{"data_id": 2}');
  await run("raftLab.submitEntryToNode", follower);
  const offer = refuse.mock.calls[0]?.arguments[1] ?? assert.fail("no offer");
  await run(offer.command, offer.argument);
  assert.deepEqual(stored(), ['{"data_id": 2}']);
});

test("the box says what is wrong with an object, and does not take it", async (context) => {
  const { host, run } = await withLeader(context);
  const ask = context.mock.method(host, "askText");
  await run("raftLab.submitEntry");
  const { validate } = ask.mock.calls[0]?.arguments[0] ?? assert.fail("no box");
  for (const [text, problem] of [
    ["{'data_id': 3, 'ok': True}", /Type \{"data_id": 3, "ok": true\}\./],
    ["{data_id: 2}", /not a valid JSON object yet\. Write it like \{"data_id": 2\}/],
    ['{"data_id": 2', /not a valid JSON object/],
    ['{"a": 1, ', /not a valid JSON object/],
    ["{x=1}", /not a valid JSON object/],
    ["{ }", /Only a new leader appends an empty entry/],
    [`{"a": ${"[".repeat(64)}${"]".repeat(64)}}`, /nested too deeply/],
    [`{"a": "${"é".repeat(20_000)}"}`, /too long/],
  ] as const) {
    const { isAcceptable, message } = validate(text);
    assert.equal(isAcceptable, false);
    assert.match(message?.message ?? "", problem);
  }
});

test("an entry for a paused cluster offers Resume unless the panel shows it, and is committed after it", async (context) => {
  const { host, run, stored, panel } = await withLeader(context);
  await run("raftLab.pauseCluster");
  const answer = run("raftLab.submitEntry", "x=1");
  await until("the entry", () => stored()[0]);
  panel.session?.seek(1);
  const notice = await until("a notice", () => host.shown.find(({ kind }) => kind === "message"));
  const text = "The cluster is paused. Your entry waits until you resume it.";
  assert.deepEqual(notice, { kind: "message", text, choices: ["Resume"] });
  await run("raftLab.resumeCluster");
  assert.match(JSON.stringify(await answer), /"index":2/);
  assert.deepEqual(stored(), ['{"x": 1}']);
});
