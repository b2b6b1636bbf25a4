import assert from "node:assert/strict";
import { test } from "node:test";
import { ClientSessions, type Action } from "../../../../../src/cluster/index.ts";
import { History } from "../../../../../src/run/history/index.ts";
import { commandIds, type CommandId } from "../../../../../src/hosts/vscode/ui/manifest.ts";
import { OpenRuns } from "../../../../../src/hosts/vscode/window/open-runs.ts";
import { paperTiming, unreachable } from "../../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import {
  emptyView,
  leaderIn,
  viewAfter,
  type ClusterView,
} from "../../../../../src/trace/index.ts";
import { Bookmarks } from "../../../../../src/views/presenter/panel/bookmarks.ts";
import { inEnglish } from "../../../../../src/views/wording/sentences/index.ts";
import type { AllCommands } from "../../../../../src/hosts/vscode/commands.ts";
import { vscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { allCommands, runCommand } = await import("../../../../../src/hosts/vscode/commands.ts");

/** Three nodes: n1 is down, the others are up. */
const { members, view, history } = threeNodes();
const follower = ["n2", "n3"].find((id) => id !== leaderIn(view)?.id) ?? assert.fail();

function threeNodes(): {
  members: Simulator["members"];
  view: ClusterView;
  history: History;
} {
  const cluster = new Simulator({ seed: 7, size: 3, timing: paperTiming, weather: fairWeather });
  let now: ClusterView = emptyView;
  const whole = new History();
  cluster.subscribe((event) => {
    now = viewAfter(now, event);
    whole.take(event);
  });
  cluster.runUntil(1000);
  cluster.act("a1", { kind: "crash", node: "n1" });
  cluster.runUntil(3000);
  return { members: cluster.members, view: now, history: whole };
}

type Shows = "past" | "tour" | "scenario" | "run" | "recording";

const descriptions = {
  tour: { about: { kind: "simulation" } },
  scenario: { about: { kind: "scenario" } },
  run: { about: null, file: {} },
  recording: { about: { kind: "recording" } },
};

const answers: Partial<Record<Action["kind"], object>> = {
  read: { kind: "read", index: 1, value: "1" },
  submit: { kind: "committed", index: 1, term: 1 },
};

/** The extension with a running cluster, and a panel that shows something else. */
function extension(shows: Shows, isVisible = true) {
  const calls = vscodeCalls(vscode);
  /** The actions on the running cluster, and the questions about its present state. */
  const done: string[] = [];
  const does = (what: string, answer?: unknown) => () => (done.push(what), Promise.resolve(answer));
  const running = {
    cluster: { members, known: members },
    history,
    watch: { view, findings: [], until: () => Promise.resolve(true), onLeader: () => () => {} },
    files: {
      compareFiles: does("check", []),
      settled: does("open"),
      filesOf: () => ({ account: "", log: "" }),
    },
    sessions: new ClientSessions(
      () => "client",
      () => 0,
    ),
    words: { say: inEnglish, nameOf: (id: string) => id.replace("n", "node") },
    perform: ({ kind }: Action) => {
      const answer = answers[kind];
      return does(kind, answer ? { kind: "answered", node: "n2", answer } : { kind: "done" })();
    },
  };
  const nothing = () => {};
  const session = {
    isPast: shows === "past",
    selection: { kind: "node", node: "n2" },
    speed: 1,
    seq: 0,
    bookmarks: new Bookmarks(),
    isKept: () => true,
    timeAt: () => 0,
    goLive: () => void (session.isPast = false),
    playOrPause: () => true,
    step: nothing,
    jump: nothing,
    textOf: () => "",
    commandAt: nothing,
  };
  const guest =
    shows === "past"
      ? undefined
      : { history: new History(), members, description: descriptions[shows] };
  const panel = {
    isVisible,
    guest,
    guide: shows === "tour" ? { play: () => false } : undefined,
    session,
    isOpen: true,
    hasFocus: true,
    focusReturned: nothing,
    refresh: nothing,
    show: nothing,
    explore: (other: undefined) => void (panel.guest = other),
  };
  const lab = {
    state: { kind: "running" },
    started: { kind: "running" },
    running,
    view,
    stop: does("stop"),
    closeFront: nothing,
    runs: new OpenRuns(),
  };
  Object.assign(vscode.commands, {
    executeCommand: (id: string, ...given: readonly unknown[]) => {
      const ours = commandIds.find((each) => each === id);
      return ours === undefined ? Promise.resolve() : run(ours, ...given);
    },
  });
  Object.assign(vscode.Uri, { file: (fsPath: string) => ({ fsPath }) });
  Object.assign(vscode.env, { clipboard: { writeText: nothing } });
  const parts = {
    lab,
    panel,
    channel: { info: nothing, show: nothing },
    lastRun: { settled: nothing, keepForgotten: nothing },
    extension: {
      extension: { id: "" },
      extensionUri: {},
      globalState: { get: nothing },
      workspaceState: { get: nothing },
    },
  };
  const recordings = {
    record: nothing,
    findFailure: nothing,
    runSeedAgain: nothing,
    goToCode: nothing,
    showFinding: nothing,
    explainRun: nothing,
  };
  // The stand-ins have only what commands use.
  const state = {
    language: { restart: nothing },
    guide: { start: nothing, go: nothing, end: nothing },
    practice: { practise: nothing },
    recordings: () => recordings,
  };
  const all: AllCommands = Reflect.apply(allCommands, undefined, [state]);
  const run = (id: CommandId, ...given: readonly unknown[]): Promise<unknown> =>
    Reflect.apply(runCommand, undefined, [all[id], given, parts]);
  const isLive = () => panel.guest === undefined && !session.isPast;
  return { run, done, calls, isLive };
}

/** What a command does if a user calls it while the panel shows the past. */
type Meaning =
  /** Returns to live. Does its work if the user then chooses the one row that says what it will do. */
  | { readonly kind: "again"; readonly node: string; readonly does: string }
  /** Returns to live, and asks the user, who now sees the cluster as it is. */
  | { readonly kind: "asks" }
  /**
   * Returns to live, and does its work at once: nothing is lost by it, or it is clear what the user
   * wants.
   */
  | { readonly kind: "does"; readonly does: string }
  /** Opens files of the running cluster, which hold the past as well. */
  | { readonly kind: "opens" }
  /** Does not concern the running cluster, but the run that the panel shows, or files. */
  | { readonly kind: "apart" };

const asks: Meaning = { kind: "asks" };
const opens: Meaning = { kind: "opens" };
const apart: Meaning = { kind: "apart" };
const again = (does: string, node = "n2"): Meaning => ({ kind: "again", node, does });
const does = (what: string): Meaning => ({ kind: "does", does: what });

const meanings: Readonly<Record<CommandId, Meaning>> = {
  "raftLab.startCluster": apart,
  "raftLab.startSimulation": apart,
  "raftLab.leaveOutRule": apart,
  "raftLab.closeSimulation": apart,
  "raftLab.goOnFromHere": apart,
  "raftLab.showRun": apart,
  "raftLab.stopCluster": does("stop"),
  "raftLab.crashNode": again("crash"),
  "raftLab.restartNode": again("restart", "n1"),
  "raftLab.transferLeadership": again("transfer", follower),
  "raftLab.takeSnapshot": again("compact"),
  "raftLab.submitEntry": asks,
  "raftLab.submitEntryToNode": asks,
  "raftLab.pauseCluster": does("pause"),
  "raftLab.resumeCluster": does("resume"),
  "raftLab.setSpeed": asks,
  "raftLab.openNodeAccount": opens,
  "raftLab.openReplicatedLog": opens,
  "raftLab.checkCluster": does("check"),
  "raftLab.checkLogs": apart,
  "raftLab.playLogs": apart,
  "raftLab.teachForm": apart,
  "raftLab.goToSameEntry": apart,
  "raftLab.treatAsRaftLog": apart,
  "raftLab.restartLanguageServer": apart,
  "raftLab.showOutput": apart,
  "raftLab.showPanel": apart,
  "raftLab.followAccounts": apart,
  "raftLab.playOrPause": apart,
  "raftLab.stepForward": apart,
  "raftLab.stepBack": apart,
  "raftLab.nextEvent": apart,
  "raftLab.previousEvent": apart,
  "raftLab.goLive": apart,
  "raftLab.addBookmark": apart,
  "raftLab.removeBookmark": apart,
  "raftLab.nextBookmark": apart,
  "raftLab.previousBookmark": apart,
  "raftLab.goToBookmark": apart,
  "raftLab.runUntil": apart,
  "raftLab.copyNodeState": apart,
  "raftLab.copyEntry": apart,
  "raftLab.startTour": apart,
  "raftLab.tourNext": apart,
  "raftLab.tourBack": apart,
  "raftLab.endTour": apart,
  "raftLab.openWalkthrough": apart,
  "raftLab.breakFile": apart,
  "raftLab.readValue": asks,
  "raftLab.addNode": asks,
  "raftLab.removeNode": asks,
  "raftLab.partition": asks,
  "raftLab.isolateNode": again("partition"),
  "raftLab.healEverything": does("healAll"),
  "raftLab.cutLink": asks,
  "raftLab.healLink": asks,
  "raftLab.disturbNetwork": asks,
  "raftLab.dropMessage": asks,
  "raftLab.duplicateMessage": asks,
  "raftLab.holdMessage": asks,
  "raftLab.timeOutNode": again("timeOut", follower),
  "raftLab.crashMidWrite": again("crash"),
  "raftLab.practise": apart,
  "raftLab.playScenario": apart,
  "raftLab.closeScenario": apart,
  "raftLab.saveRun": apart,
  "raftLab.writeReport": apart,
  "raftLab.exportPicture": apart,
  "raftLab.openRun": apart,
  "raftLab.openLastRun": apart,
  "raftLab.closeRun": apart,
  "raftLab.recordTest": apart,
  "raftLab.findFailure": apart,
  "raftLab.runSeedAgain": apart,
  "raftLab.goToCode": apart,
  "raftLab.showFinding": apart,
  "raftLab.explainRun": apart,
  "raftLab.markClass": apart,
  "raftLab.startOwnNodes": apart,
  "raftLab.runFaultSeries": apart,
  "raftLab.openNodesFile": apart,
};

/**
 * The ways in which a user calls a command: from the palette or by a key, and by a button or a menu
 * of the panel.
 */
const byHand = (node: string): readonly (readonly unknown[])[] => [
  [],
  [{ webviewSection: "node", node }],
  [{ scheme: "webview-panel", path: "webview-panel/webview-raftLab.panel-1" }],
];

test("what is asked for while the panel shows the past is done to nothing that is not seen", async () => {
  for (const id of commandIds) {
    const meaning = meanings[id];
    const ways = byHand(meaning.kind === "again" ? meaning.node : "n2");
    // A command for files would take such an argument for a file.
    for (const given of meaning.kind === "apart" ? [[]] : ways) {
      const { run, done, calls, isLive } = extension("past");
      // Without an argument, these commands ask for a node.
      if (meaning.kind === "opens") calls.press(0);
      await run(id, ...given);
      const where = `${id} ${JSON.stringify(given)}`;
      switch (meaning.kind) {
        case "again":
        case "asks":
          assert.deepEqual(done, [], where);
          assert.equal(calls.shown.length, 1, where);
          assert(isLive(), where);
          break;
        case "does":
          assert.deepEqual(done, [meaning.does], where);
          assert(isLive(), where);
          break;
        case "opens":
          assert.deepEqual(done, ["open"], where);
          break;
        case "apart":
          assert.deepEqual(done, [], where);
          break;
        default:
          unreachable(meaning);
      }
    }
  }
});

test("what was asked for in the past is done when the user says so, or when it is asked for again", async () => {
  for (const id of commandIds) {
    const meaning = meanings[id];
    if (meaning.kind !== "again") continue;
    const menu = { webviewSection: "node", node: meaning.node };
    const { run, done, calls } = extension("past");
    await run(id, menu);
    const [asked, ...others] = calls.shown;
    // A notification would still ask when the work is done.
    assert.equal(asked?.kind, "pick", id);
    assert.deepEqual(others, []);
    assert.match(asked.choices.join(), new RegExp(`^[^,]*${meaning.node.replace("n", "node")}`));
    assert.deepEqual(done, []);
    await run(id, menu);
    assert.deepEqual(done, [meaning.does]);

    const other = extension("past");
    other.calls.press(0);
    await other.run(id, menu);
    assert.deepEqual(other.done, [meaning.does], `the row of ${id}`);
  }
});

test("while the panel shows a tour, a scenario, a saved run or a recorded test, a command can do nothing to the cluster but stop it", async () => {
  for (const shows of ["tour", "scenario", "run", "recording"] as const) {
    for (const id of commandIds) {
      const { run, done, calls, isLive } = extension(shows);
      const { kind } = meanings[id];
      await run(id, ...(kind === "opens" ? [{ selected: true }] : []));
      if (id === "raftLab.stopCluster") {
        assert.deepEqual([done, isLive()], [["stop"], true]);
        continue;
      }
      assert.deepEqual(done, [], id);
      // If the panel plays a run, `setSpeed` sets the speed of the playing, not that of the
      // cluster.
      if (kind === "apart" || (id === "raftLab.setSpeed" && shows !== "tour")) continue;
      assert.equal(isLive(), false, id);
      assert.match(calls.shown[0]?.text ?? "", /not your cluster\. (?:End|Close) the/, id);
    }
  }
});

test("a program that says what it means, and the tree, are not kept waiting", async () => {
  const calls: readonly (readonly [CommandId, unknown, string])[] = [
    ["raftLab.crashNode", "node2", "crash"],
    ["raftLab.crashNode", { node: "n2" }, "crash"],
    ["raftLab.crashNode", members[1], "crash"],
    ["raftLab.restartNode", "n1", "restart"],
    ["raftLab.transferLeadership", { node: follower }, "transfer"],
    ["raftLab.takeSnapshot", "n2", "compact"],
    ["raftLab.submitEntry", "x=1", "submit"],
    ["raftLab.setSpeed", 2, "setSpeed"],
    ["raftLab.addNode", "voter", "addNode"],
    ["raftLab.removeNode", { node: "n2", isConfirmed: true }, "removeNode"],
    ["raftLab.readValue", "x", "read"],
    ["raftLab.partition", { groups: [["node1"], ["node2", "node3"]] }, "partition"],
    ["raftLab.isolateNode", "node2", "partition"],
    ["raftLab.healEverything", {}, "healAll"],
    ["raftLab.cutLink", { from: "node1", to: "n2", isOneWay: true }, "cutLink"],
    ["raftLab.healLink", { from: "n1", to: "n2", isOneWay: true }, "healLink"],
    ["raftLab.disturbNetwork", { loss: 0.1 }, "disturb"],
    ["raftLab.dropMessage", 1, "dropMessage"],
    ["raftLab.duplicateMessage", { message: 1 }, "duplicateMessage"],
    ["raftLab.holdMessage", { message: 1, millis: 100 }, "holdMessage"],
    ["raftLab.timeOutNode", follower, "timeOut"],
    ["raftLab.crashMidWrite", { node: "n2" }, "crash"],
    // These calls come from a button above the tree, where no node has the focus.
    ["raftLab.pauseCluster", undefined, "pause"],
  ];
  for (const shows of ["past", "tour"] as const) {
    for (const [id, given, what] of calls) {
      const { run, done, isLive } = extension(shows);
      await run(id, given);
      assert.deepEqual(done, [what], id);
      assert.equal(isLive(), false, id);
    }
  }
});

test("a panel behind another editor keeps nobody waiting", async () => {
  const { run, done } = extension("past", false);
  await run("raftLab.restartNode");
  assert.deepEqual(done, ["restart"]);
});

test("a key of the panel means the node that was selected in the past", async () => {
  const { run, done, calls } = extension("past");
  await run("raftLab.crashNode", { selected: true });
  assert.deepEqual(done, []);
  assert.deepEqual(calls.shown[0]?.choices, ["Crash node2"]);
  await run("raftLab.crashNode", { selected: true });
  assert.deepEqual(done, ["crash"]);
});

test("nodes and links that were chosen in the past are cut when the user says so", async () => {
  const section = { webviewSection: "button" };
  const cases: readonly (readonly [CommandId, object, string, string])[] = [
    ["raftLab.partition", { nodes: ["n1", "n2"] }, "Cut Off node1, node2", "partition"],
    ["raftLab.cutLink", { from: "n1", to: "n2", isOneWay: true }, "Cut node1 → node2", "cutLink"],
    [
      "raftLab.healLink",
      { from: "n1", to: "n2", isOneWay: true },
      "Heal node1 → node2",
      "healLink",
    ],
  ];
  for (const [id, target, named, what] of cases) {
    const { run, done, calls, isLive } = extension("past");
    calls.press(0);
    await run(id, { ...section, ...target });
    assert(isLive(), id);
    assert.deepEqual(calls.shown[0]?.choices, [named]);
    assert.deepEqual(done, [what], `the row of ${id}`);
  }
});

test("a message of the past is not taken for one that is on its way now", async () => {
  for (const id of ["raftLab.dropMessage", "raftLab.holdMessage"] as const) {
    const { run, done, calls, isLive } = extension("past");
    await run(id, { webviewSection: "message", message: 7 });
    assert(isLive());
    assert.match(
      calls.shown[0]?.text ?? "",
      /^The panel is live again, and that message is in the past\./,
    );
    assert.deepEqual(done, []);
  }
});
