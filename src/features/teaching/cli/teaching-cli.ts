import { markSubmissionsJob } from "../marking/node/index.ts";
import type { CliFeature } from "../../../hosts/cli/cli-feature.ts";
import { markSubcommand } from "./mark.ts";
import { loadTaskFilesForPage } from "./page-task.ts";
import { reportSubcommand } from "./report.ts";

export const teachingCli: CliFeature = {
  subcommands: [markSubcommand, reportSubcommand],
  jobs: { submissions: () => Promise.resolve(markSubmissionsJob) },
  loadTaskFilesForPage,
};
