import { readFile } from "node:fs/promises";
import { errorName } from "../../../cluster/index.ts";
import { notUtf8, strictTextOfBytes } from "../../../platform/index.ts";
import type { Task } from "../marking/index.ts";
import { openTask } from "../marking/node/index.ts";
import { formatReadError, UsageError } from "../../../hosts/cli/failure.ts";

/** Reads the task in the file of `--task`. */
export async function loadTaskFile(path: string): Promise<Task> {
  const bytes = await readFile(path).catch((error: unknown) => {
    const name = errorName(error);
    throw new UsageError(
      name === "EISDIR" ? `${path} is a folder, not a task file` : formatReadError(path, name),
    );
  });
  const text = strictTextOfBytes(bytes);
  if (text === undefined) throw new UsageError(`${path} ${notUtf8}`);
  return parseTaskFile(path, text);
}

export async function parseTaskFile(path: string, text: string): Promise<Task> {
  const result = await openTask({ path, text });
  if (result.kind === "task") return result.task;
  const mistakes = result.problems.map((each) => `${path}:${each.line}: ${each.text}`);
  throw new UsageError("the task has mistakes", ...mistakes);
}
