import assert from "node:assert/strict";
import { setup, suite, suiteSetup, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { RaftLabApi, Started, Stored } from "../../../src/hosts/vscode/ui/api.ts";
import { emptyView, viewAfter, type ClusterView } from "../../../src/trace/index.ts";
import {
  click,
  hasWindow,
  hover,
  openPalette,
  press,
  rightClick,
  screenshot,
  texts,
} from "../../support/window-control.ts";
import { until } from "../../support/until.ts";

// Tests what VS Code passes to a command from a key, a menu, a button above the panel, the palette and the
// tree. test/unit/commands/cluster/live-first.test.ts tests what each command does with it.

const settings = () => vscode.workspace.getConfiguration("raftLab");
const global = vscode.ConfigurationTarget.Global;
const run = vscode.commands.executeCommand;

async function goToPast(): Promise<void> {
  await texts(".ring [data-node]");
  await run("raftLab.previousEvent");
  await texts(".chip.past");
}

suite("while the panel shows the past", function () {
  this.timeout(120_000);
  let view: ClusterView = emptyView;
  const down = () => [...view.nodes.values()].filter(({ life }) => life.kind !== "running");

  suiteSetup(async () => {
    const extension = vscode.extensions.getExtension<RaftLabApi>("raft-lab.raft-lab");
    assert(extension, "VS Code does not know the extension");
    (await extension.activate()).onEvent((event) => {
      view = viewAfter(event.seq === 0 ? emptyView : view, event);
    });
    await settings().update("timing", "raftos", global);
  });

  suiteTeardown(() => settings().update("timing", undefined, global));

  setup(async function () {
    if (!hasWindow) this.skip();
    await run<Started>("raftLab.startCluster", { size: 3, startAnew: true });
    await run<Stored>("raftLab.submitEntry", "x=1");
    await run("notifications.clearAll");
    await goToPast();
  });

  teardown(async () => {
    await run("raftLab.stopCluster");
    await run("workbench.action.closeAllEditors");
    await run("notifications.clearAll");
  });

  const isPast = async () => (await texts(".chip")).some((chip) => /Past/.test(chip));
  const live = () =>
    until("the panel to be live", async () => ((await isPast()) ? undefined : true));

  test("a key returns to live, says what it would do, and does it when the user agrees", async () => {
    await click('.ring [data-node="n2"]');
    await texts('.ring [data-node="n2"][aria-pressed="true"]');
    await until("the keyboard", async () => (await texts(".ring :focus")).length > 0 || undefined);
    await press("x");
    await live();
    await texts('.quick-input-list :text-is("Crash node2")');
    await screenshot("past-key");
    assert.deepEqual(down(), []);
    await press("Enter");
    await until("the crash", () => (down().length === 1 ? true : undefined));
    assert.equal(down()[0]?.id, "n2");
    // The list had the focus. The keyboard must be where it was before.
    await texts('.ring [data-node="n2"]:focus');
  });

  test("a menu of the panel does so, too", async () => {
    await rightClick('.ring [data-node="n3"]');
    // A menu ignores clicks for a tenth of a second, so that the click that opens it chooses nothing.
    await until("the choice to be heard", async () => {
      await click('.monaco-menu .action-label:text-is("Crash Node")').catch(() => {});
      return (await isPast()) ? undefined : true;
    });
    assert.deepEqual(down(), []);
    await click('.quick-input-list :text-is("Crash node3")');
    await until("the crash", () => (down().length === 1 ? true : undefined));
    assert.equal(down()[0]?.id, "n3");
  });

  test("the button above the panel and the palette return to live before they ask", async () => {
    await click('.editor-actions .action-label[aria-label^="Submit Entry"]');
    await live();
    assert.deepEqual(await texts(".quick-input-title"), ["Submit Entry to the Leader"]);
    await press("Escape");
    await goToPast();
    await openPalette("Raft Lab: Crash Node");
    // "Crash Node in the Middle of a Write" is in the list, too.
    await click('.quick-input-list :text-is("Raft Lab: Crash Node")');
    await live();
    await texts('.quick-input-title:text-is("Crash Node")');
    await press("Escape");
    assert.deepEqual(down(), []);
  });

  test("the tree, which shows what is now, does at once what its buttons say", async () => {
    await run("raftLab.nodes.focus");
    await click('.sidebar .action-label[aria-label^="Pause"]');
    await until("the pause", () => (view.paused ? true : undefined));
    assert(await isPast(), "the panel went to what is now");
    // A click on the row itself would open a file in front of the panel. VS Code draws the row again
    // whenever its node changes, and then the buttons are hidden until the mouse moves.
    const row = '.pane-body .monaco-list-row:has-text("node1")';
    await until("the crash", async () => {
      await hover(row);
      await click(`${row} .action-label[aria-label^="Crash Node"]`).catch(() => {});
      return down().length === 1 ? true : undefined;
    });
    assert.equal(down()[0]?.id, "n1");
    assert(await isPast(), "the panel went to what is now");
  });
});
