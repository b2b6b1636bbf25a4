import { searchJob, testWorkerJob } from "../../../sources/go-tests/index.ts";
import type { CliFeature } from "../cli-feature.ts";
import { recordSubcommand } from "./record.ts";

export const goLabCli: CliFeature = {
  subcommands: [recordSubcommand],
  jobs: {
    search: () => Promise.resolve(searchJob),
    testWorker: () => Promise.resolve(testWorkerJob),
  },
};
