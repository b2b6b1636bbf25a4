import type { ProposedSetupKey } from "./node-keys.ts";
import type { NodeProgram } from "./node-programs.ts";

/** The likeliest scripts of each task of the raftos lab, by its number in rising order. */
export function programsOfTasks(
  programs: readonly NodeProgram[],
): readonly (readonly [number, NodeProgram])[] {
  const found = new Map<number, NodeProgram>();
  for (const program of programs.filter(({ wire }) => wire === "raftos")) {
    const { text, path } = program.main;
    const [, digit] =
      /^TASK_NO ?= ?([1-9])\b/m.exec(text) ?? /task[-_ ]?([1-9])(?!\d)/i.exec(path) ?? [];
    if (digit !== undefined && !found.has(Number(digit))) found.set(Number(digit), program);
  }
  return [...found].toSorted(([one], [other]) => one - other);
}

/** The keys of a file for several tasks. Those that differ go under `tasks`. */
export function proposeKeysForTasks(
  tasks: ReadonlyMap<number, readonly ProposedSetupKey[]>,
): readonly ProposedSetupKey[] {
  const all = [...tasks.values()];
  const isShared = (key: ProposedSetupKey) =>
    key[0] === "copy" || all.every((keys) => keys.some((each) => isSameKey(each, key)));
  const own = Array.from(tasks, ([task, keys]) => [
    task,
    Object.fromEntries(keys.filter((key) => !isShared(key))),
  ]);
  return [
    ...(all[0] ?? []).filter(isShared),
    [
      "tasks",
      Object.fromEntries(own),
      "Each task of the lab has its own scripts. One report shows all tasks.",
    ],
  ];
}

function isSameKey(
  [name, value]: ProposedSetupKey,
  [otherName, otherValue]: ProposedSetupKey,
): boolean {
  return name === otherName && JSON.stringify(value) === JSON.stringify(otherValue);
}
