import assert from "node:assert/strict";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { makeRunFolder } from "../../../../../src/platform/node/index.ts";
import { embeddedRunName, runMetadataOf, saveRun } from "../../../../../src/sources/saved/index.ts";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { writeReport } from "../../../../../src/features/teaching/report/node/index.ts";
import { savedOwnRun } from "../../support/saved-own-run.ts";
import { longTest } from "../../../../support/long-test.ts";

/** A project in which these tasks have run. Only task 2 shows a crash, and only task 3 has stored an entry. */
async function projectAfter(
  context: TestContext,
  tasks: readonly number[],
  prints: readonly string[] = [],
) {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-tasks-"));
  context.after(() => rm(project, { recursive: true }));
  for (const [at, task] of tasks.entries()) {
    const folder = await makeRunFolder(project);
    const { run, history } = await savedOwnRun({
      entries: 0,
      wire: "raftos",
      isSilent: task === 3,
      prints,
    });
    await saveRun(history, join(folder, embeddedRunName), runMetadataOf(run));
    await writeFile(join(folder, `task${task}_node1.txt`), `done writing run${at + 1}\n`);
    const log = task === 3 ? '{"term": 1, "command": {"x": 1}}\n' : "";
    for (const port of [8000, 8001, 8002])
      await writeFile(join(folder, `127.0.0.1_${port}.log`), log);
  }
  const reportOf = async (from: string, name: string) => {
    const [source, out] = [join(project, from), join(project, name)];
    await writeReport({ source, folder: null, out, replaces: false });
    return await readFile(out, "utf8");
  };
  return { project, reportOf };
}

longTest(
  "one report shows and embeds the newest run of each task, and earns the points of both",
  async (context) => {
    const { project, reportOf } = await projectAfter(context, [2, 3, 2]);
    await reportOf(".", "a.html");
    const text = await reportOf("a.html", "a.md");
    assert.deepEqual(text.match(/Task \d: What (?:the scripts|each node)|writing run\d/g), [
      "Task 3: What each node",
      "Task 2: What the scripts",
      "writing run3",
      "Task 3: What the scripts",
      "writing run2",
    ]);
    const { requirements } = await markSubmission(join(project, "a.html"), defaultTask);
    assert.deepEqual(
      requirements.map(({ points }) => points),
      [2, 2, 2, 2, 2],
    );
  },
);

test("a damaged run of an earlier task is named, and its scripts' files are still shown", async (context) => {
  const { project, reportOf } = await projectAfter(context, [2, 3]);
  await writeFile(join(project, "raft-lab-runs/run-1", embeddedRunName), "damaged");
  assert.match(await reportOf(".", "a.md"), /The run of task 2 cannot be read[^]*writing run1/);
});

test("the output of a restarted script is shown once, with the lines that its file has lost", async (context) => {
  const { reportOf } = await projectAfter(
    context,
    [3],
    ["done writing before", "done writing run1"],
  );
  assert.deepEqual((await reportOf(".", "a.md")).match(/writing \w+|What the scripts/g), [
    "writing before",
    "writing run1",
  ]);
});

for (const folder of [".", "second"]) {
  test(`the text files in "${folder}" of a task without a run are shown and embedded, but no old ones of the run's task`, async (context) => {
    const { project, reportOf } = await projectAfter(context, [3], ["done writing run1"]);
    for (const name of [folder, "old"]) await mkdir(join(project, name), { recursive: true });
    await writeFile(join(project, folder, "task2_node1.txt"), "done writing alone\n");
    await writeFile(join(project, "old/task3_node2.txt"), "done writing old\n");
    await reportOf(".", "a.html");
    assert.deepEqual(
      (await reportOf("a.html", "a.md")).match(/writing \w+|What the scripts.*|another run/g),
      ["writing run1", "What the scripts of task 2 wrote", "another run", "writing alone"],
    );
  });
}
