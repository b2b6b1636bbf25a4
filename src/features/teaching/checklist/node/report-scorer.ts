import type { Task } from "../../marking/index.ts";
import { markReport } from "../../marking/node/index.ts";
import type { ReportScorer } from "../../report/index.ts";
import { lacksCatchUp } from "../catch-up.ts";
import { areLogsWorthSeeing } from "../files-step-status.ts";
import { defaultLabTask, labStepTitle } from "../steps.ts";
import { catchUpInReport } from "./report-progress.ts";

/** Marks reports as the teacher will, and names and ticks the steps as the list does. */
export function reportScorer(task: Task = defaultLabTask, isOwnProgram = false): ReportScorer {
  return async (html) => {
    const bytes = Buffer.from(html);
    const requirements = await markReport(bytes, task);
    const catchUp = await catchUpInReport(bytes, requirements, task);
    return requirements.map(({ id, points, most, verdict }) => {
      const isOpen =
        lacksCatchUp(id, catchUp) || (id === "agree" && !areLogsWorthSeeing({ requirements }));
      return {
        title: labStepTitle(id, task, isOwnProgram),
        points,
        maxPoints: most,
        isDone: verdict === "met" && !isOpen,
      };
    });
  };
}
