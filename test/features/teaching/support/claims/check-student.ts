import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { reportScorer } from "../../../../../src/features/teaching/checklist/node/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { checkList } from "./checklist-oracles.ts";
import type { ClaimTally } from "./claim-tally.ts";
import type { LabPlaceKind } from "./lab-place.ts";
import { RandomStudent } from "./random-student.ts";
import { checkReport } from "./report-oracles.ts";

/** The report has just been written, so `mark` must prove every point that the student is shown. */
async function checkPoints(student: RandomStudent, tally: ClaimTally): Promise<void> {
  const { progress } = await student.list();
  const { points: proven } = await markSubmission(student.place.reportFile, progress.task);
  const shown = {
    "the list": progress.requirements,
    "the saved report": progress.report === null ? [] : [progress.report],
    "the report to replace": await reportScorer(progress.task)(await student.savedHtml()),
  };
  for (const [what, parts] of Object.entries(shown)) {
    const points = parts.reduce((sum, part) => sum + part.points, 0);
    tally.add(`points of ${what}`, points <= proven, `${points}, but mark proves ${proven}`);
  }
}

/** Lets the student of a seed do the lab, and checks everything that they are told. */
export async function checkStudent(
  seed: number,
  Place: LabPlaceKind,
  tally: ClaimTally,
): Promise<void> {
  const workspace = await mkdtemp(join(tmpdir(), "raft-lab-student-"));
  const student = new RandomStudent(seed, new Place(seed, workspace));
  tally.seed = seed;
  try {
    await student.work(
      () => checkList(student, tally),
      async () => {
        await checkReport(student, tally);
        await checkPoints(student, tally);
      },
    );
  } finally {
    await student.cluster.stop();
    await rm(workspace, { recursive: true, force: true });
  }
}
