import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { raftosViolationNotice } from "../../../../../src/rules/index.ts";
import { runMetadataOf, saveRun } from "../../../../../src/sources/saved/index.ts";
import {
  createChecklist,
  type LabWindowState,
} from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { savedOwnRun, type OwnRunPlan } from "../../support/saved-own-run.ts";
import { labStudent, withOneCrash } from "./lab-student.ts";

/** The list of a student with the scripts of tasks 2 and 3, after a run of each plan and a reload. */
async function listAfter(plans: readonly OwnRunPlan[], more: Partial<LabWindowState> = {}) {
  const { paths } = await labStudent({}, withOneCrash);
  const earlierRuns = plans.slice(1).map((_, at) => join(paths.workspace, `${at}.rafttrace`));
  for (const [at, plan] of plans.entries()) {
    const { run, history } = await savedOwnRun({ ...plan, wire: "raftos" });
    await saveRun(history, earlierRuns[at] ?? paths.run, runMetadataOf(run));
  }
  const isOwnProgram = plans.length > 0;
  const progress = await checkLabProgress({ ...paths, isOwnProgram, earlierRuns });
  const scripts = { tasks: [2, 3], task: plans.length < 2 ? 2 : 3 };
  const now = {
    isTourTaken: false,
    isOwnProgram,
    scripts,
    projects: ["ownNodes"],
    cluster: "none",
    ...more,
  } as const;
  const { lead, items } = createChecklist(progress, now).checklist;
  const [offer = assert.fail()] = lead?.projects ?? [];
  return { offer, items, step: (wanted: string) => items.find(({ id }) => id === wanted) };
}

test("the first screen leads to the scripts, and offers a report of finished files", async () => {
  const { offer } = await listAfter([], { hasFinishedFiles: true });
  assert.deepEqual(
    offer.buttons.map(({ label, isPrimary }) => [label, isPrimary]),
    [
      ["Start Task 2", true],
      ["Write a Report of These Files", false],
    ],
  );
});

test("after task 2, the step with the entries leads to task 3", async () => {
  const { step, items } = await listAfter([{ entries: 0 }]);
  assert.equal(step("entries")?.button?.label, "Start Task 3");
  assert.doesNotMatch(JSON.stringify(items), /submit/i);
});

test("the steps of task 2 stay done in task 3", async () => {
  const { step } = await listAfter([{ entries: 0 }, { entries: 0, isSilent: true }]);
  assert.deepEqual([step("crash")?.state, step("entries")?.state], ["done", "open"]);
});

test("a rule that raftos breaks is named above the steps, and fails none", async () => {
  const { offer, items } = await listAfter([
    { entries: 1, finding: "proved", missing: [raftosViolationNotice] },
  ]);
  assert.equal(offer.text, raftosViolationNotice);
  assert(items.every(({ state }) => state !== "broken"));
});

test("a leader that the scripts print as an address has the name that it has on the panel", async () => {
  const { paths } = await labStudent();
  const { run, history } = await savedOwnRun({ entries: 0, isSilent: true, wire: "raftos" });
  const members = [0, 1, 2].map((at) => {
    return { id: `n${at}`, name: `node${at + 1}`, address: `127.0.0.1:800${at}` };
  });
  await saveRun(history, paths.run, { ...runMetadataOf(run), members });
  await mkdir(paths.folder);
  await writeFile(
    join(paths.folder, "task2_node2.txt"),
    "LEADER => 127.0.0.1:8000\nLEADER => None\n",
  );
  const progress = await checkLabProgress({ ...paths, isOwnProgram: true, hasOwnFiles: true });
  const now = { isTourTaken: true, isOwnProgram: true, cluster: "none" } as const;
  const { items } = createChecklist(progress, now).checklist;
  assert.match(items.find(({ id }) => id === "crash")?.text ?? "", /\bnode1\b/);
});

test("while the scripts start, no blue button leads away from them", async () => {
  const { offer, items } = await listAfter([], { cluster: "busy" });
  const buttons = [...offer.buttons, ...items.flatMap(({ button }) => button ?? [])];
  assert.deepEqual(
    buttons.filter(({ isPrimary }) => isPrimary),
    [],
  );
});
