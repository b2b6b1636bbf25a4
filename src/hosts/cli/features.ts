import type { CliFeature } from "./cli-feature.ts";
import { programLogsCli } from "./leaders/program-logs-cli.ts";
import { goLabCli } from "./record/go-lab-cli.ts";
import { ownNodesCli } from "./run/own-nodes-cli.ts";
import { teachingCli } from "./teaching-cli.ts";

export const cliFeatures: readonly CliFeature[] = [
  goLabCli, // record
  ownNodesCli, // run
  programLogsCli, // leaders, teach
  teachingCli, // mark, report
];
