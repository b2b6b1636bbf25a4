import { errorName } from "../../cluster/index.ts";
import type { Run } from "../../run/index.ts";
import { mayHoldRunAt, openRun } from "../../sources/saved/index.ts";
import type { CliFeature } from "./cli-feature.ts";
import { fail, formatReadError, UsageError, warnAboutFile } from "./failure.ts";
import type { Terminal } from "./terminal.ts";

/** The run for a page: that of one saved run, report or page, or that of logs. A number is the exit code. */
export async function loadRunForPage(
  paths: readonly string[],
  terminal: Terminal,
  features: readonly CliFeature[],
): Promise<Run | number> {
  for (const path of paths) {
    if (/\.raft$/i.test(path)) {
      throw new UsageError(
        `${path} is a lesson or a puzzle, not a run. Drop it on a page to play it, or name a puzzle in --task`,
      );
    }
    if (!(await mayHoldRunAt(path))) continue;
    if (paths.length > 1)
      throw new UsageError(`a page can contain only one run: name ${path} alone`);
    return await savedRunAt(path, terminal);
  }
  const load = features.find((feature) => feature.loadLogsForPage)?.loadLogsForPage;
  if (load === undefined) throw new UsageError("this build of Raft Lab cannot play logs");
  return await load(paths, terminal);
}

async function savedRunAt(path: string, terminal: Terminal): Promise<Run | number> {
  const opened = await openRun(path).catch(errorName);
  if (typeof opened === "string") return fail(terminal, formatReadError(path, opened));
  if (opened.kind === "refused") {
    return fail(terminal, `${path} cannot be opened as a run. ${opened.problem.text}`);
  }
  const { run, problem, otherRuns = 0 } = opened;
  if (problem !== null) warnAboutFile(terminal, path, problem.text);
  if (otherRuns > 0) {
    warnAboutFile(
      terminal,
      path,
      `It contains ${otherRuns + 1} saved runs. The page contains the first.`,
    );
  }
  return run;
}
