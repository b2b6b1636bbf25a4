import type { Job } from "../../../platform/node/index.ts";
import type { LabProgress } from "../../../teaching/checklist/index.ts";
import { checkLabProgress, type LabPlaces } from "../../../teaching/checklist/node/index.ts";

export const checklistJob: Job<LabPlaces, never, LabProgress> = (places) =>
  checkLabProgress(places);
