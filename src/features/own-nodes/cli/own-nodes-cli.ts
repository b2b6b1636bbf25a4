import type { CliFeature } from "../../../hosts/cli/cli-feature.ts";
import { runSubcommand } from "./run.ts";

export const ownNodesCli: CliFeature = { subcommands: [runSubcommand] };
