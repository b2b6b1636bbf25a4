import type { CliFeature } from "../../hosts/cli/cli-feature.ts";
import { programLogsCli } from "../../features/program-logs/cli/program-logs-cli.ts";
import { goLabCli } from "../../features/go-lab/cli/go-lab-cli.ts";
import { ownNodesCli } from "../../features/own-nodes/cli/own-nodes-cli.ts";
import { teachingCli } from "../../features/teaching/cli/teaching-cli.ts";

export const cliFeatures: readonly CliFeature[] = [
  goLabCli, // record
  ownNodesCli, // run
  programLogsCli, // leaders, teach
  teachingCli, // mark, report
];
