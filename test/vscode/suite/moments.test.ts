import assert from "node:assert/strict";
import { suite, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { Bookmark, Reached, Simulated } from "../../../src/hosts/vscode/ui/api.ts";
import { click, hasWindow, hover, press, texts, type } from "../../support/window-control.ts";
import { until } from "../../support/until.ts";
import { run } from "../../support/host-cluster.ts";

// Tests bookmarks and Run Until, as programs and users call them.

suite("moments of a run", function () {
  this.timeout(120_000);

  teardown(async () => {
    await vscode.commands.executeCommand("raftLab.closeSimulation");
    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
  });

  test("a simulation runs until a leader is elected; its bookmarks outlive the panel", async () => {
    await run<Simulated>("startSimulation", { size: 3, seed: 7, speed: 10 });
    const elected = await run<Reached>("runUntil", { until: "leader" });
    const here = await run<Bookmark>("addBookmark", { seq: elected.seq, text: "It leads" });
    assert.deepEqual(here, { seq: elected.seq, text: "It leads" });
    await run<Bookmark>("addBookmark", { seq: 2, text: "" });

    await vscode.commands.executeCommand("workbench.action.closeAllEditors");
    await vscode.commands.executeCommand("raftLab.showPanel");
    assert.deepEqual(await run<Bookmark>("goToBookmark", { seq: 2 }), { seq: 2, text: "" });
    assert.deepEqual(await run<Bookmark>("nextBookmark"), here);
    assert.deepEqual(await run<Bookmark>("removeBookmark"), here);
    assert.deepEqual(await run<Bookmark>("previousBookmark"), { seq: 2, text: "" });
    // The panel stands before the election. So the command finds it in the past, and runs no cluster.
    assert.deepEqual(await run<Reached>("runUntil", { until: "leader" }), elected);
  });

  test("by the menu a bookmark is set with a note, and the timeline shows it", async function () {
    if (!hasWindow) this.skip();
    await run<Simulated>("startSimulation", { size: 3, seed: 7, speed: 10 });
    await run<Reached>("runUntil", { until: "leader" });
    await until("the panel", async () => {
      const said = await texts(".say");
      return /leads/.test(said.join()) ? true : undefined;
    });
    await click('.toolbar .details[aria-pressed="false"]');
    await texts('.toolbar .details[aria-pressed="true"]');
    await click(".toolbar .more");
    await click('.toolbar [data-command="addBookmark"]');
    await texts(".quick-input-widget input:focus");
    await type("It *leads*");
    await press("Enter");
    // Details would stay on for the later tests.
    await click('.toolbar .details[aria-pressed="true"]');
    await texts('.toolbar .details[aria-pressed="false"]');
    await hover(".timeline-flag");
    const [note] = await texts(".timeline-note");
    assert.match(note ?? "", / s It \*leads\*$/);
  });
});
