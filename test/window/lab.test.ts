/**
 * A student does the usual lab in a real VS Code, from the first screen to the file that is handed in. Each
 * click is one that the list offers. RAFT_LAB_VSCODE_VERSION chooses the version of VS Code: newest or 1.100.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFile, mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { promisify } from "node:util";
import type { Frame } from "playwright-core";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { until } from "../support/until.ts";
import { Workbench } from "../support/workbench.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");
const root = join(import.meta.dirname, "..", "..");

const name = "Ann <b>Example</b>";
const answer = 'The term rose.\n</script><img src=x onerror="alert(1)"> **not bold** & more';
const plainAnswer = "Your answer goes here.";

suite(`the lab in VS Code ${version}, by the buttons of its list`, () => {
  let workbench: Workbench;
  let list: Frame;
  const step = (id: string) => list.locator(`[data-item="${id}"]`);
  const isDone = (id: string) =>
    step(id).and(list.locator(".is-done")).waitFor({ timeout: 60_000 });
  /** Clicks the one button that leads on. */
  const goOn = (label: string | RegExp) =>
    list.locator("button.primary", { hasText: label }).click({ timeout: 60_000 });
  /** Opens the walkthrough, and waits until it has ticked exactly these steps. */
  const walkthroughTicks = async (names: string) => {
    await workbench.palette("Raft Lab: Getting Started");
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
    workbench = await Workbench.open({ version, files });
    await workbench.theme("dark");
  });
  after(() => workbench.close());

  test("the first screen shows the list, and the tour ticks off its first step", async () => {
    list = await workbench.checklist();
    await workbench.picture("lab-first-screen");
    await goOn("Take the Guided Tour");
    const panel = await workbench.panel();
    await panel.locator(".beat-next").click();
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
    await workbench.choose("3 nodes");
    await isDone("leader");
    await goOn(/Crash node\d/);
    await isDone("crash");
    await step("entries").getByText("You have not submitted an entry yet.").waitFor();
    await goOn("Submit Entry");
    await workbench.answer("x=1");
    await step("entries")
      .getByText(/node\d is still down, so it lacks entry \d/)
      .waitFor();
    await workbench.picture("lab-still-down");
    await walkthroughTicks("tour leader crash agree rules");
    await workbench.palette("Raft Lab: Show Cluster Panel");
    await goOn(/Restart node\d/);
    for (const id of ["entries", "agree", "rules"]) await isDone(id);
  });

  test("the name and the answers are still in the report after a reload", async () => {
    await goOn("Write Lab Report");
    const fields = await fieldsOf(await workbench.report());
    await step("report").getByText("Your name is missing.").waitFor();
    assert(fields.answers.length >= 3, `only ${fields.answers.length} questions`);
    await fields.name.fill(name);
    await fields.answers[0]?.fill(answer);
    for (const field of fields.answers.slice(1)) await field.fill(plainAnswer);
    await isDone("report");
    await workbench.picture("lab-done");

    await workbench.reload();
    list = await workbench.checklist();
    await until("all steps to be done", async () =>
      (await list.locator("li.is-done").count()) === 7 ? true : undefined,
    );
    await goOn("Open the Report");
    const kept = await fieldsOf(await workbench.report());
    const values = [kept.name, ...kept.answers].map((field) => field.inputValue());
    assert.deepEqual(await Promise.all(values), [
      name,
      ...fields.answers.map((_, at) => (at === 0 ? answer : plainAnswer)),
    ]);
  });

  test("the walkthrough has ticked the same steps, also after the reload", async () => {
    await walkthroughTicks("tour leader crash files agree rules report");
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
  });
});
