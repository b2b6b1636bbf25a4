import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { answerSheetOf, readTask } from "../../../../src/features/teaching/marking/index.ts";
import { markClass } from "../../../../src/features/teaching/marking/node/index.ts";
import type { MarksUpdate } from "../../../../src/features/teaching/pages/marks/index.ts";
import { classOf30, taskText, writeClass } from "./class-of-30.ts";

/** The marks of the class of 30, as the extension hands them to the page. */
export async function sampleMarks(): Promise<MarksUpdate> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-marks-"));
  try {
    await writeClass(folder, await classOf30());
    const read = readTask(taskText);
    if (read.kind !== "task") throw new Error("the task has mistakes");
    const { submissions, likenesses, notes } = await markClass(folder, read.task);
    const { nodes, entries } = read.task;
    const requirements = read.task.requirements.map(({ id, points: max }) => ({ id, most: max }));
    const about = { folder: "submissions", task: "lab.jsonc", nodes, entries, requirements };
    const answers = answerSheetOf({ submissions, likenesses: [] });
    return { kind: "marked", marks: { ...about, submissions, likenesses, notes, answers } };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
