import type { Setting } from "../../../sources/settings/index.ts";
import type { Setup } from "./setup.ts";

/** The keys that a task may have. Each takes the place of the same key at the top of the file. */
export const taskKeys: readonly string[] = [
  "command",
  "nodes",
  "id",
  "address",
  "environment",
  "input",
  "folder",
];

interface ChosenTask {
  readonly tasks: NonNullable<Setup["tasks"]>;
  readonly settings: readonly Setting[];
}

/** Reads `tasks`, and chooses the wanted one, or else the first. Undefined if there is none to choose. */
export function chosenTaskIn(setting: Setting, wanted: number | undefined): ChosenTask | undefined {
  if (!setting.isGiven && wanted === undefined) return undefined;
  if (!setting.isGiven)
    return setting.refuse(`There is no task ${wanted}, because "tasks" is missing.`);
  const { members } = setting;
  if (members.length === 0 || members.some(({ key }) => !/^[1-9]$/.test(key))) {
    return setting.refuse(
      `"tasks" needs a digit for each task, as in { "2": { "command": "…" } }.`,
    );
  }
  for (const task of members) task.object(taskKeys);
  const all = members.map(({ key }) => Number(key)).toSorted((one, other) => one - other);
  const chosen = wanted ?? Math.min(...all);
  const task = members.find(({ key }) => Number(key) === chosen);
  if (task === undefined)
    return setting.refuse(`There is no task ${chosen}. The tasks are ${all.join(", ")}.`);
  return { tasks: { all, chosen }, settings: task.members };
}
