import type { Translate } from "../../../../views/wording/index.ts";
import { markReport, type Task } from "../../marking/index.ts";
import type { ReportScorer } from "../../report/index.ts";
import { defaultLabTask, labStepTitle } from "../steps.ts";

/** Marks reports as the teacher will, and names the steps as the list does. */
export function reportScorer(t: Translate, task: Task = defaultLabTask): ReportScorer {
  return async (html) => {
    const requirements = await markReport(Buffer.from(html), task);
    return requirements.map(({ id, points, most, verdict }) => {
      return {
        title: labStepTitle(id, task, t),
        points,
        maxPoints: most,
        isDone: verdict === "met",
      };
    });
  };
}
