import type { JobLoader } from "../../platform/node/index.ts";
import type { Run } from "../../run/index.ts";
import type { Subcommand } from "./subcommand.ts";
import type { Terminal } from "./terminal.ts";

/** What a feature adds to the command `raft-lab`. */
export interface CliFeature {
  readonly subcommands: readonly Subcommand[];
  /** The jobs that its worker threads run, by name. */
  readonly jobs?: Readonly<Record<string, JobLoader>>;
  /** Reads the logs that `raft-lab page` is given. A number is the exit code. */
  readonly loadLogsForPage?: (
    paths: readonly string[],
    terminal: Terminal,
  ) => Promise<Run | number>;
  /** Reads the task of `raft-lab page --task`, and returns the files for the page. */
  readonly loadTaskFilesForPage?: (path: string) => Promise<ReadonlyMap<string, string>>;
}
