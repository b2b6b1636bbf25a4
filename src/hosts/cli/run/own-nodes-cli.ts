import type { CliFeature } from "../cli-feature.ts";
import { runSubcommand } from "./run.ts";

export const ownNodesCli: CliFeature = { subcommands: [runSubcommand] };
