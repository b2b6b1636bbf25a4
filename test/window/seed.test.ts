/** A student hunts a rare bug in a real VS Code. The test needs Go, whose first build with virtual time is long. */
import assert from "node:assert/strict";
import { after, before, suite, test } from "node:test";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { Workbench } from "../support/workbench.ts";
import { lateRequestLab } from "./late-request-lab.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");

const bug = "rf.log = rf.log[:prev+len(entries)+1-rf.start]";
const print =
  'DPrintf("the log ends at %d, the request at %d", rf.last(), prev+len(entries))\n\t\t';

// The search draws its seeds. In this lab, they all fail in the same way.
const files = await lateRequestLab();
const raft = files["src/raft/raft.go"] ?? "";
const bugLine = raft.split("\n").findIndex((line) => line.includes(bug)) + 1;

suite(`a rare failure in VS Code ${version}`, () => {
  let workbench: Workbench;
  before(async () => {
    const settings = { "files.autoSave": "off" };
    workbench = await Workbench.open({ version, files, settings, width: 1280, height: 800 });
  });
  after(() => workbench.close());

  test("a student finds a failure, adds a print, runs the seed again, and reads the print and nextIndex", async () => {
    const { page } = workbench;
    const cursorIn = (line: number) =>
      page.locator(".statusbar", { hasText: `Ln ${line},` }).waitFor();
    await workbench.openFile("src/raft/test_test.go");
    await page.locator(".codelens-decoration a", { hasText: /^Find\sa\sFailure$/ }).click();
    // The panel opens when a seed has failed.
    await page.locator(".tab", { hasText: "Raft Cluster" }).waitFor({ timeout: 300_000 });
    const panel = await workbench.panel();
    const cause = await panel.locator(".diagnosis-cause").innerText();
    assert.match(cause, /node 1 removes entry 2 .* AppendEntries from node 0/);
    await workbench.picture("seed-found");
    await panel.locator('[data-fold="run"]').click();
    const seed = await panel.locator(".seed").innerText();

    // The file is not saved: the command must do that.
    await panel.locator(".diagnosis-place button").first().click();
    await page.locator(".editor-group-container.active > .title", { hasText: "raft.go" }).waitFor();
    await workbench.press("Control+g");
    await workbench.answer(`${bugLine}:3`);
    await cursorIn(bugLine);
    await page.keyboard.insertText(print);
    await workbench.press("Control+Home");
    await panel.getByRole("button", { name: "Run This Seed Again" }).click();
    const printed = panel.locator(".print-row:has(.is-now)", { hasText: "the log ends at" });
    await printed.waitFor({ timeout: 120_000 });
    await panel.locator(".diagnosis").waitFor();
    // The node at fault is selected.
    await panel.locator("#tab-node", { hasText: "node 1" }).waitFor();
    assert.match(await printed.first().innerText(), /the log ends at 2, the request at 1/);
    assert.equal(await panel.locator(".diagnosis-cause").innerText(), cause);
    await panel.locator('[data-fold="run"]').click();
    await panel.getByText("This is the same run as the one that failed.").waitFor();
    assert.equal(await panel.locator(".seed").innerText(), seed);
    await panel.locator('[data-fold="run"]').click();
    await printed
      .first()
      .getByRole("button", { name: `raft.go:${bugLine}` })
      .click();
    await cursorIn(bugLine);
    await workbench.picture("seed-print");

    await panel.locator('[data-node="n0"]').filter({ visible: true }).first().click();
    await panel.locator(".inspector h2", { hasText: "node 0" }).waitFor();
    const nextIndex = panel.locator(".variable", { hasText: "nextIndex" });
    assert.match(await nextIndex.innerText(), /nextIndex\s+\[1, 3, 3\]/);
    await workbench.picture("seed-next-index");
  });
});
