import assert from "node:assert/strict";
import { join, sep } from "node:path";
import { suite, suiteSetup, suiteTeardown, teardown, test } from "mocha";
import { setTimeout } from "node:timers/promises";
import * as vscode from "vscode";
import type { TourStanding } from "../../../../src/commands/host/command-results.ts";
import type {
  NodeChanged,
  Opened,
  RaftLabApi,
  Started,
  Stored,
} from "../../../../src/hosts/vscode/ui/api.ts";
import { emptyView, leaderIn, viewAfter } from "../../../../src/trace/index.ts";
import {
  choose,
  click,
  hasWindow,
  openPalette,
  press,
  screenshot,
  texts,
  type,
  untilContext,
} from "../../../support/window-control.ts";
import { sampleTour } from "../../../support/sample-tour.ts";
import { picturesInThemes } from "../../../support/themes.ts";
import { until } from "../../../support/until.ts";
import { changeSetting, hastenElection, run, startCluster } from "../../../support/host-cluster.ts";

async function palette(title: string): Promise<void> {
  await openPalette(title);
  await choose(title);
}

/** Not through More…, which a panel that is still loading can close. test/window/lab.test.ts goes that way. */
async function openWalkthrough(): Promise<void> {
  // Without the side bar, there is room for the pictures beside the steps.
  await vscode.commands.executeCommand("workbench.action.closeSidebar");
  await vscode.commands.executeCommand("raftLab.openWalkthrough");
  await texts(".gettingStartedContainer .getting-started-step");
}

const step = (name: string) => `.getting-started-step[data-step-id$="raftLab.start.${name}"]`;

const walkthroughAnimationMillis = 250;

async function openStep(name: string): Promise<void> {
  await click(`${step(name)} .step-title`);
  await texts(`${step(name)}.expanded .monaco-button`);
  // VS Code focuses the step again after its animation (`selectStep` in gettingStarted.ts), which closes any list.
  await setTimeout(2 * walkthroughAnimationMillis);
}

/** Waits until VS Code has marked a step as done. On a busy computer, the list rests long between two checks. */
async function isDone(name: string): Promise<void> {
  const tick = `[data-done-step-id$="raftLab.start.${name}"][aria-checked="true"]`;
  await until(`the tick at ${name}`, () => texts(tick).catch(() => undefined), 60);
}

/** Matches the player while it stands at a beat, from 0. */
const atBeat = (at: number) =>
  `.beat-foot:not(:has(.is-passing)):has(.beat-count:text-matches("^${at + 1} of"))`;

/** Waits until the panel has reached a beat, and returns its sentence. */
async function arrived(at: number): Promise<string> {
  return (await texts(`${atBeat(at)} .beat-text`)).join();
}

/** Goes to a later beat without playing the way. Back returns to it from the next beat, and from the way there. */
async function skipTo(at: number): Promise<void> {
  while ((await run<TourStanding>("tourNext")).stop <= at);
  await run<TourStanding>("tourBack");
  await arrived(at);
}

/** Watches the cluster from now on. */
async function watched() {
  const extension = vscode.extensions.getExtension<RaftLabApi>("raft-lab.raft-lab");
  const api = await extension?.activate();
  assert(api);
  let view = emptyView;
  api.onEvent((event) => (view = viewAfter(event.seq === 0 ? emptyView : view, event)));
  return {
    leader: (): Promise<string> => until("a leader", () => leaderIn(view)?.id, 60),
    /** Waits until every node has applied an entry. */
    applied: ({ index }: Stored) =>
      until(`entry ${index} on every node`, () =>
        [...view.nodes.values()].every(({ lastApplied }) => lastApplied >= index)
          ? true
          : undefined,
      ),
  };
}

suite("getting started", () => {
  suiteSetup(() => changeSetting("timing", "raftos"));
  suiteTeardown(() => changeSetting("timing", undefined));

  teardown(async () => {
    await vscode.commands.executeCommand("raftLab.endTour");
    await vscode.commands.executeCommand("raftLab.stopCluster");
    await vscode.commands.executeCommand("workbench.action.files.revert");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("notifications.clearAll");
  });

  test("the walkthrough leads to the list, and the tour is played to its end page by clicks and keys", async function () {
    if (!hasWindow) this.skip();
    this.timeout(180_000);
    await openWalkthrough();
    await openStep("tour");
    await click(`${step("tour")}.expanded .monaco-button`);
    await texts('.part.sidebar .pane-header:has-text("Your Lab")');
    await vscode.commands.executeCommand("workbench.action.closeSidebar");
    await palette("Raft Lab: Take the Guided Tour");
    const beats = (await sampleTour("tour")).map(({ beat }) => beat);
    const opening = await arrived(0);
    await screenshot("tour-start");
    await untilContext("raftLab.panel.focused");

    // Back goes to the last beat at once, and that has the same words as before.
    const key = (name: string) => () => press(name);
    for (const [on, back] of [
      [() => click(".beat-next"), key("ArrowLeft")],
      [key("Enter"), () => click(".beat-back")],
      [key("ArrowRight"), key("PageUp")],
      [key("PageDown"), key("ArrowUp")],
      [key("ArrowDown"), key("b")],
      [key("Space"), key("b")],
    ] as const) {
      await on();
      await texts(`.beat-foot:not(${atBeat(0)})`);
      await back();
      assert.equal(await arrived(0), opening);
    }

    // A click in the picture answers a question.
    const question = beats.findIndex(({ choices }) => choices.some(({ node }) => node !== null));
    const answer = beats.findIndex(({ guess }, at) => at > question && guess?.answer != null);
    const right = beats[question]?.choices.find(
      ({ text }) => text === beats[answer]?.guess?.answer,
    );
    await skipTo(question);
    await picturesInThemes("tour-election");
    await click(`.sketch [data-node="${right?.node}"] [role="button"]`);
    await texts(".beat-guess");
    await screenshot("tour-on-the-way");
    await skipTo(answer);
    assert.match(
      (await texts(".beat-guess")).join(),
      new RegExp(`You were right: “${right?.text}”`),
    );
    await screenshot("tour-guessed");

    // Next has the focus. A key plays to the next beat, and a second key goes there at once.
    await click(".beat-next");
    await until("the end page", async () => {
      for (const name of ["Enter", "ArrowRight", "PageDown", "ArrowDown"]) {
        await press(name);
        await press(name);
      }
      return (await texts(".beat-count, .end-page")).length > 1 ? true : undefined;
    });
    await texts(`${atBeat(beats.length - 1)} .beat-next[aria-disabled="true"]`);
    assert.match((await texts(".end-page")).join(), /Your guesses: 1 of 1 right/);
    await picturesInThemes("tour-end");
    await click('.end-page .button:has-text("See the Details")');
    await texts(".beat-foot.of-paper");

    await openWalkthrough();
    await isDone("tour");
    await picturesInThemes("walkthrough-tour");
  });

  test("the walkthrough ticks the steps of the list, while the list is out of sight", async function () {
    if (!hasWindow) this.skip();
    this.timeout(180_000);
    // Other tests may have left a cluster. With this one, the start always offers to continue.
    await run<Started>("startCluster", { size: 3, startAnew: true });
    await vscode.commands.executeCommand("raftLab.stopCluster");
    const { leader, applied } = await watched();

    await openWalkthrough();
    await openStep("leader");
    await screenshot("walkthrough-leader");
    await palette("Raft Lab: Start Raft Cluster");
    // The release of Enter selects the step again. Its late focus must not close the list while a person reads it.
    await texts('.quick-input-list .monaco-list-row:has-text("Continue with 3 nodes")');
    await setTimeout(4 * walkthroughAnimationMillis);
    await choose("Continue with 3 nodes");
    const first = await leader();

    await run<NodeChanged>("crashNode", first);
    await hastenElection(first);
    await until("another leader", async () => ((await leader()) === first ? undefined : true), 60);
    const stored = await run<Stored>("submitEntry", "x=1");

    await openWalkthrough();
    for (const name of ["leader", "crash"]) await isDone(name);
    await run<NodeChanged>("restartNode", first);
    await isDone("entries");
    // A look at the logs counts only once they all hold the entry.
    await applied(stored);
    for (const node of ["node1", "node2", "node3"]) await run<Opened>("openReplicatedLog", node);
    await openWalkthrough();
    await isDone("agree");

    const { file } = await run<Opened>("breakFile");
    assert.match(file, /raft-lab-exercise[/\\]127\.0\.0\.1_\d+\.log$/);
    // The text to change is already selected, so the user only has to type.
    await until("the copy", () =>
      vscode.window.activeTextEditor?.document.fileName === file ? true : undefined,
    );
    await type("7");
    await until("a finding", () =>
      vscode.languages
        .getDiagnostics(vscode.Uri.file(file))
        .some(({ code }) => code === "log-matching")
        ? true
        : undefined,
    );
    await screenshot("walkthrough-broken");

    await vscode.commands.executeCommand("workbench.action.files.revert");
    await openWalkthrough();
    await screenshot("walkthrough-all-done");
    await isDone("extra");
    for (const name of ["crash", "entries", "agree", "majority", "extra"]) {
      await openStep(name);
      await screenshot(`walkthrough-${name}`);
    }
  });

  test("the exercise takes the lab's logs, and leaves what was changed in its copies alone", async function () {
    this.timeout(90_000);
    const cluster = await watched();
    const { folder } = await startCluster(3);
    const stored = await run<Stored>("submitEntry", "y=5");
    await cluster.applied(stored);
    const before = await run<Opened>("breakFile", { startAnew: true });
    const read = async (path: string): Promise<string> =>
      new TextDecoder().decode(await vscode.workspace.fs.readFile(vscode.Uri.file(path)));
    assert(!before.file.startsWith(join(folder, sep)));
    assert.match(await read(before.file), /\{"y": 5\}/);
    const { document, selection } = vscode.window.activeTextEditor ?? assert.fail();
    assert.equal(document.getText(selection), "5");
    assert.equal(selection.start.line, stored.index - 1);

    await vscode.workspace.fs.writeFile(
      vscode.Uri.file(before.file),
      new TextEncoder().encode('{"term": 1, "command": {"mine": 1}}\n'),
    );
    await run<Opened>("breakFile");
    assert.match(await read(before.file), /mine/);
    await run<Opened>("breakFile", { startAnew: true });
    assert.doesNotMatch(await read(before.file), /mine/);
  });
});
