import { readdir, realpath } from "node:fs/promises";
import { join } from "node:path";
import { errorName } from "../../../../cluster/index.ts";
import { notUtf8, strictTextOfBytes } from "../../../../platform/index.ts";
import { NotAFile, readRegular } from "../../../../platform/node/index.ts";
import { isTaskFile } from "../is-task-file.ts";

export interface TaskFile {
  readonly path: string;
  /** Empty if the file cannot be read. */
  readonly text: string;
  /** Why the file cannot be read, as a sentence without its full stop; null if it can. */
  readonly problem: string | null;
}

const maxBytes = 1024 * 1024;

/**
 * Finds the task file in the folder of a class; undefined if there is none. If there are several, the first
 * by name is used. It never rejects.
 */
export async function findTask(folder: string): Promise<TaskFile | undefined> {
  const names = await readdir(folder).catch(() => []);
  const [name] = names.filter(isTaskFile).toSorted();
  if (name === undefined) return undefined;
  const path = join(folder, name);
  const unread = (why: string) => ({ path, text: "", problem: `${path} ${why}` });
  try {
    const bytes = await readRegular(await realpath(path), maxBytes);
    if (bytes === undefined) return unread("is too large for a task: the limit is 1 MB");
    const text = strictTextOfBytes(bytes);
    return text === undefined ? unread(notUtf8) : { path, text, problem: null };
  } catch (error) {
    if (!(error instanceof NotAFile)) return unread(`cannot be read (${errorName(error)})`);
    return unread("must be a file with the task, not a folder or a device");
  }
}
