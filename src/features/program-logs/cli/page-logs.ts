import { stat } from "node:fs/promises";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import { Run } from "../../../run/index.ts";
import { logsSource, logsToPlay, maxBytesToPlay } from "../index.ts";
import { fileNoticeText } from "../../../sources/file-text/index.ts";
import type { LabLog, LineForm } from "../../../sources/other-logs/index.ts";
import { fail, formatReadError, warnAboutFile } from "../../../hosts/cli/failure.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";

const nothingFound = 3;

/** The run of the logs at these paths. A number is the exit code. */
export async function loadLogsForPage(
  paths: readonly string[],
  terminal: Terminal,
): Promise<Run | number> {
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
      if (notice.kind !== "utf16")
        warnAboutFile(terminal, join(folder, name), fileNoticeText(notice));
    }
    for (const { file } of found.skipped) {
      warnAboutFile(
        terminal,
        join(folder, file),
        "It is left out: too few of its lines are understood.",
      );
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
