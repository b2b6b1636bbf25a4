import type { Job } from "../../../platform/node/index.ts";
import type { Progress } from "../../../teaching/checklist/index.ts";
import { judgeLab, type LabPlaces } from "../../../teaching/checklist/node/index.ts";

export const checklistJob: Job<LabPlaces, never, Progress> = (places) => judgeLab(places);
