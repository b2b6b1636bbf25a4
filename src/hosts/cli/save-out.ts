import { lstat, rename, rm } from "node:fs/promises";
import { errorName } from "../../cluster/index.ts";
import { keepOld, temporaryBeside } from "../../platform/node/index.ts";
import type { Bookmark, Run } from "../../run/index.ts";
import { oneLine } from "../../sources/files/node/index.ts";
import { aboutOf, saveRun } from "../../sources/saved/index.ts";
import type { Terminal } from "./terminal.ts";

/** Saves a run in the file of `--out`. Returns false if the file cannot be written. */
export async function saveOut(
  run: Run,
  path: string,
  { err }: Terminal,
  bookmarks: readonly Bookmark[] = [],
): Promise<boolean> {
  const temporary = temporaryBeside(path);
  try {
    await saveRun(run.history, temporary, aboutOf(run), { bookmarks });
    // No two runs are the same, and the old one may show a failure that is rare.
    const old = await lstat(path).catch(() => undefined);
    if (old !== undefined && !old.isDirectory()) {
      err(`The old ${oneLine(path)} is kept as ${oneLine(await keepOld(path))}.\n`);
    }
    await rename(temporary, path);
    return true;
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => {});
    err(`raft-lab: ${oneLine(path)} cannot be written (${oneLine(errorName(error))})\n`);
    return false;
  }
}
