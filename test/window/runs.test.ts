/**
 * Keeps a run in a real VS Code, by clicks: a user saves the run, reloads the window, opens the run from
 * the explorer and travels in it. RAFT_LAB_VSCODE_VERSION chooses the version of VS Code: newest or 1.100.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import type { Frame } from "playwright-core";
import { openRun } from "../../src/sources/saved/index.ts";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { until } from "../support/until.ts";
import { Workbench } from "../support/workbench.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");
const file = "lesson.rafttrace";

/** Waits until the sentence of status matches, and returns it. */
function said(panel: Frame, wanted: RegExp): Promise<string> {
  return until(`the panel to say ${wanted}`, async () => {
    const text = await panel
      .locator(".say")
      .first()
      .innerText({ timeout: 2000 })
      .catch(() => "");
    return wanted.test(text) ? text : undefined;
  });
}

suite(`a saved run in VS Code ${version}`, () => {
  let workbench: Workbench;
  /** The leader before the crash, and the leader after it. */
  let [first, second] = ["", ""];
  before(async () => {
    const failure = join(import.meta.dirname, "../released/01388a2/1-traces/virtual.rafttrace");
    const files = { "failure.rafttrace": await readFile(failure, "utf8") };
    workbench = await Workbench.open({ version, files, settings: { "raftLab.timing": "watch" } });
  });
  after(() => workbench.close());

  const button = (panel: Frame, command: string) =>
    panel.locator(`.toolbar [data-command="${command}"]`);

  async function openInExplorer(name: string): Promise<void> {
    const row = workbench.page.locator(".explorer-folders-view .monaco-list-row", {
      hasText: name,
    });
    // A window that has just been loaded may still restore the view that it had before.
    await until("the file in the explorer", async () => {
      await workbench.palette("View: Show Explorer");
      // One click is enough to open the file. A second click could hit something that is new there.
      return row.click({ timeout: 5000 }).then(
        () => true,
        () => undefined,
      );
    });
  }

  test("a leader crashes, another one leads, and the run is saved", async () => {
    await workbench.startCluster(3);
    const panel = await workbench.panel();
    first = (await said(panel, /^node\d leads/)).slice(0, 5);
    await panel.locator(".ring [data-node]", { hasText: first }).click();
    await button(panel, "crashNode").click();
    second = (await said(panel, new RegExp(`^(?!${first})node\\d leads`))).slice(0, 5);
    await panel.locator(".toolbar .more").click();
    await button(panel, "saveRun").click();
    await workbench.saveAs(file);
    await workbench.picture("run-saved");
  });

  test("after the window was reloaded, the file is opened from the explorer, and travelled in", async () => {
    await workbench.reload();
    // Until VS Code knows the extension, it opens a saved run as text.
    const begun = await workbench.panel();
    await begun.locator("button", { hasText: "Start Raft Cluster" }).waitFor({ timeout: 60_000 });
    await openInExplorer(file);
    const panel = await workbench.panel();
    await panel.locator(".scenario h2", { hasText: file }).waitFor({ timeout: 40_000 });
    await said(panel, new RegExp(`^${second} leads`));
    await until("the tab of the file to be closed", async () =>
      (await workbench.page.locator(".tab", { hasText: file }).count()) === 0 ? true : undefined,
    );
    assert.equal(await button(panel, "crashNode").count(), 0);

    // Goes back from event to event until the first leader is up again.
    await until("the moment before the crash", async () => {
      if ((await panel.locator(".ring .node.is-down").count()) === 0) return true;
      const event = await panel.locator(".clock").textContent();
      await button(panel, "previousEvent").click();
      await until("an earlier event", async () =>
        (await panel.locator(".clock").textContent()) === event ? undefined : true,
      );
      return undefined;
    });
    await said(panel, new RegExp(`^${first} leads`));
    await workbench.picture("run-opened");

    await panel.locator(".scenario .codicon-close").click();
    await panel.locator("button", { hasText: "Start Raft Cluster" }).waitFor();
  });

  test("the last run was kept, though nobody saved it", async () => {
    const panel = await workbench.panel();
    await panel.locator("button", { hasText: "Open the Last Run" }).click();
    await panel.locator(".scenario h2", { hasText: "Last run" }).waitFor({ timeout: 40_000 });
    await said(panel, new RegExp(`^${second} `));
    await workbench.picture("run-last");
  });

  test("a failed test is exported as a web page, after a question about the quoted code", async () => {
    const { page, workspace } = workbench;
    await openInExplorer("failure.rafttrace");
    await (await workbench.panel()).locator(".diagnosis").waitFor({ timeout: 40_000 });

    await workbench.more("Export as Web Page");
    const dialog = page.locator(".monaco-dialog-box", { hasText: "your code (from raft.go)" });
    await dialog.waitFor();
    await workbench.picture("run-export");
    await dialog.getByRole("button", { name: "Export" }).click();
    await workbench.saveAs("sent.html");
    const opened = await openRun(join(workspace, "sent.html"));
    assert(opened.kind === "run");
    assert.equal(opened.run.description.diagnoses?.[0]?.test, "TestBasicAgree2B");
  });
});
