import { searchJob, testWorkerJob } from "../index.ts";
import type { CliFeature } from "../../../hosts/cli/cli-feature.ts";
import { recordSubcommand } from "./record.ts";

export const goLabCli: CliFeature = {
  subcommands: [recordSubcommand],
  jobs: {
    search: () => Promise.resolve(searchJob),
    testWorker: () => Promise.resolve(testWorkerJob),
  },
};
