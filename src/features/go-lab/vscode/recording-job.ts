import { createSourceJob } from "../../../run/node/index.ts";
import { recordingSource } from "../index.ts";

export const recordingJob = createSourceJob(recordingSource);
