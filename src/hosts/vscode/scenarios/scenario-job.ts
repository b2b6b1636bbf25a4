import { sourceJob } from "../../../run/node/index.ts";
import { scenarioSource } from "../../../sources/scenario/index.ts";

export const scenarioJob = sourceJob(scenarioSource);
