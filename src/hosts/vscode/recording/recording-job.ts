import { createSourceJob } from "../../../run/node/index.ts";
import { recordingSource } from "../../../sources/go-tests/index.ts";

export const recordingJob = createSourceJob(recordingSource);
