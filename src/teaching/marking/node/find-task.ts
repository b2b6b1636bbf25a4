import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

/** Whether a file with this name is a task. Raft Lab uses such a file without asking. */
export function isTaskFile(name: string): boolean {
  return name === "lab.jsonc" || name.endsWith(".raftlab.jsonc");
}

export interface TaskFile {
  readonly path: string;
  readonly text: string;
}

/**
 * Finds the task file in the folder of a class; undefined if there is none. If there are several, the first
 * by name is used.
 */
export async function findTask(folder: string): Promise<TaskFile | undefined> {
  const names = await readdir(folder).catch(() => []);
  const [name] = names.filter(isTaskFile).toSorted();
  if (name === undefined) return undefined;
  const path = join(folder, name);
  return { path, text: await readFile(path, "utf8") };
}
