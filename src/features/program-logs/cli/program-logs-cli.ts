import type { CliFeature } from "../../../hosts/cli/cli-feature.ts";
import { loadLogsForPage } from "./page-logs.ts";
import { teachSubcommand } from "./teach.ts";
import { leadersSubcommand } from "./leaders.ts";

export const programLogsCli: CliFeature = {
  subcommands: [leadersSubcommand, teachSubcommand],
  loadLogsForPage,
};
