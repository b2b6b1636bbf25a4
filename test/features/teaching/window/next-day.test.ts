import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { puzzleIds } from "../../../../src/features/teaching/puzzles/index.ts";
import { askForFirstScreen } from "../../../../tools/start/lab-folder.mjs";
import { openWindow } from "../../../support/open-window.ts";
import { until } from "../../../support/until.ts";
import { PracticeMouse } from "./practice-page.ts";

test("the ticks and the practice are back after the server has restarted on another port", async (context) => {
  const settings = { "workbench.reduceMotion": "on" };
  const workbench = await openWindow({ settings, width: 1366, height: 768 });
  context.after(() => workbench.close());
  const isDone = async (id: string) =>
    (await workbench.checklist()).locator(`[data-item="${id}"].is-done`).waitFor();
  const hasPractised = async () => {
    await workbench.palette("Raft Lab: Focus on Practice View");
    const counts = workbench.page.locator(".sidebar .monaco-list-row .label-description");
    await until("the tour and the puzzle to be done", async () => {
      const done = (await counts.allInnerTexts()).map((text) => /^(\d+) of/.exec(text)?.[1] ?? 0);
      return done.reduce<number>((sum, each) => sum + Number(each), 0) === 2 || undefined;
    });
  };

  await workbench.palette("Raft Lab: Take the Guided Tour");
  const panel = await workbench.panelWith(".beat-next");
  await panel.locator(".beat-next").focus();
  while (!(await panel.locator(".end-page").isVisible())) await workbench.press("PageDown");
  await workbench.palette("Raft Lab: Focus on Your Lab View");
  await isDone("tour");
  await workbench.startCluster(3);
  await isDone("leader");
  await workbench.palette("Raft Lab: Submit Entry");
  await workbench.answer("x=1");
  await workbench.palette("Raft Lab: Open Replicated Log");
  await isDone("agree");
  await until("the ticks in the cluster's folder", async () => {
    const path = join(workbench.workspace, "raft-lab", ".checklist.json");
    const { tour, seenLogs } = JSON.parse(await readFile(path, "utf8"));
    return (tour === true && seenLogs.length === 3) || undefined;
  });
  await workbench.palette("View: Close All Editors");
  await workbench.more("Practise");
  const practice = await workbench.practice();
  await (await PracticeMouse.on(practice)).makeMoves(puzzleIds[0]);
  await practice.getByText("Goal reached", { exact: true }).waitFor();
  await hasPractised();
  assert.deepEqual(await readdir(workbench.workspace), ["raft-lab"]);

  const before = new URL(workbench.page.url()).port;
  await askForFirstScreen(workbench.workspace);
  await workbench.restartServer();
  await (await workbench.panel()).getByText("The nodes' files are still there").waitFor();
  assert.notEqual(new URL(workbench.page.url()).port, before);
  await workbench.palette("Raft Lab: Focus on Your Lab View");
  for (const id of ["tour", "leader", "agree"]) await isDone(id);
  await hasPractised();
});
