import { getOrInsert } from "../../../platform/index.ts";
import type { LineGroup } from "./log-sample.ts";

/** These words take turns in one position of a line, too, but name no node. */
const notAName = /^(?:leader|follower|candidate|true|false|debug|info|warn\w{0,3}|error|[lfc])$/i;

/**
 * Finds the names of nodes that are words, such as `alpha` and `beta`. They show as groups that differ in
 * only one of their first words. The list is empty if the logs have no such names.
 */
export function* findWordNodeNames(
  groups: readonly LineGroup[],
): Generator<void, readonly string[]> {
  for (const position of [0, 1, 2]) {
    const names = yield* namesAt(position, groups);
    if (names.length > 0) return names;
  }
  return [];
}

/** `position` counts the words before the first value of a line. */
function* namesAt(
  position: number,
  groups: readonly LineGroup[],
): Generator<void, readonly string[]> {
  const families = new Map<string, Map<string, LineGroup>>();
  for (const group of groups) {
    yield;
    const found = [...(group.texts[0] ?? "").matchAll(/\p{L}{1,30}/gu)][position];
    if (found === undefined || notAName.test(found[0])) continue;
    const text = group.texts.join("\n");
    const key = `${text.slice(0, found.index)}\t${text.slice(found.index + found[0].length)}`;
    getOrInsert(families, key, () => new Map<string, LineGroup>()).set(found[0], group);
  }
  const shared = [...families.values()].filter(({ size }) => size >= 2 && size <= 12);
  const words = shared.flatMap((family) => [...family.keys()]);
  // Each node prints several kinds of lines, and most lines are of some node.
  const names = [...Map.groupBy(words, String)].flatMap(([word, all]) =>
    all.length > 1 ? word : [],
  );
  const named = shared.flatMap((family) => names.flatMap((name) => family.get(name) ?? []));
  const isMajority = linesOf(new Set(named)) * 2 > linesOf(groups);
  return names.length >= 3 && names.length <= 12 && isMajority ? names : [];
}

function linesOf(groups: Iterable<LineGroup>): number {
  return [...groups].reduce((all, { count }) => all + count, 0);
}
