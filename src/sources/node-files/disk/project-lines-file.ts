import { stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { findLinesFile, isWithin, type FoundLinesFile } from "./lines-file.ts";

/**
 * Finds the `raft-lines.json` for the logs of a folder: there or above, up to the top of the project.
 * `named` is the folder that the user has named, if `folder` lies below it.
 */
export async function findProjectLinesFile(
  folder: string,
  named = folder,
): Promise<FoundLinesFile | null> {
  return findLinesFile(folder, await projectOf(named));
}

/**
 * The top folder of the project: the one with `.git`, or else the one in which the command was started. If
 * the command was started outside of the project, it is `folder` itself.
 */
async function projectOf(folder: string): Promise<string> {
  const path = resolve(folder);
  for (let at = path; ; at = dirname(at)) {
    const isTop = await stat(join(at, ".git")).then(
      () => true,
      () => false,
    );
    if (isTop) return at;
    if (dirname(at) === at) break;
  }
  return isWithin(path, process.cwd()) ? process.cwd() : path;
}
