import type { Translate } from "./translate.ts";

/** Items as a part of a sentence: `node1, node2 and node3`. */
export function joinWithAnd(items: readonly string[], t: Translate): string {
  if (items.length < 2) return items.join("");
  return t("{0} and {1}", items.slice(0, -1).join(", "), items.at(-1) ?? "");
}

/** Names one or two nodes, and counts more: `node1 and node2`, `3 nodes`. */
export function namesOrCount(names: readonly string[], t: Translate): string {
  return names.length > 2 ? t("{0} nodes", names.length) : joinWithAnd(names, t);
}
