/** Entry of the bundle for all threads. A thread runs one job, and sets up only the code of that job. */
import { serveJobs } from "../../platform/node/index.ts";
import { ownNodesJobs } from "../../features/own-nodes/vscode/own-nodes-jobs.ts";
import { goLabJobs } from "../../features/go-lab/vscode/go-lab-jobs.ts";
import { teachingJobs } from "../../features/teaching/vscode/teaching-jobs.ts";
import type { JobsOf } from "../../hosts/vscode/ui/thread.ts";

const mainJobs: JobsOf<"main"> = {
  drawing: async () => (await import("../../hosts/vscode/timeline/drawing-job.ts")).drawingJob,
  scenario: async () => (await import("../../hosts/vscode/scenarios/scenario-job.ts")).scenarioJob,
};

void serveJobs({
  ...mainJobs,
  ...goLabJobs,
  ...ownNodesJobs,
  ...teachingJobs,
});
