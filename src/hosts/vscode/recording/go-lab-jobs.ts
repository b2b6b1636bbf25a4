import type { JobsOf } from "../ui/thread.ts";

export const goLabJobs: JobsOf<"goLab"> = {
  check: async () => (await import("../../../sources/go-tests/index.ts")).checkJob,
  debugging: async () => (await import("./debugging/debug-job.ts")).debugJob,
  recording: async () => (await import("./recording-job.ts")).recordingJob,
  search: async () => (await import("../../../sources/go-tests/index.ts")).searchJob,
  testWorker: async () => (await import("../../../sources/go-tests/index.ts")).testWorkerJob,
};
