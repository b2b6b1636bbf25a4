import assert from "node:assert/strict";
import { test } from "node:test";
import {
  addToOpenRuns,
  calledBy,
  kindOfOtherRun,
  runNotice,
} from "../../../../../src/commands/index.ts";
import { createChecklist } from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress } from "../../../../features/teaching/support/check-lab-progress.ts";
import { clusterSituation } from "../../../../../src/features/teaching/commands/checklist/cluster-situation.ts";
import type { Run } from "../../../../../src/run/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { finishedRun } from "../../../../support/finished-run.ts";
import { lessonRun, lessonText } from "../../../../support/lesson-run.ts";
import { startReplayedCluster } from "../../../../support/replayed-cluster.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";
import {
  clickLink,
  passUntil,
  press,
  withManualLab,
  type ManualLab,
} from "../../../commands/manual-lab.ts";
import { pick } from "../../../run/history/runs.ts";
import { standInForVscode } from "../vscode-stand-in.ts";
import { longTest } from "../../../../support/long-test.ts";

standInForVscode();
const vscode = await import("vscode");
const { NodesView } = await import("../../../../../src/hosts/vscode/window/nodes-view.ts");
const { StatusBar } = await import("../../../../../src/hosts/vscode/window/status-bar.ts");
const { liveClusterCommands } = await import("../../../../../src/hosts/vscode/cluster/commands.ts");

const nothing = () => {};
const sample = new SampleCluster(3, 3);
sample.elect();
const events = sample.history.events(0, sample.history.count);
const ofFile = {
  about: null,
  recorded: "everything",
  file: { name: "a.rafttrace", problem: null },
} as const;
const ofTest = {
  about: { kind: "recording", test: "TestA" },
  recorded: new Set<never>(),
  verdict: { outcome: "passed" },
} as const;
const others = {
  lesson: (await lessonRun(lessonText("commit"))).run,
  tour: (await lessonRun(lessonText("commit"))).run,
  saved: await finishedRun(ofFile, events),
  recording: await finishedRun(ofTest),
};
const none = "/no/such/folder";
const progress = await checkLabProgress({ workspace: null, folder: none, run: none, report: none });

function showOpened({ lab, panel }: ManualLab, name: string, run: Run): void {
  if (lab.runs.of(run) === undefined) addToOpenRuns(name, run, lab.runs);
  panel.showOtherRun(run);
}

/** All the ways in which a user changes what is shown. */
const moves: readonly ((lab: ManualLab, random: RandomGenerator) => unknown)[] = [
  (lab) => press(lab, "stepBack"),
  (lab) => press(lab, "goOnFromHere"),
  (lab) => clickLink(lab, { kind: "election", nodes: [sample.follower(0)] }),
  (lab) => press(lab, "startSimulation", { size: 3, seed: 7 }),
  (lab) => press(lab, "closeSimulation"),
  (lab) => lab.lab.running?.isSimulated === true && press(lab, "playOrPause"),
  async (lab, random) => {
    const shown = lab.lab.runs.of(lab.lab.front?.run);
    if (shown === undefined) return;
    await press(lab, "stopCluster");
    if (random.happens(0.5)) lab.panel.showRun(shown);
  },
  ({ lab, panel }, random) => panel.showRun(pick(lab.runs.all, random)),
  ({ panel }) => panel.showScenario(others.lesson, nothing),
  ({ panel }) =>
    panel.showOtherRun(others.tour, {
      picture: (own) => own,
      visit: () => false,
      leaveRun: () => false,
    }),
  (lab) => showOpened(lab, "a.rafttrace", others.saved),
  (lab) => showOpened(lab, "TestA", others.recording),
];

function openWindow({ lab }: ManualLab) {
  const item = { text: "", show: nothing, hide: nothing, dispose: nothing };
  const view = { description: "", visible: true, onDidChangeVisibility: nothing, dispose: nothing };
  Object.assign(vscode.window, { createStatusBarItem: () => item, createTreeView: () => view });
  return { item, view, parts: [new StatusBar(lab, "Raft Lab"), new NodesView(lab)] };
}

/** The notification that a command gets. */
async function refusalOf(lab: ManualLab, call: () => Promise<unknown>) {
  const { length } = lab.host.shown;
  await call();
  return lab.host.shown[length] ?? assert.fail("nothing was refused");
}

/** The status bar, the side bar and the commands of a notification follow the cluster in front. */
async function checkWindow(lab: ManualLab, { item, view }: ReturnType<typeof openWindow>) {
  const running = lab.lab.running ?? assert.fail();
  const name = running.isSimulated
    ? `${lab.lab.runs.of(running.run)?.name} (simulated)`
    : undefined;
  const now = { isTourTaken: true, ...clusterSituation(lab.lab) };
  const { note } = createChecklist(progress, now).checklist;
  const restart = () => lab.run("raftLab.restartNode", undefined, calledBy("notification"));
  const open = () =>
    Reflect.apply(liveClusterCommands["raftLab.openReplicatedLog"], undefined, [
      undefined,
      { ...lab, caller: "palette" },
    ]);
  const refusals = [await refusalOf(lab, restart)];
  if (lab.lab.latest?.isSimulated === true) refusals.push(await refusalOf(lab, open));
  const texts = {
    statusBar: item.text,
    nodes: view.description,
    checklist: note?.text ?? "",
    ...Object.fromEntries(refusals.map(({ text }, at) => [`refusal ${at}`, text])),
  };
  for (const [surface, text] of Object.entries(texts))
    assert(
      name === undefined ? !/simulated/.test(text) : text.includes(name),
      `${surface}: ${text}`,
    );
  const waysBack = [note?.button?.label, ...refusals.map(({ choices }) => choices.at(-1))];
  assert(waysBack.every((label) => (label === "Back to Your Cluster") === (name !== undefined)));
}

/** Returns the kind of run that the panel shows. */
async function checkPanel(lab: ManualLab, own: Run): Promise<string> {
  const { panel } = lab;
  const { source, runs, clock } = panel.session?.opened().picture ?? assert.fail();
  const ownId = lab.lab.runs.of(own)?.id;
  const kind = kindOfOtherRun(panel);
  if (kind !== null) {
    const { text, choices } = await refusalOf(lab, () => press(lab, "checkCluster"));
    assert(text.includes("not your cluster") && choices.length === 1, text);
  }
  if (source.about?.kind === "simulation") {
    assert.deepEqual(source.wayBack, {
      id: ownId,
      label: "Back to Your Cluster",
      isOwnCluster: true,
    });
    const { name } = runs.find(({ isShown }) => isShown) ?? assert.fail();
    return `${name.split(" ")[0]} ${clock.position === "past" ? "past" : source.state}`;
  }
  assert.equal(source.wayBack, undefined);
  if (kind === null) assert.equal(panel.run, own);
  else if (kind === "tour" || kind === "scenario") assert.equal(source.hiddenCluster?.id, ownId);
  else assert((source.file ?? source.verdict) !== undefined);
  return kind ?? `own ${clock.position}`;
}

longTest(
  "whichever run is shown, each surface shows the user's cluster, or names the other run and the way back",
  async () => {
    const kinds = new Set<string>();
    for (let seed = 0; seed < 20; seed++) {
      const random = new RandomGenerator(seed);
      await withManualLab(seed, async (lab) => {
        const window = openWindow(lab);
        const { own, actions } = await startReplayedCluster(
          lab.lab,
          sample.simulator.members,
          events,
        );
        for (let count = 0; count < 30; count++) {
          await pick(moves, random)(lab, random);
          let hasRested = false;
          setTimeout(() => (hasRested = true), 300);
          await passUntil(lab, () => hasRested);
          await checkWindow(lab, window);
          kinds.add(await checkPanel(lab, own.run));
        }
        const { length } = lab.lab.runs.all;
        await press(lab, "showRun", { isOwnCluster: true });
        assert.deepEqual(
          [await checkPanel(lab, own.run), lab.lab.runs.all.length, actions],
          ["own live", length, []],
        );
        for (const part of window.parts) part.dispose();
      });
    }
    const states = ["running", "paused", "past", "ended"];
    const simulated = ["Branch", "Simulation"].flatMap((name) =>
      states.map((state) => `${name} ${state}`),
    );
    const all = ["own live", "own past", "tour", "scenario", "run", "recording", ...simulated];
    assert.deepEqual([...kinds].toSorted(), all.toSorted());
  },
);

test("a user's Stop Raft Cluster stops their cluster behind a branch, and the panel's menu or a program the branch", async () => {
  const calls = {
    palette: [],
    sideBar: [undefined, undefined],
    notification: [undefined, calledBy("notification")],
    panel: [{}, calledBy("panel")],
    program: [{}],
  };
  const stopped: Record<string, string> = {};
  for (const [caller, given] of Object.entries(calls)) {
    await withManualLab(1, async (lab) => {
      const { own } = await startReplayedCluster(lab.lab, sample.simulator.members, events);
      await press(lab, "goOnFromHere");
      await lab.run("raftLab.stopCluster", ...given);
      assert.equal(lab.panel.run, own.run);
      const ended = lab.lab.runs.all.filter(({ run }) => !run.isGoingOn);
      stopped[caller] = ended.map(({ name }) => name).join();
    });
  }
  const [own, branch] = ["Your Cluster", "Branch 1"];
  assert.deepEqual(stopped, {
    palette: own,
    sideBar: own,
    notification: own,
    panel: branch,
    program: branch,
  });
});

test("earlier runs are numbered, and a refusal there names the run and leads back", () =>
  withManualLab(1, async (lab) => {
    const start = () => startReplayedCluster(lab.lab, sample.simulator.members, events);
    for (let count = 0; count < 2; count++) {
      await start();
      await press(lab, "goOnFromHere");
      await lab.lab.stopStarted();
    }
    const { own } = await start();
    assert.deepEqual(
      lab.lab.runs.all.map(({ name }) => name),
      ["Earlier Run 1", "Branch 1", "Earlier Run 2", "Branch 2", "Your Cluster"],
    );
    await lab.run("raftLab.showRun", "Earlier Run 2");
    const { text, choices } = await refusalOf(lab, () => press(lab, "checkCluster"));
    assert.deepEqual(
      [text, choices],
      ["This is Earlier Run 2, not your cluster.", ["Back to Your Cluster"]],
    );
    await lab.run("raftLab.backToCluster");
    assert.equal(lab.panel.run, own.run);
  }));

test("a branch leads back to its original only while that is open", () =>
  withManualLab(1, async (lab) => {
    showOpened(lab, "a.rafttrace", others.saved);
    await press(lab, "goOnFromHere");
    const branch = lab.lab.runs.of(lab.lab.front?.run) ?? assert.fail();
    const wayBack = () => runNotice(branch.run, lab.lab)?.wayBack?.label;
    assert.equal(wayBack(), "Back to the Original");
    lab.panel.showOtherRun(others.saved);
    await press(lab, "closeRun");
    assert.equal(wayBack(), undefined);
  }));
