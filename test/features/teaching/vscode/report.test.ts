import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, suiteSetup, suiteTeardown, teardown, test } from "mocha";
import * as vscode from "vscode";
import type { ReportWritten } from "../../../../src/hosts/vscode/ui/api.ts";
import { click, hasWindow, press, saveAs, texts } from "../../../support/window-control.ts";
import { startCluster } from "../../../support/host-cluster.ts";

const { executeCommand } = vscode.commands;

suite("lab reports", () => {
  let folder = "";
  const path = (name: string) => join(folder, name);

  const timing = (name: string | undefined): Thenable<void> =>
    vscode.workspace
      .getConfiguration("raftLab")
      .update("timing", name, vscode.ConfigurationTarget.Global);

  suiteSetup(() => {
    folder = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath ?? assert.fail();
    return timing("paper");
  });

  suiteTeardown(() => timing(undefined));

  teardown(async () => {
    await executeCommand("raftLab.stopCluster");
    await executeCommand("workbench.action.closeAllEditors");
    await executeCommand("notifications.clearAll");
  });

  test("a program gets the report of the running cluster; a user sees it at once", async function () {
    this.timeout(90_000);
    await startCluster(3);
    await executeCommand("raftLab.submitEntry", "lab=4");
    const out = path("lab.md");
    const written = await executeCommand<ReportWritten>("raftLab.writeReport", {
      out,
      title: "Lab 4",
    });
    assert.equal(written.file, out);
    assert(written.figures > 2);
    const text = await readFile(out, "utf8");
    assert.match(text, /^# Lab 4\n/);
    assert.match(text, /^\{"term": \d+, "command": \{"lab": 4\}\}$/m);
    assert(!text.includes(folder));
    const again = await executeCommand<{ refused: string }>("raftLab.writeReport", { out });
    assert.match(again.refused, /lab\.md already exists/);
    if (!hasWindow) return;

    // A user who looks at the lab's cluster is asked nothing.
    const own = await executeCommand<ReportWritten>("raftLab.writeReport");
    assert.equal(own.file, path("lab-report.html"));
    await executeCommand("workbench.action.closeActiveEditor");

    const asked = executeCommand<ReportWritten>("raftLab.writeReport", { lab: false });
    for (const question of ["What is the report about?", "Which format do you want?"]) {
      await click(`.quick-input-widget input[placeholder="${question}"]`);
      await press("Enter");
    }
    await saveAs(path("lab.html"));
    assert.equal((await asked).file, path("lab.html"));
    // The list in the side bar may be open, and has a heading, too.
    assert.deepEqual(await texts("main > header > h1"), ["Raft lab report"]);
  });
});
