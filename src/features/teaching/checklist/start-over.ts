import { checkSubmission } from "../marking/index.ts";
import type { LabProgress } from "./progress.ts";

/** The progress right after Start Over has put `cluster` into the folder. It holds until the new files are checked. */
export function progressAfterStartOver(before: LabProgress, cluster: string): LabProgress {
  const { task, taskFile, report, answers } = before;
  const withoutWork = checkSubmission({ lab: null, folder: "", run: null }, task).requirements;
  return {
    task,
    taskFile,
    hasBegun: true,
    requirements: [...withoutWork, ...before.requirements.filter(({ id }) => id === "practice")],
    cluster,
    logs: [],
    lags: [],
    catchUp: undefined,
    fileError: undefined,
    isRaftosAtFault: false,
    report: report && { ...report, isOfEarlierCluster: true },
    answers,
  };
}
