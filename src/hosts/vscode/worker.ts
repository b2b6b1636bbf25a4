/** Entry of the bundle for all threads. A thread runs one job, and sets up only the code of that job. */
import { serveJobs, type JobLoader } from "../../platform/node/index.ts";
import type { JobName } from "./ui/thread.ts";

void serveJobs({
  check: async () => (await import("../../sources/go-tests/index.ts")).checkJob,
  testWorker: async () => (await import("../../sources/go-tests/index.ts")).testWorkerJob,
  checklist: async () => (await import("./checklist/checklist-job.ts")).checklistJob,
  debugging: async () => (await import("./recording/debugging/debug-job.ts")).debugJob,
  drawing: async () => (await import("./timeline/drawing-job.ts")).drawingJob,
  marking: async () => (await import("./marking/mark-job.ts")).markJob,
  ownNodes: async () => (await import("./own-nodes/own-nodes-job.ts")).ownNodesJob,
  recording: async () => (await import("./recording/recording-job.ts")).recordingJob,
  report: async () => (await import("./report/report-job.ts")).reportJob,
  scenario: async () => (await import("./scenarios/scenario-job.ts")).scenarioJob,
  search: async () => (await import("../../sources/go-tests/index.ts")).searchJob,
  submissions: async () => (await import("../../teaching/marking/index.ts")).markSubmissionsJob,
} satisfies Record<JobName, JobLoader>);
