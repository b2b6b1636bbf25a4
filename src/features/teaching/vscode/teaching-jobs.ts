import type { JobsOf } from "../../../hosts/vscode/ui/thread.ts";

export const teachingJobs: JobsOf<"teaching"> = {
  checklist: async () => (await import("./checklist/checklist-job.ts")).checklistJob,
  marking: async () => (await import("./marking/mark-job.ts")).markJob,
  report: async () => (await import("./report/report-job.ts")).reportJob,
  submissions: async () => (await import("../index.ts")).markSubmissionsJob,
};
