/**
 * A student does the default lab in a real VS Code, and is interrupted. Each click is one that the list offers.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite, test } from "node:test";
import { listClusterHistoryFiles } from "../../../../src/sources/saved/index.ts";
import { defaultTask } from "../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../src/features/teaching/marking/node/index.ts";
import { repeatedTestOptions } from "../../../support/case-count.ts";
import { until } from "../../../support/until.ts";
import { openWindow, version } from "../../../support/open-window.ts";
import type { Workbench } from "../../../support/workbench.ts";

const root = join(import.meta.dirname, "../../../..");

type Step = "leader" | "crash" | "submit" | "restart";

/** Does the lab with an accident after each of these steps, and returns the text of the report. */
async function labWith(
  workbench: Workbench,
  accident: "reload" | "killExtensionHost",
  steps: readonly Step[],
): Promise<string> {
  let list = await workbench.checklist();
  const item = (id: string) => list.locator(`[data-item="${id}"]`);
  const isDone = (id: string) =>
    item(id).and(list.locator(".is-done")).waitFor({ timeout: 60_000 });
  const press = (label: string | RegExp) => workbench.pressInList(label);
  const after = async (step: Step, goesOn: boolean): Promise<void> => {
    if (!steps.includes(step)) return;
    await newestLeaderHasCommitted(workbench);
    await workbench[accident]();
    list = await workbench.checklist();
    if (!goesOn) return;
    await press("Start Raft Cluster");
    // If the old extension host runs on, the row Stop It and Start Here has these words, too.
    await workbench.choose("continue with 3 nodes");
  };

  // This student skips the tour.
  await item("leader").locator(".title").click();
  await press("Start Raft Cluster");
  await isDone("leader");
  await item("leader").getByRole("textbox").fill("Its timer ran out first.");
  await after("leader", true);
  await press(/Crash node\d/);
  await isDone("crash");
  await after("crash", true);
  // This student leaves the second crash out. It gives no points.
  await item("entries").locator(".title").click();
  await press("Submit Entry");
  await workbench.answer("x=1");
  const isStillDown = () => item("entries").getByText("is still down").waitFor({ timeout: 60_000 });
  await isStillDown();
  await after("submit", true);
  await item("entries").locator(".title").click();
  await isStillDown();
  await press(/Restart node\d/);
  await isDone("entries");
  await after("restart", false);
  await item("report").locator(".title").click();
  await press("Write Lab Report");
  const report = await workbench.report();
  const answer = report.locator(".questions").getByRole("textbox").first();
  assert.equal(await answer.inputValue(), "Its timer ran out first.");
  await report
    .getByRole("heading", { name: /catches up/ })
    .evaluate((heading) => heading.scrollIntoView());
  return await report.locator("body").innerText();
}

/** The list ticks a step at the election. Only with the leader's first commit is there an entry to catch up on. */
function newestLeaderHasCommitted(workbench: Workbench): Promise<true> {
  return until("a commit of the newest leader", async () => {
    const text = (await historyTexts(workbench)).join("");
    return (
      text.lastIndexOf('"kind":"committed"') > text.lastIndexOf('"role":"leader"') || undefined
    );
  });
}

async function historyTexts({ workspace }: Workbench): Promise<readonly string[]> {
  const parts = await listClusterHistoryFiles(join(workspace, "raft-lab"));
  return await Promise.all(parts.map(async ({ read }) => Buffer.from(await read()).toString()));
}

const accidents: readonly (readonly [string, Parameters<typeof labWith>[1], ...Step[]])[] = [
  ["a reload after every step", "reload", "leader", "crash", "restart"],
  ["a reload after the first election", "reload", "leader"],
  ["a reload after the crash", "reload", "crash"],
  ["a reload after the entry", "reload", "submit"],
  ["a reload after the restart", "reload", "restart"],
  ["an extension host that is killed after the crash", "killExtensionHost", "crash"],
];

suite(`the lab in several sittings in VS Code ${version}`, () => {
  for (const [at, [name, accident, ...steps]] of accidents.entries()) {
    test(
      `with ${name}, the report has the whole lab and gets full marks`,
      repeatedTestOptions(name !== "a reload after the crash"),
      async (context) => {
        const readme = await readFile(join(root, "samples/lab/README.md"), "utf8");
        const files = { "README.md": readme, ".raft-lab-start": "first" };
        const workbench = await openWindow({ files });
        context.after(() => workbench.close());
        const text = await labWith(workbench, accident, steps);
        await workbench.picture(`sittings-${at + 1}`);
        const [, crashed] = /(node\d) crashes as leader, and node\d takes over/.exec(text) ?? [];
        assert.match(text, /node\d wins the first election/);
        assert.match(text, new RegExp(`The crash of ${crashed} and the next election`));
        assert.match(text, new RegExp(`${crashed} catches up in`));
        const isKeptDown = steps.includes("crash") || steps.includes("submit");
        assert.equal(text.includes(`starts again, and ${crashed} stays down`), isKeptDown);
        // VS Code gives an extension only a few seconds to end, so a reload may cut off a run, too.
        const earlier = (await historyTexts(workbench)).slice(0, -1);
        const killed = earlier.filter((part) => !/"text":"(?:stopped|goesOn)"/.test(part)).length;
        context.diagnostic(`${killed} of ${earlier.length} earlier parts were cut off`);
        assert.equal(text.includes("was not kept"), killed > 0);
        assert(killed > 0 || accident === "reload");
        const marked = await markSubmission(
          join(workbench.workspace, "lab-report.html"),
          defaultTask,
        );
        assert.equal(marked.points, 10);
      },
    );
  }
});
