import type { Job } from "../../../../platform/node/index.ts";
import type { LabProgress } from "../../checklist/index.ts";
import { checkLabProgress, type LabWorkPaths } from "../../checklist/node/index.ts";

export const checklistJob: Job<LabWorkPaths, never, LabProgress> = (paths) =>
  checkLabProgress(paths);
