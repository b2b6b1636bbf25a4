import type { JobsOf } from "../../../hosts/vscode/ui/thread.ts";

export const ownNodesJobs: JobsOf<"ownNodes"> = {
  ownNodes: async () => (await import("./own-nodes-job.ts")).ownNodesJob,
};
