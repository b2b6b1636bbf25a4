import { lstat, mkdtemp, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { errorName } from "../../cluster/index.ts";
import {
  createReplacement,
  renameToBackup,
  temporaryPathBeside,
} from "../../platform/node/index.ts";
import type { Bookmark, Run } from "../../run/index.ts";
import { oneLine } from "../../sources/file-text/index.ts";
import { runMetadataOf, saveRun } from "../../sources/saved/index.ts";
import type { Terminal } from "./terminal.ts";

/** Saves a run in the file of `--out`. Returns false if that fails; the run is then saved elsewhere. */
export async function saveRunToOutFile(
  run: Run,
  path: string,
  { err }: Terminal,
  bookmarks: readonly Bookmark[] = [],
): Promise<boolean> {
  const saveAs = (file: string) => saveRun(run.history, file, runMetadataOf(run), { bookmarks });
  const temporary = temporaryPathBeside(path);
  try {
    // The empty file carries the mode of the old one, and saving keeps it.
    await (await createReplacement(temporary, path)).close();
    await saveAs(temporary);
    // No two runs are the same, and the old one may show a failure that is rare.
    const old = await lstat(path).catch(() => undefined);
    if (old !== undefined && !old.isDirectory()) {
      err(`The old ${oneLine(path)} is kept as ${oneLine(await renameToBackup(path))}.\n`);
    }
    await rename(temporary, path);
    return true;
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => {});
    err(`raft-lab: ${oneLine(path)} cannot be written (${oneLine(errorName(error))})\n`);
    const other = await saveElsewhere(saveAs);
    if (other !== undefined) err(`The run is saved as ${oneLine(other)} instead.\n`);
    return false;
  }
}

/** Returns the path of the file; undefined if no folder can take it. A later run does not remove this folder. */
async function saveElsewhere(saveAs: (file: string) => Promise<void>): Promise<string | undefined> {
  for (const parent of [".", tmpdir()]) {
    const folder = await mkdtemp(join(parent, "raft-lab-saved-")).catch(() => undefined);
    if (folder === undefined) continue;
    try {
      const file = resolve(folder, "run.rafttrace");
      await saveAs(file);
      return file;
    } catch {
      await rm(folder, { recursive: true, force: true }).catch(() => {});
    }
  }
  return undefined;
}
