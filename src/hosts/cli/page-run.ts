import { stat } from "node:fs/promises";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { errorName } from "../../cluster/index.ts";
import { Run } from "../../run/index.ts";
import { logsSource } from "../../sources/files/index.ts";
import {
  fileNoticeText,
  logsToPlay,
  maxBytesToPlay,
  oneLine,
} from "../../sources/files/node/index.ts";
import type { LabLog, LineForm } from "../../sources/logs/index.ts";
import { mayHoldRunAt, openRun } from "../../sources/saved/index.ts";
import { fail, formatReadError, UsageError } from "./failure.ts";
import type { Terminal } from "./terminal.ts";

const nothingFound = 3;

/** The run for a page: that of one saved run, report or page, or that of logs. A number is the exit code. */
export async function loadRunForPage(
  paths: readonly string[],
  terminal: Terminal,
): Promise<Run | number> {
  for (const path of paths) {
    if (!(await mayHoldRunAt(path))) continue;
    if (paths.length > 1)
      throw new UsageError(`a page can contain only one run: name ${path} alone`);
    return await savedRunAt(path, terminal);
  }
  return await runOfLogs(paths, terminal);
}

async function savedRunAt(path: string, terminal: Terminal): Promise<Run | number> {
  const opened = await openRun(path).catch(errorName);
  if (typeof opened === "string") return fail(terminal, formatReadError(path, opened));
  if (opened.kind === "refused") {
    return fail(terminal, `${path} cannot be opened as a run. ${opened.problem.text}`);
  }
  const { run, problem, otherRuns = 0 } = opened;
  if (problem !== null) remark(terminal, path, problem.text);
  if (otherRuns > 0) {
    remark(terminal, path, `It contains ${otherRuns + 1} saved runs. The page contains the first.`);
  }
  return run;
}

async function runOfLogs(paths: readonly string[], terminal: Terminal): Promise<Run | number> {
  const { signal } = new AbortController();
  const logs: LabLog[] = [];
  let forms: readonly LineForm[] = [];
  let limit = maxBytesToPlay;
  for (const path of new Set(paths)) {
    const read = await logsToPlay(path, { limit, signal }).catch(errorName);
    if (typeof read === "string") return fail(terminal, formatReadError(path, read));
    if (read.kind === "tooLarge") {
      const limitText = `${maxBytesToPlay / 1e6} MB`;
      return fail(terminal, `a page can play at most ${limitText} of logs. Name fewer logs`);
    }
    const { found } = read;
    const folder = (await stat(path)).isDirectory() ? path : "";
    for (const { name, notice } of found.notices) {
      if (notice.kind !== "utf16") remark(terminal, join(folder, name), fileNoticeText(notice));
    }
    for (const { file } of found.skipped) {
      remark(terminal, join(folder, file), "It is left out: too few of its lines are understood.");
    }
    logs.push(...found.logs.map((log) => ({ ...log, file: resolve(folder, log.file) })));
    forms = found.lines?.forms ?? forms;
    limit -= read.bytes;
  }
  if (logs.length === 0) {
    fail(terminal, `${paths.join(", ")}: no saved run, and no log that Raft Lab understands`);
    return nothingFound;
  }
  // The page is sent to others, so it names no folder above the logs.
  const above = folderAbove(logs.map(({ file }) => file));
  const named = logs.map((log) => {
    return { ...log, file: relative(above, log.file).replaceAll(sep, "/") };
  });
  const name = basename(paths.length === 1 ? resolve(...paths) : above);
  const run = new Run(logsSource({ name, logs: named, forms }));
  await run.start(signal);
  return run;
}

/** The deepest folder that holds all these files. */
function folderAbove(files: readonly string[]): string {
  let folder = dirname(files[0] ?? ".");
  const holds = (file: string) => file.startsWith(folder + sep);
  while (!files.every(holds) && dirname(folder) !== folder) folder = dirname(folder);
  return folder;
}

function remark({ err }: Terminal, path: string, sentence: string): void {
  err(`raft-lab: ${oneLine(path)}: ${oneLine(sentence)}\n`);
}
