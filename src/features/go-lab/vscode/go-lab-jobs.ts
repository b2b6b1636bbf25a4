import type { JobsOf } from "../../../hosts/vscode/ui/thread.ts";

export const goLabJobs: JobsOf<"goLab"> = {
  check: async () => (await import("../index.ts")).checkJob,
  debugging: async () => (await import("./debugging/debug-job.ts")).debugJob,
  recording: async () => (await import("./recording-job.ts")).recordingJob,
  search: async () => (await import("../index.ts")).searchJob,
  testWorker: async () => (await import("../index.ts")).testWorkerJob,
};
