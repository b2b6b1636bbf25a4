import { createSourceJob } from "../../../run/node/index.ts";
import { scenarioSource } from "../../../sources/scenario/index.ts";

export const scenarioJob = createSourceJob(scenarioSource);
