/**
 * A student does the default lab in a real VS Code, from the first screen to the file that is submitted. The
 * student follows the list, and uses only the keyboard.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFile, mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { promisify } from "node:util";
import type { Frame, Locator } from "playwright-core";
import { typedIn } from "../../src/features/teaching/report/index.ts";
import { onScreen } from "../support/on-screen.ts";
import { until } from "../support/until.ts";
import { untilDecorated } from "../support/editor-decorations.ts";
import { openWindow, version } from "../support/open-window.ts";
import type { Workbench } from "../support/workbench.ts";
import { tabTo } from "./keys.ts";

const root = join(import.meta.dirname, "..", "..");

const name = "Ann <b>Example</b>";
const answer = 'The term rose.\n</script><img src=x onerror="alert(1)"> **not bold** & more';
const plainAnswer = "Your answer goes here.";

const toList = "Raft Lab: Focus on Your Lab View";
const toEditor = "View: Focus First Editor Group";

suite(`the lab in VS Code ${version}, by its list and the keyboard alone`, () => {
  let workbench: Workbench;
  let list: Frame;
  const step = (id: string) => list.locator(`[data-item="${id}"]`);
  const isDone = (id: string) =>
    step(id).and(list.locator(".is-done")).waitFor({ timeout: 60_000 });
  const palette = (title: string) => workbench.palette(title);
  const press = async (control: Locator, enter = toList) => {
    await tabTo(control, enter);
    await workbench.press("Enter");
  };
  const fill = async (field: Locator, text: string, enter = toList) => {
    await tabTo(field, enter);
    await workbench.press("ControlOrMeta+Home", "ControlOrMeta+Shift+End");
    await workbench.page.keyboard.insertText(text);
  };
  /** Presses the one button that leads on. */
  const goOn = (label: string | RegExp) =>
    press(list.locator("button.primary", { hasText: label }));
  const groups = () => workbench.page.locator(".editor-group-container");
  const allLogsShow = (text: string) => untilDecorated(workbench.page, new RegExp(text), 3);
  /** Opens the walkthrough, and waits until it has ticked exactly these steps. */
  const walkthroughTicks = async (names: string) => {
    await workbench.more("Getting Started");
    const ticks = workbench.page.locator('[data-done-step-id*="raftLab"][aria-checked="true"]');
    await until(`ticks at ${names}`, async () => {
      const ids = await ticks.evaluateAll((all) =>
        all.map((tick) => tick.getAttribute("data-done-step-id")),
      );
      return ids.map((id) => id?.split(".").at(-1)).join(" ") === names ? true : undefined;
    });
  };
  const fieldsOf = async (report: Frame) => ({
    name: report.getByRole("textbox", { name: "Name", exact: true }),
    answers: await report.locator(".questions").getByRole("textbox").all(),
  });

  before(async () => {
    // These are the files with which `npm start` opens a new lab.
    const readme = await readFile(join(root, "samples/lab/README.md"), "utf8");
    const files = { "README.md": readme, ".raft-lab-start": "first" };
    // As on a desktop. Otherwise the changed log could be on disk just when the report is written.
    const settings = { "files.autoSave": "off" };
    workbench = await openWindow({ files, settings, theme: "dark" });
  });
  after(() => workbench.close());

  test("the first screen is quiet, and the tour ticks off its first step", async () => {
    list = await workbench.checklist();
    const panel = await workbench.panel();
    await panel.getByText("No cluster in this window yet").waitFor();
    await workbench.page.getByText("The nodes appear here").waitFor();
    await list.getByText("Write the report").waitFor();
    await workbench.picture("lab-first-screen");
    const { words, primaryButtons } = await onScreen(workbench.page);
    assert(words.length <= 120, `${words.length} words: ${words.join(" ")}`);
    // The count has the list, the view of the nodes and the panel.
    assert.match(words.join(" "), /^(?=.*Write the report)(?=.*nodes appear here)(?=.*No cluster)/);
    assert.deepEqual(primaryButtons, ["Take the Guided Tour"]);
    await goOn("Take the Guided Tour");
    await press(panel.locator(".beat-next"), toEditor);
    // A key plays to the next beat, and a second key goes there at once.
    await until(
      "the end of the tour",
      async () => {
        for (const key of ["ArrowRight", "PageDown", "ArrowDown"]) {
          for (let times = 0; times < 4; times++) await workbench.page.keyboard.press(key);
        }
        return (await panel.locator(".end-page").isVisible()) ? true : undefined;
      },
      120,
    );
    await isDone("tour");
  });

  test("a student who leaves the crashed leader down is told so, and gets the button", async () => {
    await goOn("Start Raft Cluster");
    await isDone("leader");
    await fill(step("leader").getByRole("textbox"), plainAnswer);
    await workbench.picture("lab-question");
    await goOn("Next");
    await goOn(/Crash node\d/);
    await isDone("crash");
    await goOn("Next");
    await goOn(/Crash node\d/);
    await step("majority").getByText("The election has failed").waitFor({ timeout: 60_000 });
    await workbench.picture("lab-no-majority");
    await goOn(/Restart node\d/);
    await isDone("majority");
    await step("crash").getByTitle("not answered").waitFor();
    await fill(step("majority").getByRole("textbox"), plainAnswer);
    await goOn("Next");
    await step("entries").getByText("You have not submitted an entry yet.").waitFor();
    await goOn("Submit Entry");
    await workbench.answer("x=1");
    await step("entries")
      .getByText(/node\d is still down, so it lacks entry \d/)
      .waitFor();
    await workbench.picture("lab-still-down");
    await walkthroughTicks("tour leader crash majority");
    // With motion, the walkthrough takes the focus after it has slid in. That would close the palette.
    await workbench.page.locator(".getting-started-step:focus").waitFor();
    await workbench.showPanel();
    // A panel that is still loading would take the focus from the list.
    await (await workbench.panel()).locator(".ring [data-node]").first().waitFor();
    await goOn(/Restart node\d/);
    await isDone("entries");
    await fill(step("entries").getByRole("textbox"), plainAnswer);
    await goOn("Next");
  });

  test("the three logs open beside the panel, and a changed line fails their step until it is undone", async () => {
    const { page } = workbench;
    const panel = await workbench.panel();
    await goOn("Open Replicated Log");
    await isDone("agree");
    const entries = page.locator(".view-line", { hasText: '"x"' });
    await entries.nth(2).waitFor();
    await workbench.picture("lab-logs");
    // A panel that was hidden or loaded again would have another frame.
    assert(await panel.locator(".ring").isVisible());
    await groups().first().and(page.locator(".active")).waitFor();
    await palette("View: Focus Last Editor Group");
    await groups().last().locator(".monaco-editor.focused").waitFor();
    await workbench.press("ControlOrMeta+End", "ArrowUp");
    await panel.locator(".cell-cursor").waitFor();
    for (const key of ["End", "ArrowLeft", "ArrowLeft", "7"]) await page.keyboard.press(key);
    await step("agree").getByText("undo your change").waitFor({ timeout: 60_000 });
    await untilDecorated(page, /≠ differs at \d+$/);
    await workbench.picture("lab-changed");
    await page.locator(".tab.dirty").waitFor();
    await page.keyboard.press("ControlOrMeta+z");
    await isDone("agree");
  });

  test("the logs follow new entries, show the grid's entry, scroll together, and close with their button", async () => {
    const panel = await workbench.panel();
    await tabTo(panel.locator(".toolbar input"), toEditor);
    for (let value = 2; value <= 12; value++) {
      await until(
        `the box to propose ${value}`,
        async () =>
          (await panel.locator(".toolbar input").inputValue()) === `x=${value}` || undefined,
      );
      await workbench.press("Enter");
    }
    await allLogsShow('"x": 12');
    await tabTo(panel.locator(".log-table"), toEditor);
    await workbench.press("End");
    await groups()
      .locator('.view-overlays [class*="TextEditorDecorationType"][style*="width:100%"]')
      .nth(2)
      .waitFor();
    await workbench.picture("lab-pointing");
    // The palette would first return the focus to the panel, and the next key has been seen to get lost then.
    await workbench.press("ControlOrMeta+4");
    await groups().last().locator(".monaco-editor.focused").waitFor();
    await workbench.press("ControlOrMeta+Home");
    await workbench.page.getByText("Ln 1, Col 1", { exact: true }).waitFor();
    await groups().locator('.line-numbers:text-is("1")').nth(2).waitFor();
    await press(panel.getByRole("button", { name: /Log Files/ }), toEditor);
    await groups().nth(1).waitFor({ state: "detached" });
    await press(panel.getByRole("button", { name: /Log Files/ }), toEditor);
    await allLogsShow('"x": 12');
  });

  test("the step shows the term and the vote of each node, also if the panel is maximized", async () => {
    await palette(toEditor);
    await palette("View: Toggle Maximize Editor Group");
    await press(step("agree").getByRole("button", { name: "Show Terms and Votes" }));
    await groups().locator(".view-lines", { hasText: "voted_for" }).nth(2).waitFor();
    assert.equal(await groups().locator(".monaco-editor.focused").count(), 0);
  });

  test("the name and the answers are still in the report after a reload", async () => {
    await fill(step("agree").getByRole("textbox"), answer);
    await goOn("Next");
    await goOn("Write Lab Report");
    const fields = await fieldsOf(await workbench.report());
    await groups().nth(1).waitFor({ state: "detached" });
    await step("report").getByText("Your name is missing. 1 question has no answer.").waitFor();
    assert.deepEqual(await Promise.all(fields.answers.map((field) => field.inputValue())), [
      plainAnswer,
      "",
      plainAnswer,
      plainAnswer,
      answer,
    ]);
    await fill(fields.name, "Ann Example", toEditor);
    await fill(fields.answers[1] ?? assert.fail(), plainAnswer, toEditor);
    await isDone("report");
    await workbench.picture("lab-done");
    await fill(fields.name, name, toEditor);

    // The list and the report show one answer, wherever it is changed.
    await press(step("crash").locator(".title"));
    const box = step("crash").getByRole("textbox");
    assert.equal(await box.inputValue(), plainAnswer);
    await fill(box, "Changed");
    await until(
      "the report to follow",
      async () => (await fields.answers[1]?.inputValue()) === "Changed" || undefined,
    );
    await fill(box, plainAnswer);
    await until("the answer in the file", async () => {
      const html = await readFile(join(workbench.workspace, "lab-report.html"), "utf8");
      return typedIn(html)?.answers[1]?.answer === plainAnswer || undefined;
    });

    await workbench.showPanel();
    await allLogsShow('"x": 12');

    await workbench.reload();
    list = await workbench.checklist();
    await until("all steps to be done", async () =>
      (await list.locator("li.is-done").count()) === 7 ? true : undefined,
    );
    // The step that was open before the reload is open again.
    await step("crash").and(list.locator(".is-opened")).waitFor();
    await goOn("Next");
    await goOn("Open the Report");
    const kept = await fieldsOf(await workbench.report());
    const values = [kept.name, ...kept.answers].map((field) => field.inputValue());
    assert.deepEqual(await Promise.all(values), [
      name,
      ...fields.answers.map((_, at) => (at === 4 ? answer : plainAnswer)),
    ]);
  });

  test("the walkthrough has ticked the same steps, also after the reload", async () => {
    // The changed line has also done the extra step.
    await walkthroughTicks("tour leader crash majority entries agree report extra");
    await workbench.picture("lab-walkthrough");
  });

  test("that one file gets full marks", async () => {
    const folder = join(workbench.workspace, "..", "class");
    await mkdir(join(folder, "ann"), { recursive: true });
    await copyFile(
      join(workbench.workspace, "lab-report.html"),
      join(folder, "ann", "report.html"),
    );
    const command = [join(root, "dist/raft-lab.cjs"), "mark", folder];
    // The command fails unless everybody has full marks.
    const { stdout } = await promisify(execFile)(process.execPath, command);
    assert.match(stdout, /^ann .* 10\/10$/m);
    assert.match(stdout, /report\.html: name "[^"]+", (\d) of \1 answered\./);
  });
});
