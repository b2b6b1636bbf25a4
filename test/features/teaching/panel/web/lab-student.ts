import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { siteFolder, type Tab } from "../../../../panel/web/site.ts";

/** A student who does the lab in a tab, by the buttons of its list. */
export class LabStudent {
  readonly tab: Tab;

  constructor(tab: Tab) {
    this.tab = tab;
  }

  get list() {
    return this.tab.page.frameLocator('iframe[title="Your Lab"]');
  }

  step(id: string, state: "done" | "open") {
    return this.list.locator(`[data-item=${id}].is-${state}`);
  }

  doneSteps(): Promise<readonly (string | null)[]> {
    const done = this.list.locator("[data-item].is-done");
    return done.evaluateAll((all) => all.map((each) => each.getAttribute("data-item")));
  }

  /** Presses what the step offers until it is done. */
  async finish(id: string): Promise<void> {
    const step = this.list.locator(`[data-item=${id}]`);
    const done = this.step(id, "done");
    const button = this.step(id, "open").locator('.primary[aria-disabled="false"]');
    const box = this.tab.page.getByRole("dialog").locator("input");
    await step.locator(".title").click();
    for (;;) {
      await done.or(button).waitFor();
      if (await done.isVisible()) return;
      // The step may be done, or offer another button, by the time of a real click.
      const label = await button.evaluateAll(([shown]) => {
        if (shown instanceof HTMLElement) shown.click();
        return shown?.textContent?.trim();
      });
      if (label !== "Submit Entry") continue;
      await box.fill("x=1");
      await box.press("Enter");
    }
  }

  async answer(id: string, text: string): Promise<void> {
    await this.step(id, "done").locator(".title").click();
    await this.step(id, "done").locator("textarea").fill(text);
  }

  show(tab: "Cluster" | "Files" | "Output" | "Report"): Promise<void> {
    const tabs = this.tab.page.getByRole("navigation", { name: "Your Lab" });
    return tabs.getByRole("button", { name: tab }).click();
  }

  /** Downloads the report into the student's folder in a class, and returns its HTML. */
  async handIn(classFolder: string, name: string): Promise<string> {
    const { page } = this.tab;
    await this.show("Report");
    await page.getByLabel("Name", { exact: true }).fill(name);
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Download lab-report.html" }).click(),
    ]);
    const path = join(siteFolder, classFolder, name, file.suggestedFilename());
    await file.saveAs(path);
    return await readFile(path, "utf8");
  }
}
