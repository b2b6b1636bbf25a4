import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { suggestEntry } from "../../../../src/commands/cluster/suggest-entry.ts";
import { playScenarioFile } from "../../../../src/commands/scenarios/play-scenario-file.ts";
import { Run } from "../../../../src/run/index.ts";
import { scenarioSource } from "../../../../src/sources/scenario/index.ts";
import { leaderIn, linkName, type TraceEvent } from "../../../../src/trace/index.ts";
import { until } from "../../../support/until.ts";
import { scriptedContext } from "../scripted-host.ts";

const manual = readFileSync(join(import.meta.dirname, "../../../../docs/lab.md"), "utf8");

/** A user who presses the buttons of the panel. */
function user(context: TestContext) {
  const parts = scriptedContext(context);
  const { lab, panel, run } = parts;
  const view = () => lab.view ?? assert.fail("no cluster runs");
  const picture = () => panel.session?.opened().picture ?? assert.fail("no run");
  const row = (text: string) =>
    until(`a row with "${text}"`, () =>
      picture().episodes?.find((each) => each.text.includes(text)),
    );
  return {
    ...parts,
    view,
    picture,
    row,
    press: (command: string, target = {}) =>
      run(`raftLab.${command}`, { webviewSection: "button", ...target }),
    rowOfManual: (text: string) => {
      assert(manual.includes(`"${text}"`), `docs/lab.md does not quote "${text}"`);
      return row(text);
    },
    play: (lines: string) => {
      const open: Parameters<typeof playScenarioFile>[0]["open"] = async (task, signal) => {
        const played = new Run(scenarioSource(task));
        return { ...(await played.start(signal)), run: played };
      };
      const text = `title T\nshows S\nnodes 3\n${lines}`;
      return playScenarioFile(
        { name: "a.raft", text, open, openPuzzle: undefined, playedToEnd() {} },
        parts,
      );
    },
  };
}

/** Three idle nodes, which have committed entry 2. */
async function threeNodes(context: TestContext, seed = 1) {
  const parts = user(context);
  await parts.run("raftLab.startSimulation", { size: 3, seed, speed: 100 });
  await parts.run("raftLab.submitEntry", "x=0");
  await until(
    "the commit on all nodes",
    () =>
      [...parts.view().nodes.values()].every(({ lastApplied }) => lastApplied >= 2) || undefined,
  );
  const leader = { node: leaderIn(parts.view())?.id ?? "" };
  return { ...parts, leader, follower: { node: leader.node === "n1" ? "n2" : "n1" } };
}

// The five experiments of docs/lab.md. test/window/experiments.ts has their clicks.

test("a leader in the minority cannot commit, and a click explains its own entry", async (context) => {
  const { press, leader, rowOfManual, host, panel, view } = await threeNodes(context);
  await press("isolateNode", leader);
  host.type("x=1");
  void press("submitEntryToNode", leader);
  await rowOfManual("can never be committed");
  panel.session?.select({
    kind: "entry",
    index: 3,
    term: view().nodes.get(leader.node)?.currentTerm ?? 0,
  });
  assert.match(
    JSON.stringify(panel.session?.nextUpdate()),
    /never be committed, because entry 3 of term/,
  );
});

test("a write survives a partition because the client sends it again", async (context) => {
  const { press, leader, row, rowOfManual } = await threeNodes(context);
  await Promise.all([press("isolateNode", leader), press("submitEntry", { text: "x=1" })]);
  const [retry, commit] = [
    await row("The client resends x=1"),
    await rowOfManual("on the second try"),
  ];
  assert(retry.time < commit.time);
});

test("after a leader's crash, its entry can be lost until a majority has saved it", async (context) => {
  const { press, leader, row, rowOfManual, view } = await threeNodes(context);
  await press("playOrPause");
  void press("submitEntry", { text: "x=1" });
  await row("needs 1 more copy");
  await press("crashNode", leader);
  await rowOfManual("can be lost");
  await press("stepForward");
  assert(view().paused);
  assert([...view().nodes.values()].every(({ savedIndex }) => savedIndex === 3));
  await row("is safe");
});

test("a node with an old log cannot win", async (context) => {
  const { press, follower, rowOfManual } = await threeNodes(context);
  await press("crashNode", follower);
  await press("submitEntry", { text: "x=1" });
  await press("playOrPause");
  await press("restartNode", follower);
  await press("timeOutNode", follower);
  await rowOfManual("too many voters have a newer log");
});

test("a leader that is cut off refuses a read", async (context) => {
  const { press, leader, rowOfManual } = await threeNodes(context);
  await press("isolateNode", leader);
  await press("readValue", { ...leader, name: "x" });
  await rowOfManual("no majority confirms that it leads");
});

// The means for other experiments.

test("a user's Crash never loses the pending write", async (context) => {
  for (let seed = 1; seed <= 4; seed++) {
    const { press, leader, row, view, lab } = await threeNodes(context, seed);
    await press("playOrPause");
    void press("submitEntry", { text: "x=1" });
    await row("needs 1 more copy");
    await press("crashNode", leader);
    assert.equal(view().nodes.get(leader.node)?.savedIndex, 3);
    await press("restartNode", leader);
    assert.equal(view().nodes.get(leader.node)?.savedIndex, 3);
    await lab.stop();
  }
});

test("the client tries a node that the user has chosen once, but resends for a program", async (context) => {
  for (const isByUser of [true, false]) {
    const { press, run, leader, row, lab, host } = await threeNodes(context);
    await press("playOrPause");
    const entry = { ...leader, text: "x=1" };
    const result = isByUser ? press("submitEntry", entry) : run("raftLab.submitEntry", entry);
    await row("needs 1 more copy");
    await press("crashNode", leader);
    await press("playOrPause");
    assert.match(JSON.stringify(await result), isByUser ? /does not resend/ : /"index":3/);
    await row("is committed along with");
    const requests = lab.running?.history.events(0, Infinity).filter(isRequest);
    assert.deepEqual([requests?.length, host.shown], [isByUser ? 2 : 3, []]);
  }
});

const isRequest = ({ kind }: TraceEvent) => kind === "requested";

test("a user's partition replaces the one before, but Isolate adds its cuts", async (context) => {
  const { press, view, host } = await threeNodes(context);
  const cuts = () => view().cutLinks.size;
  await press("partition", { nodes: ["n1"] });
  await press("partition", { nodes: ["n2"] });
  assert.deepEqual([cuts(), view().cutLinks.has(linkName("n1", "n3"))], [4, false]);
  assert.match(JSON.stringify(await press("partition", { nodes: ["n2"] })), /already cut off/);
  await press("isolateNode", { node: "n1" });
  assert.equal(cuts(), 6);
  host.press(0);
  await press("partition");
  assert.deepEqual([cuts(), view().cutLinks.has(linkName("n2", "n3"))], [4, false]);
});

test("a message that has left over a cut link is lost, however the link is healed", async (context) => {
  type Parts = Awaited<ReturnType<typeof threeNodes>>;
  const heals: readonly (readonly [(parts: Parts) => Promise<unknown>, number])[] = [
    [({ press }) => press("healEverything"), 2],
    [
      ({ press, leader, follower }) => press("healLink", { from: leader.node, to: follower.node }),
      1,
    ],
    [({ press, follower }) => press("partition", { nodes: [follower.node] }), 1],
    [({ run }) => run("raftLab.healEverything", {}), 2],
  ];
  for (const [heal, dropped] of heals) {
    const parts = await threeNodes(context);
    const { press, leader, row, lab, picture } = parts;
    await press("playOrPause");
    await press("isolateNode", leader);
    void press("submitEntry", { text: "x=1" });
    await row("is stuck on");
    await heal(parts);
    const { history } = lab.running ?? assert.fail();
    const withEntry = [...history.moment(history.count).inFlight.values()].filter(
      ({ message }) => message.kind === "AppendEntries" && message.entries.length > 0,
    );
    assert.equal(withEntry.length, 2 - dropped);
    const rows = picture().episodes?.filter(
      ({ text }) => text === "The messages on cut links are lost",
    );
    assert.equal(rows?.length, Math.min(dropped, 1));
  }
});

test("a step of an idle cluster ends, and a program's step does nothing", async (context) => {
  const { press, run, host, view, lab } = await threeNodes(context);
  await press("playOrPause");
  const count = lab.running?.history.count;
  await run("raftLab.stepForward", {});
  assert.equal(lab.running?.history.count, count);
  await press("stepForward");
  assert.deepEqual(
    [view().paused, host.done.at(-1)],
    [true, "No node changed for a whole election timeout."],
  );
});

test("the client's wait, and an entry that was not stored, get a row", async (context) => {
  const { press, run, leader, follower, row, picture } = await threeNodes(context);
  await press("crashNode", follower);
  await press("crashNode", leader);
  void press("submitEntry", { text: "p=1" });
  await row("The client waits for a leader, to send p=1");
  await press("playOrPause");
  assert.match(JSON.stringify(await run("raftLab.submitEntry", "q=1")), /q=1 was not stored/);
  await row("q=1 was not stored");
  assert.equal(picture().unstored?.command, '{"q": 1}');
});

test("a fault in the past happens in a branch, and a cancelled one leaves none", async (context) => {
  const { press, lab, panel, view } = await threeNodes(context);
  const original = lab.running;
  panel.session?.seek(3);
  await press("crashNode");
  assert.deepEqual([lab.running === original, panel.session?.seq], [true, 3]);
  // In VS Code, this would take the focus from a question of the command, and so cancel it.
  const show = context.mock.method(panel, "show");
  await press("crashNode", { node: "n2" });
  assert.equal(show.mock.callCount(), 0);
  assert.deepEqual(
    [view().nodes.get("n2")?.life.kind, view().nodes.get("n1")?.currentTerm],
    ["crashed", 0],
  );
  await press("closeSimulation");
  assert.deepEqual([view().nodes.get("n2")?.life.kind, panel.session?.seq], ["running", 3]);
});

test("a fault in a lesson happens in a branch, from which the user returns", async (context) => {
  const { play, press, panel, view } = user(context);
  await play("run 1 s");
  const lesson = panel.run;
  await press("timeOutNode", { node: "n2" });
  assert.equal(view().nodes.get("n2")?.role, "candidate");
  await press("closeSimulation");
  assert.equal(panel.run, lesson);
});

test("a fault at the first event of a lesson happens when its nodes have started", async (context) => {
  for (const lines of ["run 1 s", "by hand\nelect n1 by n2"]) {
    const { play, press, panel, view, host } = user(context);
    await play(lines);
    panel.session?.seek(0);
    await press("crashNode", { node: "n3" });
    assert.deepEqual([view().nodes.get("n3")?.life.kind, host.shown], ["crashed", []]);
  }
});

test("logs without steps open as a paused simulation in their highest term", async (context) => {
  const { play, view, host, picture } = user(context);
  await play("node n1 log 1 2\nnode n2 log 1");
  assert.deepEqual(
    [...view().nodes.values()].map(({ currentTerm }) => currentTerm),
    [2, 2, 2],
  );
  assert.deepEqual([view().paused, host.shown, picture().findings], [true, [], []]);
  await play("node n1 log 1 1 3\nnode n2 log 1 2 3");
  assert.equal(picture().findings[0]?.check, "log-matching");
  await play("node n1 log 1 2\nnode n2 log 1\nrun 1 ms");
  assert.match(host.shown.at(-1)?.text ?? "", /^a.raft, line 5: n2 starts before term 2/);
});

test("common ways to type an entry get a suggestion, which only a user can take", async (context) => {
  for (const text of [
    "set x 5",
    "SET x=5",
    "x: 5",
    '{"term": 2, "command": {"x": 5}}',
    '{"index": 1, "term": 2, "command": "x=5"}',
    '{"term": 2, "command": "SET x 5"}',
  ])
    assert.equal(suggestEntry(text), '{"x": 5}');
  assert.equal(suggestEntry('set q="where a=1"'), '{"q": "where a=1"}');
  for (const text of ["x=1, y=2", "x=1 y=2", "set x=1 y=2"])
    assert.equal(suggestEntry(text), '{"x": 1, "y": 2}');
  for (const text of [
    "x=1",
    "x=[1, 2]",
    'x="a, b=2"',
    "set 130",
    "city=Bern, CH",
    'x="a b=2"',
    "x = 1",
    "note: call me",
    "http://a",
    "10:30",
    '{"x": 1}',
  ])
    assert.equal(suggestEntry(text), undefined);
  const { press, run, host, picture } = await threeNodes(context);
  for (const choice of [0, 1]) {
    host.press(choice);
    await press("submitEntry", { text: "set x 5" });
  }
  await run("raftLab.submitEntry", "set x 5");
  const [asTyped, suggested, byProgram] = picture().logTable.commands.slice(-3);
  assert.match(asTyped ?? "", /set x 5/);
  assert.deepEqual([suggested, byProgram], ["x=5", asTyped]);
});
