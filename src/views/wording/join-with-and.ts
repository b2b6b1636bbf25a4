/** Items as a part of a sentence: `node1, node2 and node3`. */
export function joinWithAnd(items: readonly string[]): string {
  if (items.length < 2) return items.join("");
  return `${items.slice(0, -1).join(", ")} and ${items.at(-1) ?? ""}`;
}

/** Names one or two nodes, and counts more: `node1 and node2`, `3 nodes`. */
export function namesOrCount(names: readonly string[]): string {
  return names.length > 2 ? `${names.length} nodes` : joinWithAnd(names);
}
