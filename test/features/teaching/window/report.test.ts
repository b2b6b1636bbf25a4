/**
 * The editor of lab reports in a real VS Code, by clicks. The server in a browser is a remote window.
 */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import type { Frame } from "playwright-core";
import { typedIn } from "../../../../src/features/teaching/report/index.ts";
import { writeReport } from "../../../../src/features/teaching/report/node/index.ts";
import { countingServer, hostileReport } from "../support/sample-reports.ts";
import { until } from "../../../support/until.ts";
import { openWindow, version } from "../../../support/open-window.ts";
import type { Workbench } from "../../../support/workbench.ts";

const source = join(
  import.meta.dirname,
  "../../../released/225f3d1/1-kept-run/runs/last.rafttrace",
);

suite(`the editor of reports in VS Code ${version}`, () => {
  let workbench: Workbench;
  let editor: Frame;
  const path = (name: string) => join(workbench.workspace, name);
  const write = (questions: readonly string[]) => {
    const out = path("lab-report.html");
    return writeReport({ source, folder: null, out, questions, replaces: true });
  };
  const box = (name: string) => editor.getByRole("textbox", { name, exact: true });
  const press = (name: string) => editor.getByRole("button", { name, exact: true }).click();
  const typed = async () => typedIn(await readFile(path("lab-report.html"), "utf8"));

  before(async () => {
    workbench = await openWindow({ files: { "lab-report-mine.html": "<p>Mine</p>" } });
    await write(["Why?", "How?"]);
    // A window that still loads does not know our editor, and would open the report as text. It knows the
    // editor once the extension has started.
    await workbench.palette("Raft Lab: Focus on Your Lab View");
    await workbench.checklist();
  });
  after(() => workbench.close());

  test("a report opens in its editor, and what is typed there is in the file at once", async () => {
    await workbench.openFile("lab-report.html");
    editor = await workbench.report();
    await box("Name").fill("Ann <b>");
    await press("Answers: 0 of 2");
    await workbench.page.keyboard.type("Because\n</script>");
    await editor.getByRole("status").getByText("Saved").waitFor();
    assert.deepEqual(await typed(), {
      name: "Ann <b>",
      answers: [
        { question: "Why?", answer: "Because\n</script>" },
        { question: "How?", answer: "" },
      ],
    });
    await box("How?").pressSequentially("wrong");
    await workbench.press("Control+z");
    assert.notEqual(await box("How?").inputValue(), "wrong");
    await box("How?").fill("So");
    await editor.getByRole("status").getByText("Saved").waitFor();
  });

  test("the editor follows when another program writes the report anew", async () => {
    await write(["When?", "How?"]);
    await box("When?").waitFor();
    const values = ["When?", "How?", "Why?"].map((name) => box(name).inputValue());
    assert.deepEqual(await Promise.all(values), ["", "So", "Because\n</script>"]);
  });

  test("one button saves a PDF, and one downloads the file", async () => {
    await press("Save as PDF");
    await workbench.page
      .locator(".quick-input-list")
      .getByText("Main part", { exact: true })
      .click();
    await workbench.page.getByText("The PDF is saved as lab-report.pdf.").first().waitFor();
    assert.match(await readFile(path("lab-report.pdf"), "latin1"), /^%PDF-/);
    const downloading = workbench.page.waitForEvent("download");
    await press("Download");
    const download = await downloading;
    assert.equal(download.suggestedFilename(), "lab-report.html");
    assert.deepEqual(
      await readFile(await download.path()),
      await readFile(path("lab-report.html")),
    );
  });

  test("the run opens on the panel, and the last keys before the tab closes are saved", async () => {
    await press("Open Run");
    await (await workbench.panel()).locator(".ring [data-node]").first().waitFor();
    const tab = workbench.page.locator('.tab[data-resource-name="lab-report.html"]');
    await tab.click();
    await box("Name").fill("Ann Berg");
    await tab.click({ button: "middle" });
    await until(
      "the name in the file",
      async () => (await typed())?.name === "Ann Berg" || undefined,
    );
  });

  test("somebody's report runs and loads nothing, and other HTML opens as text", async (context) => {
    const server = await countingServer(context);
    await writeFile(path("lab-report-theirs.html"), hostileReport(server.address));
    await workbench.openFile("lab-report-theirs.html");
    editor = await workbench.report();
    assert.equal(await box("Name").inputValue(), "Ann");
    assert.equal(await editor.getByRole("button", { name: "Update" }).count(), 0);
    assert.notEqual(await editor.title(), "ran");
    await workbench.openFile("lab-report-mine.html");
    await workbench.page.locator(".view-line", { hasText: "<p>Mine</p>" }).waitFor();
    assert.deepEqual(server.asked, []);
  });
});
