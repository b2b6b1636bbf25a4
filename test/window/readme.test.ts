/**
 * The first visit, as the README describes it: the installed VSIX, VS Code's default settings with Chat, its
 * notifications, and the file events of a laptop. The lesson must be the same at any pace.
 */
import assert from "node:assert/strict";
import { appendFile, cp, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test, type TestOptions } from "node:test";
import type { Locator } from "playwright-core";
import { repeatedTestOptions } from "../support/case-count.ts";
import { until } from "../support/until.ts";
import { untilDecorated } from "../support/editor-decorations.ts";
import { openWindow, version } from "../support/open-window.ts";
import { listedRows } from "../support/quick-input.ts";
import type { Workbench } from "../support/workbench.ts";
import { experiments, stageFigure8 } from "./experiments.ts";
import { Reader, sectionOf } from "./reader.ts";

const root = join(import.meta.dirname, "..", "..");
const readme = await readFile(join(root, "README.md"), "utf8");
const guide = await readFile(join(root, "docs/lab.md"), "utf8");

const timeout = 60_000;

/** In every window but Linux's, this folder gets no file events. */
const logWithoutEvents = "mnt/c/127.0.0.1_9000.log";
const line = (value: string) => `{"term": 1, "command": {"x": "${value}"}}\n`;

/** The pause before each click, in seconds. An election takes less than the longer one, in any version. */
const paces = { mac: 0.3, wsl: version === "newest" ? 6 : 0.3, linux: 0.3 } as const;

for (const fileEvents of ["mac", "wsl", "linux"] as const) {
  const pace = paces[fileEvents];
  const title = `a new user of VS Code ${version}, with the file events of ${fileEvents} and pauses of ${pace} s`;
  suite(title, repeatedTestOptions(fileEvents !== "mac"), () => {
    let workbench: Workbench;
    before(async () => {
      // `npm start` opens a folder with these settings. In this remote window, they leave Chat open.
      const ofLab = await readFile(join(root, "samples/lab/.vscode/settings.json"), "utf8");
      const files = { [logWithoutEvents]: line("first"), ".vscode/settings.json": ofLab };
      // This is the default of a desktop. In a browser, VS Code saves by itself.
      const settings = { "files.autoSave": "off" };
      const laptop = { width: 1366, height: 768, fileEvents, isolatesWebviews: true };
      workbench = await openWindow({ isNewUser: true, settings, files, ...laptop });
      // This version asks in a dialog as soon as a folder opens. The newest one starts in Restricted Mode.
      if (version === "oldest") {
        await workbench.page.getByRole("button", { name: "No, I don't trust" }).click({ timeout });
      }
    });
    after(() => workbench.close());

    const toast = (text: string): Locator =>
      workbench.page.locator(".notification-toast", { hasText: text });
    const editorsWith = (text: string): Locator =>
      workbench.page.locator(".editor-instance .view-lines", { hasText: text });
    let failed: string | undefined;
    /** Each step needs the window that the earlier ones have left. After a failure, it would only wait in vain. */
    const step = (
      name: string,
      ...rest: [() => Promise<void>] | [TestOptions, () => Promise<void>]
    ) => {
      const [options, act] = rest.length === 1 ? [{}, ...rest] : rest;
      test(name, options, async () => {
        assert.equal(failed, undefined, "an earlier step has failed");
        failed = name;
        await act();
        failed = undefined;
      });
    };
    const picture = (name: string) => workbench.picture(`readme-${fileEvents}-${name}`);

    step("Run a cluster", async () => {
      const { page } = workbench;
      const reader = new Reader(workbench, pace, sectionOf(readme, "Run a cluster"));
      await reader.run("Start Raft Cluster");
      await toast("It starts when you trust").waitFor({ timeout });
      await picture("1-restricted");
      const trust = page.locator(".workspace-trust-editor .monaco-button", {
        hasText: new RegExp(`^${reader.named("Trust")}$`),
      });
      await reader.click(trust);
      await page.locator(".workspace-trust-editor").waitFor({ state: "hidden", timeout });
      await reader.choose("3 nodes");
      const first = await reader.leader();
      await picture("2-leader");

      await reader.run("Crash Node");
      await reader.choose(first);
      await reader.leader(first);
      await reader.run("Submit Entry");
      await reader.type("x=1");
      await reader.sees("x=1 is committed");
      await picture("3-submitted");

      await reader.run("Open Replicated Log");
      await untilDecorated(page, /^✓.*"x": 1/, 2);
      await untilDecorated(page, /^node\d · crashed · \d+ behind node\d$/);
      await picture("4-logs");
      await reader.run("Restart Node");
      await untilDecorated(page, /^✓.*"x": 1/, 3);
      await untilDecorated(page, /^node\d · (?:leader|follower) · ✓ committed$/, 3);
      await picture("5-caught-up");
      await reader.click(page.locator(".codelens-decoration a", { hasText: /^output$/ }).first());
      const view = page
        .locator(".part.panel")
        .getByRole("tab", { name: reader.named("Node Output") });
      await view.waitFor({ timeout });
      await workbench.nodeOutputs();
      await workbench.palette("View: Toggle Panel Visibility");
      await view.waitFor({ state: "hidden", timeout });

      const problems = await page.locator("#status\\.problems").innerText();
      assert.deepEqual(problems.match(/\d+/g), ["0", "0"]);
      const complaints = page.locator(".notification-toast:has(.codicon-warning, .codicon-error)");
      assert.deepEqual(await complaints.allInnerTexts(), []);
      assert.deepEqual(await toast("port 800").allInnerTexts(), []);
      assert.deepEqual(await (await workbench.panel()).locator(".refusal").allInnerTexts(), []);
      const names = await readdir(join(workbench.workspace, "raft-lab"));
      assert.deepEqual(
        names.filter((name) => name.includes("differs")),
        [],
      );

      await page.locator(".sidebar .pane-header", { hasText: reader.named("Your Lab") }).waitFor();
      await workbench.palette(reader.named("Raft Lab: More…"));
      await until("the other commands", async () =>
        (await listedRows(page)).find(({ label }) => label === "Read Value…"),
      );
      await workbench.press("Escape");
      reader.finish();
    });

    step("Try an experiment", async () => {
      const reader = new Reader(workbench, pace, sectionOf(readme, "Try an experiment"));
      const panel = await workbench.panel();
      const old = await reader.leader();
      await reader.clickNode(old);
      await reader.press("Isolate");
      assert.equal(await panel.locator(".submit-text").inputValue(), "x=2");
      await reader.press("Submit Here");
      await reader.leader(old);
      await reader.sees(`x=2 is stuck on ${old}, and can never be committed`, ".say-notes");
      await reader.sees("wins term", ".events-region");
      await panel.locator(".log-table .cell.is-doomed", { hasText: "x=2" }).waitFor({ timeout });
      await picture("6-stuck");

      // The side bar, Chat and the logs leave little room. VS Code 1.105 does not open Chat.
      const maxWidth = version === "oldest" ? 600 : 400;
      assert(((await panel.locator("main.stage").boundingBox())?.width ?? Infinity) < maxWidth);
      assert.deepEqual(
        await panel.locator(".toolbar .tool:visible").allInnerTexts(),
        [
          ["Details", "", "Submit", "Log Files"],
          ["Crash", "Isolate", "Submit Here", "More…", "Heal"],
          ["Pause", "Step Back", "Step", "1×"],
        ].flat(),
      );
      await reader.clickNode(old);
      await reader.sees("With this log, it cannot be elected", ".inspector");
      const box = panel.locator(".submit-text");
      await box.fill("greeting=hello");
      assert(await box.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
      await box.fill("");

      await reader.press("Heal");
      await reader.sees("x=2 is lost", ".say-notes");
      await until(
        "x=2 to leave the logs",
        async () => (await editorsWith('"x": 2').count()) === 0 || undefined,
      );
      await picture("7-healed");

      await until(
        "a new entry in the box",
        async () => (await box.getAttribute("placeholder")) === "x=3" || undefined,
      );
      await reader.press("Pause");
      await reader.press("Submit");
      const [notes, isCommitted] = [panel.locator(".say-notes"), /^x=\d[^.]* is committed/];
      await notes.filter({ hasText: /^\s*x=\d/, hasNotText: "is lost" }).waitFor({ timeout });
      let steps = 0;
      for (; !isCommitted.test(await notes.innerText()); steps++) {
        assert(steps < 4, await notes.innerText());
        await reader.step();
      }
      assert(steps >= 2, "the entry goes out, and the replies come back");
      await reader.press("Step Back");
      await reader.sees("Return to Live", ".player");
      await picture("8-past");
      await reader.press("Return to Live");
      await reader.press("Resume");
      await reader.sees("live", ".present");

      const leader = await reader.leader();
      const follower = ["node1", "node2", "node3"].find((name) => name !== leader && name !== old);
      await reader.clickNode(follower ?? assert.fail());
      await reader.follow("it could be elected", new RegExp(`${follower} leads`));
      await reader.sees("simulated", ".player");
      const { page } = workbench;
      await page
        .locator(".statusbar-item", { hasText: "Branch 1 (simulated)" })
        .waitFor({ timeout });
      await page
        .locator(".sidebar .pane-header .description", { hasText: "Branch 1 (simulated)" })
        .waitFor({ timeout });
      await (await workbench.checklist()).getByText("Branch 1 (simulated)").waitFor({ timeout });
      await untilDecorated(page, /^node\d · in your cluster · /, 3);
      await picture("8-branch");
      await reader.press("Back to Your Cluster");
      await reader.sees("live", ".present");
      await reader.sees(`${leader} leads`, ".say-title");
      reader.finish();
    });

    step("Check a log", async () => {
      const { page } = workbench;
      const reader = new Reader(workbench, pace, sectionOf(readme, "Check a log"));
      // The clone is not the folder that is open.
      const samples = join(workbench.workspace, "..", "samples", "logs");
      await cp(join(root, "samples/logs"), samples, { recursive: true });
      await reader.openFile("File > Open File…", samples, "node2.log");
      await untilDecorated(page, /same on node1 and node3|no proof of commit/);
      await reader.click(editorsWith('"y": 2'));
      await workbench.press(
        "ControlOrMeta+Home",
        "ArrowDown",
        "End",
        "ArrowLeft",
        "ArrowLeft",
        "9",
      );
      await page
        .locator('[data-uri$="/samples/logs/node2.log"] .squiggly-error')
        .waitFor({ timeout });
      await workbench.palette("View: Toggle Problems");
      const problem = page
        .locator(".markers-panel .monaco-list-row", { hasText: "Entry 2" })
        .first();
      assert.match(await problem.innerText({ timeout }), /node1 and node3/);
      await picture("9-conflict");
      await workbench.palette("View: Toggle Problems");
      await workbench.palette("View: Revert and Close Editor");
      // VS Code closes it a moment later, and then focuses the panel, which would close the next palette.
      await page.locator(".tab", { hasText: "node2.log" }).waitFor({ state: "detached", timeout });
      await workbench.panel();
      reader.finish();
    });

    for (const [question, play] of Object.entries(experiments)) {
      step(question, repeatedTestOptions(), async () => {
        const row = guide.split("\n").find((each) => each.startsWith(`| ${question}`));
        const reader = new Reader(workbench, pace, row ?? assert.fail("the guide lacks it"));
        await reader.tidyUp();
        await play(reader);
        reader.finish();
      });
    }

    step("the logs follow their ends after a reload", repeatedTestOptions(), async () => {
      const reader = new Reader(workbench, 0, "**Submit**");
      await reader.tidyUp();
      for (let count = 0; count < 12; count++) await reader.press("Submit");
      await workbench.reload();
      await workbench.startCluster(3);
      await reader.leader();
      await (await workbench.panel()).locator(".submit-text").fill("y=4711");
      await reader.press("Submit");
      await editorsWith("4711").nth(2).waitFor({ timeout });
    });

    step(
      "a page that takes the focus late does not close a question",
      repeatedTestOptions(),
      async () => {
        const { page } = workbench;
        await workbench.palette("Raft Lab: Write Lab Report");
        await workbench.report();
        // On a busy machine, a page gets to VS Code's messages late, but in their order.
        await page.evaluate(`{
        const post = MessagePort.prototype.postMessage;
        globalThis.endDelay = () => void (MessagePort.prototype.postMessage = post);
        MessagePort.prototype.postMessage = function (...args) {
          if (args[0]?.channel === undefined) post.apply(this, args);
          else setTimeout(() => post.apply(this, args), 500);
        };
      }`);
        await workbench.palette("Raft Lab: More…");
        await page.waitForTimeout(1500);
        await workbench.choose("Read Value…");
        // If this question came after the Escape, it would replace the palette of the next step.
        const question = page.locator(".quick-input-title", { hasText: "Read" });
        await question.waitFor({ timeout });
        await workbench.press("Escape");
        await question.waitFor({ state: "hidden", timeout });
        await page.evaluate("endDelay()");
      },
    );

    step("Figure 8 of the paper", repeatedTestOptions(), async () => {
      await workbench.palette("Raft Lab: Stop Raft Cluster");
      await workbench.untilStopped();
      await workbench.startCluster(5);
      await workbench.showPanel();
      const reader = new Reader(workbench, pace, sectionOf(guide, "Figure 8 of the paper"));
      await stageFigure8(reader, await workbench.panel());
      reader.finish();
    });

    step("a log without file events follows its file, but not over unsaved edits", async () => {
      const path = join(workbench.workspace, logWithoutEvents);
      await workbench.palette("Raft Lab: Stop Raft Cluster");
      await workbench.openFile(logWithoutEvents);
      await editorsWith("first").waitFor({ timeout });
      await appendFile(path, line("second"));
      // A forced reload would take the keyboard from the active editor.
      const offer = workbench.page.locator(".codelens-decoration a", { hasText: "Reload" });
      if (fileEvents !== "linux") await offer.click({ timeout });
      await editorsWith("second").waitFor({ timeout });
      await untilDecorated(workbench.page, /checked alone/);
      await editorsWith("second").click();
      await workbench.page.keyboard.type("7007");
      await workbench.page.locator(".tab.dirty").waitFor({ timeout });
      await appendFile(path, line("third"));
      await workbench.palette("Problems: Focus on Problems View");
      await workbench.page
        .locator(".markers-panel", { hasText: "changed on disk" })
        .waitFor({ timeout });
      await picture("unsaved");
      assert.equal(await editorsWith("7007").count(), 1);
      assert.equal(await readFile(path, "utf8"), ["first", "second", "third"].map(line).join(""));
    });
  });
}
