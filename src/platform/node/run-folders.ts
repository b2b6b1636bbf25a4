import { lstat, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { listFolder } from "./list-folder.ts";
import { isAlreadyExistsError } from "./regular-file.ts";

/** The folder of a project that keeps what the student's own nodes wrote, in a folder for each run. */
export const runFoldersName = "raft-lab-runs";

/** The number of a folder such as `run-3`; 0 for any other name. */
export function runFolderNumber(name: string): number {
  const number = name.startsWith("run-") ? Number(name.slice("run-".length)) : 0;
  return Number.isSafeInteger(number) && number > 0 ? number : 0;
}

/** The paths of the folders of a project's runs, newest first. It follows no link, and never rejects. */
export async function runFoldersIn(project: string): Promise<readonly string[]> {
  const parent = join(project, runFoldersName);
  if ((await lstat(parent).catch(() => undefined))?.isDirectory() !== true) return [];
  return (await listFolder(parent).catch(() => []))
    .filter((each) => each.isDirectory() && runFolderNumber(each.name) > 0)
    .toSorted((one, other) => runFolderNumber(other.name) - runFolderNumber(one.name))
    .map(({ name }) => join(parent, name));
}

/** Makes the folder of a new run. It never takes one that exists. */
export async function makeRunFolder(project: string): Promise<string> {
  const parent = join(project, runFoldersName);
  await mkdir(parent, { recursive: true });
  // A link could lead out of the project.
  if (!(await lstat(parent)).isDirectory()) throw new Error(`${runFoldersName} is a link`);
  const taken = (await readdir(parent)).map(runFolderNumber);
  for (let number = taken.reduce((one, other) => Math.max(one, other), 0) + 1; ; number++) {
    const folder = join(parent, `run-${number}`);
    try {
      await mkdir(folder);
      return folder;
    } catch (error) {
      if (!isAlreadyExistsError(error) || !Number.isSafeInteger(number)) throw error;
    }
  }
}
